# shellcheck shell=bash
# The "gapless" group of benchmarks/run: gapless numbers from three nodes, and from a PostgreSQL primary that waits
# for one of two standbys. Both have flushed a number on two of three disks before they return it.

gapless() {
  fresh_cluster 3
  put_invoices
  start_postgres
  start_standbys
  sql -f "$here/postgres/schema.sql"
  in_rounds gapless_round
}

gapless_round() {
  local c
  for c in 64 8 1; do
    [ -n "$keep" ] || [ $c = 64 ] || continue # One warm-up serves all.
    sample gapless "Tidemark by ref, $c callers" n1,n2,n3 1 refs $c
    sample gapless "PostgreSQL by ref, $c callers" '' 1 pgbench_of $c "$here/postgres/ref.sql"
    sample gapless "Tidemark reserve and commit, $c callers" n1,n2,n3 0.5 \
      http $c "$node" 1 '{"reserve":[{"namespace":"invoices"}]}' '' transactions
    sample gapless "PostgreSQL reserve and commit, $c callers" '' 1 pgbench_of $c "$here/postgres/reserve-and-commit.sql"
  done
}

start_standbys() {
  local i bin directory=$work/postgres primary=$((port + 40))
  bin=$(postgres_bin)
  if [ -n "$round_trip_micros" ]; then
    start_relay $((port + 43)) $primary
    primary=$((port + 43))
    await "relay$primary" "$bin/pg_isready" -h 127.0.0.1 -p $primary
  fi
  for i in 1 2; do
    "${as_postgres[@]}" "$bin/pg_basebackup" -D "$directory/standby$i" -R -c fast \
      -d "host=127.0.0.1 port=$primary user=postgres application_name=standby$i" >"$work/basebackup.log" 2>&1 ||
      die "pg_basebackup failed: $(tail -n 5 "$work/basebackup.log")"
    start "standby$i" "${on_disk[@]}" "${as_postgres[@]}" "$bin/postgres" -D "$directory/standby$i" -h 127.0.0.1 -p $((port + 40 + i)) -k "$directory"
  done
  sql -c "alter system set synchronous_standby_names = 'ANY 1 (standby1, standby2)'" -c 'select pg_reload_conf()' >/dev/null
  await standby2 has_quorum
}

has_quorum() { [ "$(sql -c "select count(*) from pg_stat_replication where sync_state = 'quorum'")" = 2 ]; }
