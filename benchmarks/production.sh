# shellcheck shell=bash
# The "production" group of benchmarks/run: Tidemark, etcd and PostgreSQL, one after the other. Each has three
# servers, TLS on all connections, and the same delays between peers and in fsync. Requests go to the leader.

production() {
  local system
  round_trip_micros=1000 certs=$work/certs
  on_disk=("$work/fixed-fsync" "$work/fsync.totals" 1000)
  compile relay
  compile fixed-fsync
  compile open-loop -lssl -lcrypto -lm
  tidemark_cli certs init --dir "$certs" >/dev/null
  tidemark_cli certs issue n1 n2 n3 --dir "$certs" >/dev/null
  # For all that is not Tidemark's peer TLS. etcd also presents it as a client.
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=benchmark \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$certs/server.key" -out "$certs/server.crt" 2>"$work/openssl.log"
  export CURL_CA_BUNDLE=$certs/server.crt
  for system in etcd PostgreSQL Tidemark; do
    say "production: $system"
    "production_${system,,}"
    end_all
  done
}

production_etcd() {
  export ETCD_{,PEER_}CERT_FILE="$certs/server.crt" ETCD_{,PEER_}KEY_FILE="$certs/server.key"
  export ETCD_PEER_TRUSTED_CA_FILE=$certs/server.crt ETCD_PEER_CLIENT_CERT_AUTH=true
  rm -rf "$work"/e[123]
  start_etcd
  local at=${etcd##*:}
  tls_load etcd "${at%%/*}" 1000 >/dev/null
  measure_rates tls_load etcd "${at%%/*}"
}

production_postgresql() {
  export PGSSLMODE=require PGSSLCERT=$work/none # The standbys may not look for a client certificate in our home.
  start_postgres
  start_standbys
  sql -f "$here/postgres/schema.sql"
  [ "$(sql -c 'select count(*) from pg_stat_replication join pg_stat_ssl using (pid) where ssl')" = 2 ] ||
    die "the standbys don't use TLS"
  postgres_load 100 >/dev/null
  measure_rates postgres_load
}

production_tidemark() {
  local rate
  tidemark_cli encryption keygen "$certs/master.key" >/dev/null
  launch+=(--encryption-key-file "$certs/master.key" --tls-certificate "$certs/server.crt" --tls-key "$certs/server.key")
  require_key
  echo 'proto-default https' >>"$CURL_HOME/.curlrc"
  fresh_cluster 3
  put_invoices
  api_key=$(TIDEMARK_API_KEY=$api_key tidemark_cli key create --role issuer --namespace invoices \
    --endpoints "https://$(http_of "$leader")" --ca-certificate "$certs/server.crt" | find_key)
  for rate in 500 4000 1000; do
    seconds=$(((warm_up + 2) / 3)) tls_load tidemark $((port + 10 + leader)) $rate >/dev/null
  done
  measure_rates tls_load tidemark $((port + 10 + leader))
  require_same_leader
}

# A load prints "microseconds failed" for each request. This one has connections for 100 ms of requests, up to 512.
tls_load() { # protocol, port, rate
  "$work/open-loop" "$@" "$seconds" $(($3 < 80 ? 8 : $3 > 5120 ? 512 : $3 / 10)) "$api_key"
}

# All transactions wait for one row, so more connections would only add contention. pgbench exits with an error if
# a statement fails, and doesn't log the requests that are still waiting at the end.
postgres_load() { # rate
  rm -f "$work"/transactions.*
  pgbench_of 4 "$here/postgres/ref.sql" --rate "$1" --log --log-prefix "$work/transactions" >/dev/null
  awk '{ print $3 + 0, $3 !~ /^[0-9]+$/ }' "$work"/transactions.*
}

# Doubles the rate until one is not sustained, and then bisects.
measure_rates() { # load...
  local step rate p50 p99 failures highest=0 too_high=
  seconds=$((seconds * rounds * 2)) report_rate 10 "$@"
  seconds=$((seconds * rounds)) report_rate 1000 "$@"
  for ((step = 0; step < 3 * rounds - 2; step++)); do
    rate=$((too_high > highest ? (highest + too_high + 1) / 2 : 2 * highest))
    try_rate $rate "$@"
  done
  fact production "$system" "highest rate with p99 under 100 ms and no failures" $highest
  [ "$((too_high > highest))" = 0 ] || fact production "$system" "lowest rate not sustained" "$too_high"
}

report_rate() { # rate, load...
  local name="$system at $1/s"
  reset_delays
  try_rate "$@"
  [ "$highest" = "$1" ] || name+=", not sustained"
  fact production "$name" "median, ms" "$p50"
  fact production "$name" "p99, ms" "$p99"
  fact production "$name" "failed requests" "$failures"
  fact production "$name" "mean round trip, ms" "$(mean_delay_ms relay 2)"
  fact production "$name" "mean fsync, ms" "$(mean_delay_ms fsync 1)"
}

try_rate() { # rate, load...; sets the variables of measure_rates
  local count
  "${@:2}" "$1" >"$work/latencies"
  [ -s "$work/latencies" ] || die "$system got no requests"
  read -r count p50 p99 failures < <(LC_ALL=C sort -n "$work/latencies" |
    awk '{ ms[NR] = $1 / 1000; failures += $2 }
         END { printf "%d %.1f %.1f %d\n", NR, ms[int((NR + 1) / 2)], ms[NR - int(NR / 100)], failures }')
  say "$system at $1/s: $count requests, median $p50 ms, p99 $p99 ms, $failures failed"
  if [ "${p99%.*}" -lt 100 ] && [ "$failures" = 0 ]; then highest=$1; else too_high=$1; fi
}
