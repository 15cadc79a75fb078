# shellcheck shell=bash
# The "backup" group of benchmarks/run: saves and restores an encrypted one-node cluster at each size.

backup() {
  local count key
  states=$states/encrypted
  key=$states/master.key
  mkdir -p "$states"
  [ -f "$key" ] || "$root/tidemark" encryption keygen "$key" >"$work/keygen.log" 2>&1 || die "no key: $(tail -n 3 "$work/keygen.log")"
  limit_memory
  launch+=(--encryption-key-file "$key")
  require_states "${documents[@]}"
  for count in "${documents[@]}"; do
    start_state "$count"
    require_documents "$count"
    fact backup "$count" "data directory, MiB" $(($(disk_kib "$work/n1") / 1024))
    save_backup "$count"
    stop n1
    rm -rf "$work/n1"
    restore_backup "$count" "$key"
    rm "$work/backup.snapshot"
    start_node 1
    await_ready 1
    require_documents "$count"
    fact backup "$count" "restored data directory, MiB" $(($(disk_kib "$work/n1") / 1024))
    stop n1
  done
}

save_backup() { # documents
  local node_ticks
  node_ticks=$(cpu_ticks_of "${pid_of[n1]}")
  observe backup save "$1" snapshot save "$work/backup.snapshot" --endpoints "http://$(http_of 1)"
  fact backup "$1" "save: longest silence, ms" "$silence_ms"
  fact backup "$1" "save: CPU time of the node, s" $((($(cpu_ticks_of "${pid_of[n1]}") - node_ticks) / $(getconf CLK_TCK)))
  fact backup "$1" "save: peak resident memory of the node, MiB" "$(peak_resident_mib n1)"
  fact backup "$1" "backup, MiB" $(($(disk_kib "$work/backup.snapshot") / 1024))
}

restore_backup() { # documents, key file
  observe backup restore "$1" snapshot restore "$work/backup.snapshot" --encryption-key-file "$2" --data-dir "$work/n1" \
    --name n1 --peers "$(cluster_peers)" --raise-by 1000 --old-cluster-stopped
  fact backup "$1" "restore: peak data directory, MiB" $((directory_kib / 1024))
}

# Runs a command of the CLI with the memory of a node, and samples it every second. Sets silence_ms, the longest wait
# for a download to grow, and directory_kib, the peak size of n1's data directory.
observe() { # group, step, documents, arguments...
  local group=$1 pid begun grown now bytes last=0 ticks=0 resident=0 sort_kib=0 sample
  shift
  begun=$(now_ms)
  grown=$begun silence_ms=0 directory_kib=0
  start "$1" env "JDK_JAVA_OPTIONS=-XX:MaxRAM=${memory_mib}m" "$root/tidemark" "${@:3}"
  pid=${pid_of[$1]}
  while kill -0 "$pid" 2>/dev/null; do
    now=$(now_ms)
    bytes=$(stat -c %s "$work"/.backup.snapshot.*.part 2>/dev/null) || bytes=0
    if [ "$bytes" -gt "$last" ]; then
      silence_ms=$((now - grown > silence_ms ? now - grown : silence_ms)) grown=$now last=$bytes
    fi
    # The process can end, and files can go, at any moment.
    sample=$(cpu_ticks_of "$pid" 2>/dev/null) && ticks=${sample:-$ticks}
    sample=$(peak_resident_mib "$1" 2>/dev/null) && resident=${sample:-$resident}
    sample=$({ find "$work/n1" -name 'sort*.tmp' -printf '%k\n' 2>/dev/null || true; } | awk '{ kib += $1 } END { printf "%d\n", kib }')
    sort_kib=$((sample > sort_kib ? sample : sort_kib))
    sample=$({ du -sk "$work/n1" 2>/dev/null || true; } | cut -f 1)
    directory_kib=$((${sample:-0} > directory_kib ? sample : directory_kib))
    sleep 1
  done
  wait "$pid" || die "the $1 failed: $(tail -n 5 "$work/$1.log")"
  unset "pid_of[$1]"
  fact "$group" "$2" "$1: elapsed, s" $((($(now_ms) - begun) / 1000))
  fact "$group" "$2" "$1: CPU time of the command, s" $((ticks / $(getconf CLK_TCK)))
  fact "$group" "$2" "$1: peak resident memory of the command, MiB" "$resident"
  fact "$group" "$2" "$1: peak sort files, MiB" $((sort_kib / 1024))
}

cpu_ticks_of() { awk '{ print $14 + $15 }' "/proc/$1/stat"; } # process id

# Asks for 21 of the filled documents, from the first to the last.
require_documents() { # documents
  local step document number
  for ((step = 0; step <= 20; step++)); do
    document=$((($1 - 1) * step / 20))
    number=$(number_of 1 "$(filled_ref $document)")
    [ "$number" = $((document + 1)) ] || die "document $((document + 1)) has the number '$number'"
  done
}

# The ref that DocumentFiller gives a document: two values of Java's SplittableRandom, as a UUID.
filled_ref() { # document, from 0
  local i z hex=
  for i in 1 2; do
    z=$(($1 + i * 0x9e3779b97f4a7c15))
    z=$(((z ^ (z >> 30 & (1 << 34) - 1)) * 0xbf58476d1ce4e5b9))
    z=$(((z ^ (z >> 27 & (1 << 37) - 1)) * 0x94d049bb133111eb))
    hex+=$(printf %016x $((z ^ (z >> 31 & (1 << 33) - 1))))
  done
  printf '%s\n' "${hex:0:8}-${hex:8:4}-${hex:12:4}-${hex:16:4}-${hex:20}"
}
