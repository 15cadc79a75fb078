# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # benchmarks/run and servers.sh own these variables.
# The "first-id" group of benchmarks/run: wall and CPU time from the start of a process until it issues an ID.

first_id() {
  local round
  for ((round = 1; round <= rounds; round++)); do
    time_start "a test node, round $round" start_test_node 1
    [ -z "$other_version" ] || time_empty_server "$other_version" "one empty server, round $round, before"
    time_restart "$root" "three killed nodes, round $round"
    [ -z "$other_version" ] || time_restart "$other_version" "three killed nodes, round $round, before"
  done
}

start_test_node() {
  local http
  http=$(http_of 1)
  start n1 "$root/tidemark" demo --nodes 1 --http-port "${http##*:}" --redis-port 0 -o json
}

time_empty_server() { # distribution, case
  local launch=("$1/tidemark" server) size=1
  rm -rf "$work/n1"
  time_start "$2" start_node 1
}

time_restart() { # distribution, case
  local launch=("$1/tidemark" server)
  rm -rf "$work"/n[123]
  start_cluster
  end_all KILL 2>/dev/null
  time_start "$2" start_node 1 2 3
}

time_start() { # case, function that starts a node, nodes
  local begun i ticks=0
  begun=$(now_ms)
  for i in "${@:3}"; do "$2" "$i"; done
  for i in "${@:3}"; do await "n$i" responds -X POST "$(http_of "$i")/generate"; done
  for i in "${@:3}"; do ticks=$((ticks + $(cpu_ticks_of "${pid_of[n$i]}"))); done
  fact first-id "$1" "wall time, ms" $(($(now_ms) - begun))
  fact first-id "$1" "CPU time, ms" $((ticks * 1000 / $(getconf CLK_TCK)))
  end_all
}
