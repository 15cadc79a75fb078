-- Two durable steps, as in Tidemark. The number is assigned at commit, so an open transaction holds no lock.
\set id random(1, 1000000000000000000)
insert into transactions (id, namespace, state, expires_at)
values (:id, 'invoices', 'open', now() + interval '15 minutes');
with counter as (update counters set value = value + 1 where namespace = 'invoices' returning value)
update transactions set state = 'committed', number = counter.value from counter
where id = :id and state = 'open'
returning number;
