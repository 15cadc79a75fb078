# shellcheck shell=bash
# Measurement functions of benchmarks/run. Contestants take turns in rounds, and each measurement is a line of
# samples.tsv.

# CPU time used by the servers, in hundredths of a second.
ticks() {
  local name total=0 line
  for name; do
    read -r line <"/proc/${pid_of[$name]}/stat"
    set -- ${line##*) }
    total=$((total + ${12} + ${13}))
  done
  printf '%d\n' "$total"
}

# Runs a measurement that prints "per_second p50_micros p99_micros errors" and stores it as a sample. Without
# "keep" the run is only a warm-up, which servers without a JIT compiler do not need. A measurement that
# sends a fixed number of requests, however long that takes, states it in "requests_sent".
keep=
requests_sent=
compiled_as_they_run='bare flushing plain n1 n2 n3 i1 before1'
sample() { # group, contestant, servers (comma list), IDs per response, command...
  local group=$1 name=$2 servers=${3//,/ } times=$4 before after result
  shift 4
  if [ -z "$keep" ] && [[ " $compiled_as_they_run " != *" ${servers%% *} "* ]]; then return; fi
  before=$(ticks $servers)
  result=$("$@") || die "$name could not be measured"
  after=$(ticks $servers)
  [ -n "$keep" ] || return 0
  printf '%s\t%s\t%s\t%s\t%s\n' "$group" "$name" "$times" "$((after - before))" "$result" |
    awk -F'\t' -v OFS='\t' -v seconds="$seconds" -v sent="$requests_sent" \
      '{ split($5, r, " "); used = r[1] ? $4 * 10000 / (sent ? sent : r[1] * seconds) : 0
         printf "%s\t%s\t%.1f\t%d\t%d\t%d\t%.2f\n", $1, $2, r[1] * $3, r[2], r[3], r[4], used }' >>"$samples"
  tail -n 1 "$samples" | awk -F'\t' '{ printf "  %-46s %12.0f/s  p50 %7.2f ms  p99 %7.2f ms  errors %d  cpu %.1f us\n", $2, $3, $4 / 1000, $5 / 1000, $6, $7 }' >&2
}

# Also prints the slowest request's microseconds. wrk leaves a request out of its latencies after the timeout.
http() { # connections, url, depth, body, accept
  local count=$1 url=$2 threads=2
  shift 2
  [ $((count % 2)) = 0 ] || threads=1 # wrk drops the connections that it can't share evenly.
  wrk -t$threads -c"$count" -d"${seconds}s" --timeout 1m --latency ${api_key:+-H "Authorization: Bearer $api_key"} \
    -s "$here/wrk/post.lua" "$url" -- "$@" |
    sed -n 's/^RESULT //p'
}

redis() { # connections, port, depth, [key]
  local lasts=$seconds
  # This tool takes a request count instead of a duration, so estimate the rate first.
  local rate
  rate=$(redis_benchmark "$1" "$2" "$3" 20000 "${4:-}" | awk '{ printf "%d", $1 }')
  redis_benchmark "$1" "$2" "$3" $((rate * lasts + 1)) "${4:-}"
}

redis_benchmark() { redis_load "${@:1:4}" incr "${5:-numbers}"; } # connections, port, depth, requests, key

redis_load() { # connections, port, depth, requests, options and the command...
  redis-benchmark -h 127.0.0.1 -p "$2" -c "$1" -P "$3" -n "$4" --csv "${@:5}" 2>"$work/incr.log" |
    tr -d '"' | awk -F, 'END { printf "%.1f %d %d 0\n", $2, $5 * 1000, $7 * 1000 }'
}

pgbench_of() { # connections, script, options...
  local bin
  bin=$(postgres_bin)
  "$bin/pgbench" -h 127.0.0.1 -p $((port + 40)) -U postgres -n -M prepared -f "$2" "${@:3}" \
    -c "$1" -j $(($1 < 2 ? 1 : 2)) -T "$seconds" postgres >"$work/pgbench.log" 2>&1 ||
    die "pgbench failed: $(tail -n 5 "$work/pgbench.log")"
  sed -n 's/^tps = \([0-9.]*\).*/\1 0 0 0/p' "$work/pgbench.log" # This tool reports no percentiles.
}

in_rounds() { # a function that measures each contestant once
  local measured=$seconds round
  say "$1: warming up"
  keep= seconds=$warm_up "$1"
  seconds=$measured
  for ((round = 1; round <= rounds; round++)); do
    say "$1: round $round of $rounds"
    keep=yes "$1"
  done
}
