# shellcheck shell=bash
# The "distance" group of benchmarks/run: with 40 ms between peers, a request's latency shows its round trips.
# Only the Raft ports are delayed. HTTP is not, including the requests that an issuer forwards.

distance() {
  local voters
  round_trip_micros=40000
  compile relay
  require_key
  for voters in 3 5; do distance_with $voters; done
}

distance_with() { # voters
  local role undo
  fresh_cluster "$1"
  start_issuer
  put_invoices
  undo=http://$(http_of 1)/undo # Never called: the transactions that name it are committed.
  await n1 responds -X PUT "$(http_of 1)/v1/destinations/undo" -d "{\"url\":\"$undo\"}"
  await i1 responds "$(http_of $issuer_number)/health/issuing"
  local -A address=([leader]=$(http_of "$leader") [follower]=$(http_of $((leader % size + 1))) [issuer]=$(http_of $issuer_number))
  say "distance: warming up $1 voters"
  for role in leader follower issuer; do
    node=http://${address[$role]}/generate seconds=$(((warm_up + 4) / 5)) refs 64 >/dev/null
  done
  reset_delays
  for role in leader follower issuer; do distance_to "$1 voters, $role" "${address[$role]}"; done
  fact distance "$1 voters" "mean round trip, ms" "$(mean_delay_ms relay 2)"
  require_same_leader
}

distance_to() { # case, address
  local i figure p50 errors times=$work/distance.log
  for ((i = 0; i <= 2 * rounds; i++)); do each_request "$2"; done >"$times"
  ! grep -v '|20[01]$' "$times" >&2 || die "$1: requests failed"
  while read -r figure; do
    fact distance "$1" "$figure, median ms" "$(awk -F'|' -v figure="$figure" \
      '$1 == figure { printf "%.0f\n", ($3 - $2) * 1000 }' "$times" | sort -n | sed -n "$((rounds + 1))p")"
  done < <(awk -F'|' '$1 && !seen[$1]++ { print $1 }' "$times")
  read -r _ p50 _ errors _ < <(node=http://$2/generate refs 64)
  [ "$errors" = 0 ] || die "$1: $errors refs failed"
  fact distance "$1" "refs from 64 callers, median ms" $(((p50 + 500) / 1000))
}

each_request() { # address
  local id queued=() reserve='{"reserve":[{"namespace":"invoices"}]}'
  read -r id </proc/sys/kernel/random/uuid
  local transaction=$1/v1/transactions/$id
  sleep 0.25
  enqueue "ref after 250 ms without writes" POST "$1/generate" "{\"namespace\":\"invoices\",\"ref\":\"$id\"}"
  enqueue monotonic POST "$1/generate" '{"namespace":"rising"}'
  enqueue "open a transaction" PUT "$transaction-1" "$reserve"
  send_queued
  sleep 0.1
  enqueue "commit after 100 ms" POST "$transaction-1/commit" '{}'
  enqueue "read that transaction" GET "$transaction-1"
  enqueue '' PUT "$transaction-2" "$reserve"
  enqueue "commit at once" POST "$transaction-2/commit" '{}'
  enqueue '' PUT "$transaction-3" "$reserve"
  enqueue void POST "$transaction-3/void" '{"reason":"benchmark"}'
  enqueue '' PUT "$transaction-4" "$reserve"
  enqueue "register a compensation" POST "$transaction-4/compensations" "{\"url\":\"$undo\",\"body\":{}}"
  enqueue '' POST "$transaction-4/commit" '{}'
  enqueue "cancel a transaction" POST "$transaction-4/cancel" '{"reason":"benchmark"}'
  enqueue "cancel a document" POST "$1/v1/namespaces/invoices/refs/$id/cancel" '{"reason":"benchmark"}'
  enqueue "acquire a lease" PUT "$1/v1/leases/job-$id" '{"holder":"benchmark","ttl":"5m"}'
  send_queued
}

enqueue() { # figure, or nothing if it is not reported; method, URL, body
  queued+=(--next -s -m 20 -o /dev/null -w "$1|%{time_pretransfer}|%{time_total}|%{http_code}\n"
    -H "Authorization: Bearer $api_key" -X "$2" "$3" ${4:+-d "$4"})
}

# One curl sends them in turn, so that no time passes between a response and the next request.
send_queued() {
  curl -q "${queued[@]:1}"
  queued=()
}
