-- Any dashboard user can send arbitrary queries as this role, so it is read-only. The dashboard shows everything
-- without a login, so this password protects nothing.
create role reader login password 'reader' in role pg_read_all_data;
alter role reader set statement_timeout = '30s';
