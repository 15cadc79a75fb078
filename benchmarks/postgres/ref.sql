-- Numbers a new document: the counter row and the document row in one statement.
with counter as (update counters set value = value + 1 where namespace = 'invoices' returning value)
insert into documents (namespace, ref, number)
select 'invoices', gen_random_uuid()::text, value from counter
returning number;
