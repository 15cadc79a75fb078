# shellcheck shell=bash
# The "remembered" group of benchmarks/run. It alternates between a node with millions of idempotency keys and
# many open transactions, and a node that starts empty. Each is a separate cluster.

remembered() {
  local launch=(env JDK_JAVA_OPTIONS=-XX:MaxRAM=2g "$root/tidemark" server) # A heap of 512 MiB.
  local start_seconds_max=300 size snapshot
  fresh_cluster 1
  open_transactions $(((keys + 99) / 100))
  remember_keys "$keys"
  start_empty_node
  in_rounds full_and_empty
  stop n2
  fact remembered "$keys keys" "memory without mapped files, MiB" \
    "$(awk '$1 == "RssAnon:" { printf "%d\n", $2 / 1024 }' "/proc/${pid_of[n1]}/status")"
  fact remembered "$keys keys" "the whole data directory, KiB" "$(disk_kib "$work/n1")"
  restart_killed "a start after a kill, ms"
  snapshot=$(snapshot_kib 1)
  fact remembered "$keys keys" "snapshot, KiB" "$snapshot"
  restart_killed "a start right after a snapshot, ms"
}

open_transactions() { # how many
  local statuses
  statuses=$(curl -s -Z --no-progress-meter --parallel-max 100 -o /dev/null -w '%{http_code}\n' -X PUT \
    -d '{"ttl":"1d","reserve":[{"namespace":"numbers"}]}' "http://$(http_of 1)/v1/transactions/open[1-$1]" | sort -u)
  [ "$statuses" = 201 ] || die "not all transactions were opened: $statuses"
}

remember_keys() { # at least so many
  local seconds=10 made=0 more before after
  before=$(snapshot_kib 1)
  while [ $made -lt "$1" ]; do
    more=$(http 32 "$node" 16 '{"namespace":"numbers"}' '' keyed | awk -v s=$seconds '{ printf "%d", $1 * s - $4 }')
    [ "$more" -gt 0 ] || die "n1 takes no more keys: $(tail -n 5 "$work/n1.log")"
    made=$((made + more))
    say "remembered: $made keys"
  done
  after=$(snapshot_kib 1)
  fact remembered "$keys keys" "snapshot per key, bytes" $(((after - before) * 1024 / made))
}

start_empty_node() {
  local raft=127.0.0.1:$((port + 52))
  start n2 "${launch[@]}" --name n2 --data-dir "$work/n2" --http "$(http_of 2)" --raft "$raft" --peers "n2=$raft"
  await_ready 2
  responds -X PUT "$(http_of 2)/v1/namespaces/numbers" -d '{"kind":"sequence"}'
}

full_and_empty() {
  local i names=([1]=full [2]=empty)
  for i in 1 2; do
    sample remembered "with a key for each request, ${names[i]} node" "n$i" 1 \
      http 64 "http://$(http_of $i)/generate" 1 '{"namespace":"numbers"}' '' keyed
    sample remembered "transactions, ${names[i]} node" "n$i" 0.5 \
      http 64 "http://$(http_of $i)" 1 '{"reserve":[{"namespace":"numbers"}]}' '' transactions
  done
}

restart_killed() { # figure
  local begun
  end_all KILL 2>/dev/null
  begun=$(date +%s%3N)
  start_node 1
  await_ready 1
  fact remembered "$keys keys" "$1" $(($(date +%s%3N) - begun))
}
