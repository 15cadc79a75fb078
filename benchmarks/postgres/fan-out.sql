-- Like Tidemark, it creates a missing counter. The rows are locked in order, so that callers don't deadlock.
insert into inbox
select distinct lpad(floor(random() * :many::int)::text, 12, '0'), 1 from generate_series(1, :rows::int) order by 1
on conflict (name) do update set last = inbox.last + 1
returning name, last;
