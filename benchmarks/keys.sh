# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # It shares variables with benchmarks/run, which sources it.
# The "keys" group of benchmarks/run: more and more Redis keys on three nodes, beside one Redis without a disk.

many_keys() {
  local many from=0 redis_port=$((port + 21)) node_port follower begun rate
  limit_memory
  fresh_cluster 3
  start_redis redis $redis_port --appendonly no
  node_port=$(redis_port_of "$leader")
  put_invoices
  seconds=$warm_up refs 64 >/dev/null
  for many in 1000 100000 1000000; do
    [ "$many" -le "$namespaces_max" ] || many=$namespaces_max
    [ "$many" -gt "$from" ] || break
    fact keys "$many" "new refs a second, 64 callers" "$(refs 64 | cut -d ' ' -f 1)"
    rate=$(pipe_keys "$node_port" SET 0)
    fact keys "$many" "seeded a second, one pipeline" "$rate"
    rate=$(pipe_keys $redis_port SET 0)
    fact keys "$many" "seeded a second, Redis" "$rate"
    rate=$(pipe_keys "$node_port" INCRBY 100)
    fact keys "$many" "INCRBY 100 a second, one pipeline" "$rate"
    from=$many

    seconds=$warm_up random_incr "$node_port" >/dev/null
    incr_facts '' "$node_port"
    incr_facts ', Redis' $redis_port
    follower=$((leader % 3 + 1))
    fact keys "$many" "rows" "$(curl -sf "$(http_of "$leader")/metrics" | awk '$1 == "tidemark_state_rows" { printf "%d", $2 }')"
    fact keys "$many" "peak resident, leader, MiB" "$(peak_resident_mib "n$leader")"
    fact keys "$many" "peak resident, follower, MiB" "$(peak_resident_mib "n$follower")"
    fact keys "$many" "private, leader, MiB" "$(private_mib "n$leader")"
    fact keys "$many" "peak resident, Redis, MiB" "$(peak_resident_mib redis)"
    begun=$(now_ms)
    fact keys "$many" "snapshot, KiB" "$(snapshot_kib $follower)"
    fact keys "$many" "snapshot, ms" $(($(now_ms) - begun))

    stop "n$follower"
    begun=$(now_ms)
    start_node $follower
    await_ready $follower
    fact keys "$many" "a restart, to ready, ms" $(($(now_ms) - begun))
    fact keys "$many" "resident after it, MiB" "$(resident_mib "n$follower")"
  done
}

# Sends a command for each new key, named as redis-benchmark does, and prints how many ran a second.
pipe_keys() { # port, command, argument
  local begun
  begun=$(now_ms)
  awk -v from="$from" -v to="$many" -v verb="$2" -v argument="$3" \
    'BEGIN { for (i = from; i < to; i++) printf "%s conv:%012d %s\r\n", verb, i, argument }' |
    redis-cli -p "$1" --pipe --pipe-timeout 0 >"$work/pipe.log" 2>&1 ||
    die "$2 failed: $(tail -n 3 "$work/pipe.log")"
  printf '%d\n' $(((many - from) * 1000 / ($(now_ms) - begun + 1)))
}

incr_facts() { # end of the figures' names, port
  local rate p99
  read -r rate p99 < <(random_incr "$2")
  fact keys "$many" "INCR a second$1" "$rate"
  fact keys "$many" "INCR p99, ms$1" "$p99"
}

random_incr() { # port; prints the rate and p99. The tool takes a count, so the first run estimates the rate
  local rate=0 p99 run
  for run in estimate measure; do
    read -r rate p99 < <(
      redis-benchmark -h 127.0.0.1 -p "$1" -c "$connections" -r "$many" -n $((rate * seconds + 5000)) --csv \
        incr conv:__rand_int__ 2>"$work/incr.log" | tr -d '"' | awk -F, 'END { printf "%d %s\n", $2, $7 }'
    )
    [ "$rate" -gt 0 ] || die "INCR failed in the run to $run: $(tail -n 3 "$work/incr.log")"
  done
  printf '%s %s\n' "$rate" "$p99"
}
