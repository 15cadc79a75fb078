# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # It shares variables with benchmarks/run, which sources it.
# The "quiet" group of benchmarks/run: INCR on a random one of many keys that exist, so that no counter is busy.

quiet_group() {
  local from=0 many=$((namespaces_max < 100000 ? namespaces_max : 100000)) node_port before_port='' at
  [ -z "$other_version" ] || start_other_version
  fresh_nodes
  node_port=$(redis_port_of "$leader")
  start_replicated_redis
  start_durable_redis
  start_etcd
  say "quiet: creating $many keys"
  for at in "$node_port" ${before_port:+"$before_port"} $((port + 21)) $((port + 22)); do
    pipe_keys "$at" SET 0 >/dev/null
    pipe_keys "$at" INCRBY 1 >/dev/null
  done
  seed_etcd
  in_rounds quiet
}

fresh_nodes() { # unlike fresh_cluster, it leaves the other servers running
  rm -rf "$work"/n[1-9]
  start_cluster
}

# Its nodes run beside ours, so that the versions can take turns. They are the servers before1 to before3.
start_other_version() {
  local launch=("$other_version/tidemark" server) work=$work/before port=$((port + 3)) i
  mkdir -p "$work"
  fresh_nodes
  before_port=$(redis_port_of "$leader")
  for i in 1 2 3; do
    pid_of[before$i]=${pid_of[n$i]}
    unset "pid_of[n$i]"
  done
}

# A key's version is its counter. Digits are valid Base64, so the keys need no encoding.
etcd_put='{"key":"conv#######A","value":"MQ=="}'

seed_etcd() { # in transactions of 100 keys; etcd takes at most 128
  awk -v many="$many" -v url="${etcd%put}txn" -v put="$etcd_put" 'BEGIN {
    for (i = 0; i < many; i++) {
      one = put
      sub(/#+/, sprintf("%07d", i), one)
      puts = puts (puts ? "," : "") "{\"request_put\":" one "}"
      if (i % 100 < 99 && i < many - 1) continue
      printf "%surl = %s\nfail\ndata = {\"success\":[%s]}\n", (i < 100 ? "" : "next\n"), url, puts
      puts = ""
    }
  }' | curl -sS --fail-early --config - >/dev/null || die "etcd's keys could not be created"
}

quiet() {
  quiet_load "one caller" 1 1
  quiet_load "64 callers" 64 1
  quiet_load "512 callers" 512 1
  quiet_load "8 pipelines of 64" 8 64
}

quiet_load() { # name, connections, depth
  sample_random_incr "Tidemark, $1" n1,n2,n3 "$2" "$node_port" "$3"
  [ -z "$before_port" ] || sample_random_incr "Tidemark before, $1" before1,before2,before3 "$2" "$before_port" "$3"
  [ -n "$keep" ] || return 0
  sample_random_incr "Redis with two replicas, $1" redis,replica1,replica2 "$2" $((port + 21)) "$3"
  sample_random_incr "Redis with appendfsync always, $1" redis-aof "$2" $((port + 22)) "$3"
  # etcd runs a connection's HTTP requests one after the other, so pipelines would understate it.
  [ "$3" != 1 ] || sample quiet "etcd, $1" e1,e2,e3 1 http "$2" "$etcd" 1 "$etcd_put" '' keys "$many"
}

sample_random_incr() { sample_random quiet "$@" incr conv:__rand_int__; } # contestant, servers, connections, port, depth

# The tool takes a count, so ever longer runs estimate the rate first. Their CPU time isn't part of the sample.
sample_random() { # group, contestant, servers, connections, port, depth, command...
  local count=256 rate=1000000 result
  while [ $((count * 4)) -lt "$rate" ]; do
    count=$((count * 4))
    result=$(redis_load "${@:4:3}" "$count" -r "$many" "${@:7}") || die "$2: $(tail -n 3 "$work/incr.log")"
    rate=${result%%.*}
  done
  count=$((rate * seconds + 1))
  requests_sent=$count sample "${@:1:3}" 1 redis_load "${@:4:3}" "$count" -r "$many" "${@:7}"
}
