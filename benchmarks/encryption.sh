# shellcheck shell=bash
# The "encryption" group of benchmarks/run: two one-node clusters side by side. n1 is clear, and n2 is encrypted.

variant=([1]=clear [2]=encrypted)
turns=(1 2)

encryption() {
  local i count=$((seconds * 10000)) # documents in the snapshot, and again in the log after it
  end_all
  rm -rf "$work"/n[1-9] "$work/master.key"
  "$root/tidemark" encryption keygen "$work/master.key" >"$work/keygen.log" 2>&1 || die "no key: $(tail -n 3 "$work/keygen.log")"
  for i in 1 2; do
    start_without_snapshots $i
    await_ready $i
    await "n$i" responds -X PUT "$(http_of $i)/v1/namespaces/invoices" -d '{"kind":"sequence","mode":"gapless"}'
    add_documents $i 1 $count
    snapshot_kib $i >/dev/null
    add_documents $i $((count + 1)) $((2 * count))
  done
  grep -rqa invoices "$work/n1/raft" || die "the log of n1 is not clear"
  ! grep -rqa invoices "$work/n2/raft" || die "the log of n2 is not encrypted"
  replays $count
  for i in 1 2; do
    fact encryption "${variant[i]}" "snapshot and checkpoint per document, bytes" $(($(snapshot_kib $i) * 1024 / (2 * count)))
    stop "n$i"
    start_alone $i
    await_number $i
  done
  in_rounds encryption_round
  awk -F '\t' '$1 == "encryption" && $6 { exit 1 }' "$samples" || die "requests failed, so the ratios mean nothing"
}

start_alone() { # node, flags...
  local raft=127.0.0.1:$((port + 50 + $1)) key=()
  [ "${variant[$1]}" = clear ] || key=(--encryption-key-file "$work/master.key")
  start "n$1" "${launch[@]}" --name "n$1" --data-dir "$work/n$1" --http "$(http_of "$1")" --raft "$raft" \
    --peers "n$1=$raft" "${key[@]}" "${@:2}"
}

# The node takes no snapshot unless it is asked to, so every start replays the same log.
start_without_snapshots() { start_alone "$1" --limit snapshot_entries=100000000 --limit snapshot_bytes=$((1 << 40)); }

# Unlike wrk, curl sends an exact number of requests. Both nodes get the same refs, which look like random UUIDs.
add_documents() { # node, first, last
  local from chunk=2000
  for ((from = $2; from <= $3; from += chunk)); do
    awk -v url="http://$(http_of "$1")/generate" -v from=$from -v to=$((from + chunk - 1 < $3 ? from + chunk - 1 : $3)) '
      function hex() { return sprintf("%04x", rand() * 65536) }
      BEGIN {
        srand(from)
        for (i = from; i <= to; i++) {
          ref = hex() hex() "-" hex() "-" hex() "-" hex() "-" hex() hex() hex()
          printf "%surl %s\ndata {\"namespace\":\"invoices\",\"ref\":\"%s\"}\n", (i > from ? "next\n" : ""), url, ref
        }
      }' | curl -s -Z --no-progress-meter --parallel-immediate --parallel-max 64 -K - >/dev/null
  done
  [ "$(new_number "$1")" -gt "$3" ] || die "n$1 did not number $3 documents: $(tail -n 5 "$work/n$1.log")"
}

replays() { # documents in the log
  local round i begun snapshot
  local -A times=()
  for ((round = 1; round <= rounds; round++)); do
    for i in "${turns[@]}"; do
      snapshot=$(ls "$work/n$i/replica/snapshots")
      begun=$(now_ms)
      kill -KILL "${pid_of[n$i]}"
      wait "${pid_of[n$i]}" 2>/dev/null || true
      start_without_snapshots "$i"
      await_number "$i"
      times[$i]+="$(($(now_ms) - begun)) "
      [ "$(ls "$work/n$i/replica/snapshots")" = "$snapshot" ] || die "n$i took a snapshot, so the replays differ"
    done
    turns=("${turns[1]}" "${turns[0]}")
  done
  for i in 1 2; do
    fact encryption "${variant[i]}" "documents replayed" "$1"
    fact encryption "${variant[i]}" "kill to serving, median, ms" "$(printf '%s\n' ${times[$i]} | sort -n | sed -n "$((rounds / 2 + 1))p")"
  done
}

# The order changes with each round, because one node's compactions can run on into the other's turn.
encryption_round() {
  local i
  for i in "${turns[@]}"; do
    sample encryption "uuid7, ${variant[i]}" "n$i" 1 http "$connections" "http://$(http_of "$i")/generate" 1
  done
  for i in "${turns[@]}"; do
    sample encryption "new refs, ${variant[i]}" "n$i" 1 http 64 "http://$(http_of "$i")/generate" 1 "$invoices" '' refs
  done
  turns=("${turns[1]}" "${turns[0]}")
}
