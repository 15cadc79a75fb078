-- Like Tidemark, these tables find a document or transaction by its name and by its number.
create table counters (namespace text primary key, value bigint not null);
insert into counters values ('invoices', 0);

create table documents (
  namespace text,
  ref text,
  number bigint not null,
  bound_at timestamptz not null default now(),
  primary key (namespace, ref),
  unique (namespace, number)
);

create table transactions (
  id text primary key,
  namespace text not null,
  state text not null,
  expires_at timestamptz not null,
  number bigint,
  unique (namespace, number)
);
