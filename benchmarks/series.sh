# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # It shares variables with benchmarks/run, which sources it.
# The "series" group of benchmarks/run: many unprinted series beside as many Redis keys, and requests for 50 series
# beside a PostgreSQL primary that updates 50 rows and waits for one of two standbys.

fan_out=50

series_group() {
  local from=0 many=$series node_port
  [ "$many" -ge $fan_out ] || die "--series must be at least $fan_out"
  fresh_cluster 3
  node_port=$(redis_port_of "$leader")
  say "series: creating $many series, keys and rows"
  put inbox '{"kind":"sequence","series_counter":"unprinted"}'
  fill_series
  pipe_keys "$node_port" INCRBY 1 >/dev/null
  start_postgres
  sql -c 'create table inbox (name text primary key, last bigint not null)' \
    -c "insert into inbox select lpad(i::text, 12, '0'), 1 from generate_series(0, $many - 1) i" \
    -c 'vacuum analyze inbox'
  start_standbys
  in_rounds series_round
}

fill_series() { # in lists of 1,000, named as redis-benchmark does
  local begun
  begun=$(now_ms)
  awk -v many="$many" -v url="$node?namespace=inbox" 'BEGIN {
    for (i = 0; i < many; i++) {
      if (i % 1000 == 0) printf "%surl = %s\nfail\ndata = {\"series\":[", (i ? "next\n" : ""), url
      printf "\"%012d\"%s", i, (i % 1000 == 999 || i == many - 1 ? "]}\n" : ",")
    }
  }' | curl -sS --fail-early --config - >/dev/null || die "the series could not be created"
  fact series "$many" "created a second, one caller" $((many * 1000 / ($(now_ms) - begun + 1)))
}

series_round() {
  fields_and_keys "64 callers" 64 1
  fields_and_keys "8 pipelines of 64" 8 64
  sample series "one series, one caller" n1,n2,n3 1 random_series 1 1
  sample series "$fan_out series, one caller" n1,n2,n3 $fan_out random_series 1 $fan_out
  sample series "$fan_out series, 64 callers" n1,n2,n3 $fan_out random_series 64 $fan_out
  sample series "PostgreSQL, $fan_out rows, 64 callers" '' $fan_out \
    pgbench_of 64 "$here/postgres/fan-out.sql" -D "many=$many" -D "rows=$fan_out"
}

fields_and_keys() { # name, connections, depth
  sample_random series "HINCRBY, $1" n1,n2,n3 "$2" "$node_port" "$3" hincrby inbox __rand_int__ 1
  sample_random series "INCR, $1" n1,n2,n3 "$2" "$node_port" "$3" incr conv:__rand_int__
}

random_series() { # connections, series in each request
  wrk -t$(($1 < 2 ? 1 : 2)) -c"$1" -d"${seconds}s" --timeout 1m -s "$here/wrk/series.lua" "$node" -- "$many" "$2" |
    sed -n 's/^RESULT //p'
}
