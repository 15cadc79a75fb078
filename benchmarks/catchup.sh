# shellcheck shell=bash
# The "catchup" group of benchmarks/run. Every contestant starts on a copy of the same data directories, in which
# one follower has missed the refs of two callers.

catchup() {
  local round behind others missed_refs start_seconds_max=$((start_seconds_max + 5 * missed_seconds))
  miss_refs "${other_version:-$root}" # The older version can't read the newer one's files.
  for ((round = 1; round <= rounds; round++)); do
    catch_up "$root" "round $round"
    [ -z "$other_version" ] || catch_up "$other_version" "round $round, before"
  done
}

miss_refs() { # distribution; sets `behind`, `others` and `missed_refs`
  local launch=("$1/tidemark" server)
  fresh_cluster 3
  put_invoices
  behind=$((leader % 3 + 1))
  others=("$leader" $((behind % 3 + 1)))
  stop "n$behind"
  seconds=$missed_seconds refs 2 >/dev/null
  missed_refs=$(new_number "$leader")
  end_all KILL 2>/dev/null
  mkdir "$work/missed"
  mv "$work"/n[123] "$work/missed"
}

catch_up() { # distribution, case
  local launch=("$1/tidemark" server) begun i
  rm -rf "$work"/n[123]
  cp -a "$work/missed"/n[123] "$work"
  fact catchup "$2" "missed refs" "$missed_refs"

  begun=$(now_ms)
  for i in "${others[@]}"; do start_node "$i"; done
  for i in "${others[@]}"; do await "n$i" responds "$(http_of "$i")/health/readiness"; done
  fact catchup "$2" "restart of two, ms" $(($(now_ms) - begun))
  fact catchup "$2" "restart: CPU of log and apply threads, ms" "$(raft_cpu_ms "n$i")"

  leader=$(curl -sf "$(http_of "$i")/v1/cluster" | sed -n 's/.*"leader":"n\([0-9]\)".*/\1/p')
  node=http://$(http_of "$leader")/generate
  start_refs 2
  sleep "$warm_up"
  begun=$(now_ms)
  start_node "$behind"
  await "n$behind" responds "$(http_of "$behind")/health/liveness"
  fact catchup "$2" "follower live, ms" $(($(now_ms) - begun))
  await "n$behind" responds "$(http_of "$behind")/health/readiness"
  fact catchup "$2" "follower ready, ms" $(($(now_ms) - begun))
  fact catchup "$2" "follower: CPU, ms" $(($(ticks "n$behind") * 10))
  fact catchup "$2" "follower: CPU of log and apply threads, ms" "$(raft_cpu_ms "n$behind")"
  fact catchup "$2" "refs by then" "$(new_number "$leader")"
  end_all KILL 2>/dev/null
}

# Linux truncates the names of these threads, so they can't be told apart.
raft_cpu_ms() { # server
  { cat "/proc/${pid_of[$1]}"/task/*/stat 2>/dev/null || true; } | awk '$2 ~ /@group-/ { sum += $14 + $15 } END { print sum * 10 }'
}
