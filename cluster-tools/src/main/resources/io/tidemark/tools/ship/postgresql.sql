-- The schema of 'tidemark ship'. This script is idempotent.
create schema if not exists tidemark;

create table if not exists tidemark.events (
  id text not null,
  time timestamptz not null,
  tenant text not null,
  principal text not null,
  action text not null,
  object text not null,
  outcome text not null,
  request_id text not null,
  line text not null,
  primary key (time, id)
) partition by range (time);

create index if not exists events_by_object on tidemark.events (tenant, object, time);

-- The cursor. It is updated in the same transaction as the events, so none is missed or duplicated.
create table if not exists tidemark.shipped (
  only_row boolean primary key default true check (only_row),
  last text not null,
  scope text not null default '' -- 'cluster' or 'tenant:NAME'; empty if it is unknown
);

insert into tidemark.shipped (last) values ('') on conflict do nothing;

create or replace view tidemark.ids_a_day as
select time::date as day, tenant, namespace, sum(count) as ids
from (
  select time, tenant, object as namespace, (line::jsonb ->> 'count')::numeric as count
  from tidemark.events
  where action in ('ids.reserved', 'ids.issued')
  union all
  select time, tenant, numbers ->> 'namespace', (numbers ->> 'count')::numeric
  from tidemark.events, jsonb_array_elements(line::jsonb -> 'numbers') as numbers
  where action = 'transaction.committed'
) as given
group by 1, 2, 3;

create or replace view tidemark.changes as
select time, principal, action, tenant, object, request_id
from tidemark.events
where outcome = 'done' and action !~ '^(ids|transaction|lease|worker_number)\.';

create or replace view tidemark.refused_attempts as
select time, principal, tenant, object as namespace, line::jsonb ->> 'permission' as permission,
  (line::jsonb ->> 'count')::bigint as count, line::jsonb ->> 'node' as node
from tidemark.events
where action = 'access.refused';
