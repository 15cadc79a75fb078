# shellcheck shell=bash
# The groups of benchmarks/run that measure a long history of documents: fill, large, crash and join.

invoices='{"namespace":"invoices"}'

put_invoices() { put invoices '{"kind":"sequence","mode":"gapless"}'; }

now_ms() { date +%s%3N; }

refs() { http "$1" "$node" 1 "$invoices" '' refs; } # connections

number_of() { # node, ref, seconds to wait; prints nothing if there is no number
  field id "$(curl -sf -m "${3:-60}" "$(http_of "$1")/generate" -d "{\"namespace\":\"invoices\",\"ref\":\"$2\"}")"
}

new_number() { number_of "$1" "probe-$(date +%s%N)" "${2:-}"; } # node, seconds to wait

await_number() { # node: until it numbers a new document; polls often, because the wait is measured
  local end=$((SECONDS + start_seconds_max))
  until responds "$(http_of "$1")/health/readiness" && [ -n "$(new_number "$1" 2)" ]; do
    kill -0 "${pid_of[n$1]}" 2>/dev/null && [ $SECONDS -lt $end ] || die "n$1 numbers nothing: $(tail -n 5 "$work/n$1.log")"
    sleep 0.05
  done
}

snapshots_taken() { # node
  curl -sf "$(http_of "$1")/metrics" | awk '$1 == "tidemark_snapshot_taken_total" { printf "%d\n", $2 }'
}

peak_resident_mib() { # server
  awk '$1 == "VmHWM:" { printf "%d\n", $2 / 1024 }' "/proc/${pid_of[$1]}/status"
}

# Sizes the heap and the block cache as a node does in a container with this limit.
limit_memory() {
  local cache=$((memory_mib / 8 < 256 ? memory_mib / 8 : 256))
  launch=(env "TIDEMARK_JAVA_OPTS=-XX:MaxRAM=${memory_mib}m -Dtidemark.history.cache.mib=$cache ${TIDEMARK_JAVA_OPTS:-}"
    "$root/tidemark" server)
}

# Runs in the background until stop_refs.
start_refs() { # connections
  start load wrk -t1 -c"$1" -d1h --timeout 1m -s "$here/wrk/post.lua" "$node" -- 1 "$invoices" '' refs
}

stop_refs() {
  kill -INT "${pid_of[load]}"
  wait "${pid_of[load]}"
  unset 'pid_of[load]'
}

load_facts() { # group, case, result of "http"
  local rate p99 errors slowest
  read -r rate _ p99 errors slowest <<<"$3"
  [ -n "$slowest" ] || die "$1: wrk has no result"
  [ "$slowest" != 0 ] || die "$1: no request got a response"
  fact "$1" "$2" "new refs a second" "${rate%.*}"
  fact "$1" "$2" "p99, ms" $((p99 / 1000))
  fact "$1" "$2" "slowest request, ms" $((slowest / 1000))
  fact "$1" "$2" "failed requests" "$errors"
}

# ---- Filled states ----

# A state is the data directory of a stopped one-node cluster, in $states/DOCUMENTS.
require_states() { # numbers of documents
  local count missing=()
  for count in $(printf '%s\n' "$@" | sort -nu); do
    [ -d "$states/$count" ] || missing+=("$count")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  build_jar
  mkdir -p "$states"
  if [ ! -d "$states/filling" ]; then
    rm -rf "$work/n1" "$states/filling.partial"
    size=1 start_node 1
    await_ready 1
    put_invoices
    snapshot_kib 1 >/dev/null
    stop n1
    mv "$work/n1" "$states/filling.partial"
    mv "$states/filling.partial" "$states/filling"
    missing=(0 "${missing[@]}") # It can't be made later.
  fi
  "$java" "@$dist/conf/jvm.options" -XX:+UseSerialGC -Xmx1g -Xmn256m -cp "$jar" io.tidemark.replica.DocumentFiller \
    "$states/filling" invoices "$states" "${missing[@]}" || die "the states in $states could not be filled"
}

fill() { require_states 0 "${documents[@]}" "$join_documents"; }

# Starts n1 on a copy. Checkpoint files never change, so they are linked if the file system is the same.
start_state() { # documents
  local from=$states/$1
  grep -q "127.0.0.1:$((port + 51))" "$from/identity" || die "$from was filled with another --port"
  rm -rf "$work"/n[1-9]
  mkdir "$work/n1"
  tar -C "$from" --exclude ./replica/checkpoints -c . | tar -C "$work/n1" -xp
  cp -al "$from/replica/checkpoints" "$work/n1/replica" 2>/dev/null || cp -a "$from/replica/checkpoints" "$work/n1/replica"
  size=1
  node=http://$(http_of 1)/generate
  start_node 1
  await_number 1
}

# ---- One node with many documents ----

large() {
  local count snapshots
  require_states 0 "${documents[@]}"
  limit_memory
  start_state 0
  restarts 0
  for count in "${documents[@]}"; do
    start_state "$count"
    fact large "$count" "disk per document after compaction, bytes" $(($(disk_kib "$work/n1") * 1024 / count))
    seconds=$warm_up refs 64 >/dev/null
    snapshots=$(snapshots_taken 1)
    load_facts large "$count" "$(seconds=$load_seconds refs 64)"
    fact large "$count" "snapshots meanwhile" $(($(snapshots_taken 1) - snapshots))
    fact large "$count" "peak resident memory, MiB" "$(peak_resident_mib n1)"
    fact large "$count" "documents afterwards" "$(new_number 1)"
    fact large "$count" "data directory afterwards, MiB" $(($(disk_kib "$work/n1") / 1024))
    restarts "$count"
  done
}

# Kills n1 once per round. Unless it is the empty node, it is under load and has a log to replay.
restarts() { # documents
  local round begun number times=()
  for ((round = 1; round <= rounds; round++)); do
    [ "$1" = 0 ] || [ $round = 1 ] || refs 64 >/dev/null
    number=$(number_of 1 "before-kill-$round")
    begun=$(now_ms)
    end_all KILL 2>/dev/null
    start_node 1
    await_number 1
    times+=($(($(now_ms) - begun)))
    [ "$(number_of 1 "before-kill-$round")" = "$number" ] || die "a document lost its number $number"
  done
  end_all KILL 2>/dev/null
  mapfile -t times < <(printf '%s\n' "${times[@]}" | sort -n)
  fact large "$1" "kill to serving, median, ms" "${times[rounds / 2]}"
  fact large "$1" "kill to serving, slowest, ms" "${times[-1]}"
}

# ---- Three nodes, all killed ----

crash() {
  local name="three nodes" i begun number warm_seconds=$((warm_up < crash_seconds ? warm_up : 0))
  limit_memory
  fresh_cluster 3
  put_invoices
  [ "$warm_seconds" = 0 ] || seconds=$warm_seconds refs 64 >/dev/null
  load_facts crash "$name" "$(seconds=$((crash_seconds - warm_seconds)) refs 64)"
  number=$(number_of "$leader" before-kill)
  fact crash "$name" "seconds of load" "$crash_seconds"
  fact crash "$name" "documents" "$number"
  fact crash "$name" "snapshots of the leader" "$(snapshots_taken "$leader")"
  fact crash "$name" "peak resident memory of the leader, MiB" "$(peak_resident_mib "n$leader")"
  fact crash "$name" "data directory of the leader, MiB" $(($(disk_kib "$work/n$leader") / 1024))
  begun=$(now_ms)
  end_all KILL 2>/dev/null
  for i in 1 2 3; do start_node $i; done
  for i in 1 2 3; do await_number $i; done
  fact crash "$name" "kill until all serve, ms" $(($(now_ms) - begun))
  [ "$(number_of 1 before-kill)" = "$number" ] || die "a document lost its number $number"
}

# ---- An empty node joins ----

# Prints the size, name, inode and modification time of each complete SST file.
tables_of() { # node
  find "$work/n$1/replica/checkpoints" -name '*.sst' -printf '%s %f %i %T@\n' 2>/dev/null | sort || true
}

total_kib() { awk '{ bytes += $1 } END { printf "%d\n", bytes / 1024 }'; }

start_joiner() {
  local raft=127.0.0.1:$((port + 52))
  start n2 "${launch[@]}" --name n2 --data-dir "$work/n2" --http "$(http_of 2)" --raft "$raft" \
    --join existing --peers "n1=127.0.0.1:$((port + 51)),n2=$raft"
}

# Not named "join", which is a program.
join_group() {
  local count=$join_documents whole begun end=$((SECONDS + join_seconds_max))
  require_states "$count"
  limit_memory
  start_state "$count"
  whole=$(tables_of 1 | total_kib)
  fact join "$count" "history, KiB" "$whole"
  start_refs "$connections"
  begun=$(now_ms)
  start add "$root/tidemark" member add n2 "127.0.0.1:$((port + 52))" --wait "${join_seconds_max}s" --endpoints "http://$(http_of 1)"
  start_joiner
  until [ "$(tables_of 2 | total_kib)" -gt $((whole / 3)) ]; do
    kill -0 "${pid_of[n2]}" 2>/dev/null && [ $SECONDS -lt $end ] || die "n2 receives no history: $(tail -n 5 "$work/n2.log")"
    sleep 0.05
  done
  kill -KILL "${pid_of[n2]}"
  wait "${pid_of[n2]}" 2>/dev/null || true
  tables_of 2 >"$work/received"
  fact join "$count" "received before the kill, KiB" "$(total_kib <"$work/received")"
  fact join "$count" "snapshots installed before the kill" "$(find "$work/n2/replica/snapshots" -name 'snapshot.*' | wc -l)"
  start_joiner
  # Compare at the installation: later, the node's own compactions replace these files.
  until compgen -G "$work/n2/replica/snapshots/snapshot.*" >/dev/null; do
    kill -0 "${pid_of[n2]}" 2>/dev/null && [ $SECONDS -lt $end ] || die "n2 installs no snapshot: $(tail -n 5 "$work/n2.log")"
    sleep 0.1
  done
  fact join "$count" "of that, not received again, KiB" "$(tables_of 2 | comm -12 - "$work/received" | total_kib)"
  wait "${pid_of[add]}" || die "n2 was not added: $(tail -n 5 "$work/add.log")"
  unset 'pid_of[add]'
  await_number 2
  fact join "$count" "until it votes and serves, ms" $(($(now_ms) - begun))
  stop_refs
  load_facts join "$count" "$(sed -n 's/^RESULT //p' "$work/load.log")"
  fact join "$count" "peak resident memory of the new node, MiB" "$(peak_resident_mib n2)"
}
