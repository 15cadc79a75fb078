# shellcheck shell=bash
# The "headline" group of benchmarks/run: comparisons with bare Netty, etcd and PostgreSQL, in the same rounds.

headline() {
  fresh_cluster 3
  put_invoices
  start_bare
  start_etcd
  start_postgres
  start_standbys
  sql -f "$here/postgres/schema.sql"
  in_rounds headline_round
}

headline_round() {
  local c
  sample headline "bare Netty" bare 1 http "$connections" "$bare" 1
  sample headline "Tidemark uuid7" "n$leader" 1 http "$connections" "$node" 1
  for c in 64 1; do
    [ -n "$keep" ] || [ $c = 64 ] || continue # One warm-up serves both.
    sample headline "Tidemark monotonic, $c connections" n1,n2,n3 1 http $c "$node" 1 '{"namespace":"rising"}'
    sample headline "etcd put, $c connections" e1,e2,e3 1 http $c "$etcd" 1 '{"key":"bg==","value":"MQ=="}'
    sample headline "Tidemark by ref, $c callers" n1,n2,n3 1 refs $c
    sample headline "PostgreSQL by ref, $c callers" '' 1 pgbench_of $c "$here/postgres/ref.sql"
  done
}
