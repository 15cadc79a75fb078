# shellcheck shell=bash
# The "issuers" group of benchmarks/run: an issuer next to a follower of three voters, and then what many issuers
# cost the leader.

issuer_number=9 # Only for its HTTP port.

issuers() {
  local round voter settle=$((warm_up * 5 < 30 ? warm_up * 5 : 30))
  fresh_cluster 3
  voter=$((leader % 3 + 1))
  for ((round = 1; round <= rounds; round++)); do
    say "issuers: start $round of $rounds"
    stop "n$voter"
    cold_node voter "n$voter" "$voter" start_node "$voter"
    [ "$round" = 1 ] || stop i1
    cold_node issuer i1 $issuer_number start_issuer
  done
  # A sequence needs a while until its ranges have grown.
  rounds=$((rounds < 3 ? 3 : rounds)) warm_up=$((settle * 2 / 3)) in_rounds issuer_round
  fact issuers voter "peak resident memory, MiB" "$(peak_resident_mib "n$voter")"
  fact issuers issuer "peak resident memory, MiB" "$(peak_resident_mib i1)"
  fact issuers voter "private memory, MiB" "$(private_mib "n$voter")"
  fact issuers issuer "private memory, MiB" "$(private_mib i1)"
  stop i1
  simulate_issuers
  awk -F '\t' '$1 == "issuers" && $6 { exit 1 }' "$samples" || die "requests failed, so the ratios mean nothing"
}

private_mib() { # server
  awk '$1 == "RssAnon:" { printf "%d\n", $2 / 1024 }' "/proc/${pid_of[$1]}/status"
}

start_issuer() {
  start i1 "$root/tidemark" issuer --name i1 --http "$(http_of $issuer_number)" --peers "$(cluster_peers)"
}

cold_node() { # contestant, server, number of its port, command that starts it...
  local begun url
  url=http://$(http_of "$3")/generate
  begun=$(now_ms)
  "${@:4}"
  until responds "$(http_of "$3")/health/issuing"; do
    [ $(($(now_ms) - begun)) -lt $((start_seconds_max * 1000)) ] || die "$2 is not ready: $(tail -n 5 "$work/$2.log")"
    sleep 0.02
  done
  printf 'start\t%s, until ready\t%d\t0\t0\t0\t0\n' "$1" $(($(now_ms) - begun)) >>"$samples"
  keep=yes seconds=5 sample issuers "$1, uuid7, the first 5 seconds" "$2" 1 http "$connections" "$url" 1
  seconds=$settle http "$connections" "$url" 1 >/dev/null
  keep=yes seconds=5 sample issuers "$1, uuid7, later" "$2" 1 http "$connections" "$url" 1
}

issuer_round() {
  local kind body
  for kind in uuid7 sequence; do
    if [ $kind = sequence ]; then body='{"namespace":"numbers"}'; else body=; fi
    sample issuers "voter, $kind" "n$voter" 1 http "$connections" "http://$(http_of "$voter")/generate" 1 "$body"
    sample issuers "issuer, $kind" i1 1 http "$connections" "http://$(http_of $issuer_number)/generate" 1 "$body"
  done
}

# The idle baseline comes last, so that both measurements find the voters' code compiled.
simulate_issuers() {
  local name="$simulated simulated issuers" window=$((seconds * 20)) busy idle before after figure i=0
  say "issuers: $name"
  start simulated "$java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -XX:+UseSerialGC -cp "$jar" io.tidemark.benchmarks.SimulatedIssuers "$simulated" "$(cluster_peers)" numbers
  # Beyond the first 300, five issuers register per second.
  start_seconds_max=$((start_seconds_max + simulated / 5)) await simulated grep -q '^totals' "$work/simulated.log"
  sleep $settle
  before=($(simulated_totals))
  busy=($(cluster_cost $window))
  after=($(simulated_totals))
  [ "$(gauge_of "$leader" tidemark_issuers)" = "$simulated" ] || die "not all issuers have a lease"
  [ "${after[0]}" -gt "${before[0]}" ] || die "the issuers have stopped: $(tail -n 5 "$work/simulated.log")"
  stop simulated
  cp "$work/simulated.log" "$out/" # It gives the causes of failed requests.
  sleep "$seconds"
  idle=($(cluster_cost $((window / 2))))
  [ "$(gauge_of "$leader" tidemark_raft_leader)" = 1 ] || die "the leader changed, so its CPU time means nothing"
  fact issuers "$name" "IDs issued" $((after[0] - before[0]))
  fact issuers "$name" "failed requests" $((after[1] - before[1]))
  for figure in "leader CPU ms" "total voter CPU ms" "log entries"; do
    fact issuers "no issuers" "$figure per second" "${idle[i]}"
    fact issuers "$name" "$figure per second" "${busy[i]}"
    fact issuers "$name" "$figure per issuer and second" \
      "$(awk -v busy="${busy[i]}" -v idle="${idle[i]}" -v n="$simulated" 'BEGIN { printf "%.3f", (busy - idle) / n }')"
    i=$((i + 1))
  done
}

simulated_totals() { sed -n 's/^totals //p' "$work/simulated.log" | tail -n 1; }

gauge_of() { # node, name
  curl -sf "$(http_of "$1")/metrics" | awk -v name="$2" '$1 == name { printf "%d\n", $2 }'
}

# Prints the leader's and all voters' milliseconds of CPU time, and the log entries, each per second.
cluster_cost() { # seconds
  local entries own all
  entries=$(gauge_of "$leader" tidemark_raft_commit_index) own=$(ticks "n$leader") all=$(ticks n1 n2 n3)
  sleep "$1"
  own=$(($(ticks "n$leader") - own)) all=$(($(ticks n1 n2 n3) - all))
  entries=$(($(gauge_of "$leader" tidemark_raft_commit_index) - entries))
  awk -v s="$1" -v own=$own -v all=$all -v entries=$entries \
    'BEGIN { printf "%.1f %.1f %.2f\n", own * 10 / s, all * 10 / s, entries / s }'
}
