# shellcheck shell=bash
# The servers that benchmarks/run measures. Starts each one and waits until it responds.

start() { # name, command...
  local name=$1
  shift
  # Benchmarks form one cluster after another in the same directories.
  XDG_STATE_HOME=$(mktemp -d -p "$work") "$@" >"$work/$name.log" 2>&1 &
  pid_of[$name]=$!
}

await() { # name, command...
  local name=$1 end=$((SECONDS + start_seconds_max))
  shift
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || die "$name did not start: $(tail -n 5 "$work/$name.log")"
    sleep 0.2
  done
}

responds() { curl -sf -m 2 -o /dev/null "$@"; }

server_of() { # name, class, port, arguments...: one of our own
  start "$1" "$java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -XX:+UseSerialGC -cp "$jar" "io.tidemark.benchmarks.$2" "${@:3}"
  await "$1" responds -X POST "127.0.0.1:$3/generate"
}

start_bare() { server_of bare BareServer "$port"; bare=http://127.0.0.1:$port/generate; }
start_flushing() { server_of flushing BareServer $((port + 2)) flush-each; flushing=http://127.0.0.1:$((port + 2))/generate; }
start_plain() { server_of plain PlainServer $((port + 1)); plain=http://127.0.0.1:$((port + 1))/generate; }

http_of() { printf '127.0.0.1:%d' $((port + 10 + $1)); }

redis_port_of() { printf '%d' $((port + 22 + $1)); }

size=3                              # of the cluster
launch=("$root/tidemark" server)    # what starts one of its nodes
on_disk=()                          # what runs a server with a simulated disk
certs=                              # the directory of certificates, if servers use TLS
api_key=                            # if nodes require one

cluster_peers() { # as --peers takes them
  local i peers=
  for ((i = 1; i <= size; i++)); do peers+=",n$i=127.0.0.1:$((port + 50 + i))"; done
  printf '%s\n' "${peers#,}"
}

start_node() { # number
  local redis=() tls=() raft=$((port + 50 + $1))
  if wants incr || wants counters || wants quiet || wants series; then redis=(--redis "127.0.0.1:$(redis_port_of "$1")"); fi
  if [ -n "$round_trip_micros" ]; then
    start_relay $raft $((port + 43 + $1))
    raft=$((port + 43 + $1))
  fi
  [ -z "$certs" ] || tls=(--peer-tls-mode required --peer-tls-authority "$certs/n$1/authority.crt"
    --peer-tls-certificate "$certs/n$1/node.crt" --peer-tls-key "$certs/n$1/node.key")
  start "n$1" "${on_disk[@]}" "${launch[@]}" "${tls[@]}" --name "n$1" --data-dir "$work/n$1" \
    --http "$(http_of "$1")" "${redis[@]}" --raft "127.0.0.1:$raft" --peers "$(cluster_peers)"
}

start_cluster() { # `leader` is the number of the leader node
  local i
  for ((i = 1; i <= size; i++)); do start_node "$i"; done
  for ((i = 1; i <= size; i++)); do await "n$i" responds "$(http_of "$i")/health/readiness"; done
  put numbers '{"kind":"sequence"}'
  put rising '{"kind":"sequence","mode":"monotonic"}'
  leader=$(curl -sf "$(http_of 1)/v1/cluster" | sed -n 's/.*"leader":"n\([0-9]\)".*/\1/p')
  node=http://$(http_of "$leader")/generate
}

put() { curl -sf -o /dev/null -X PUT "$(http_of 1)/v1/namespaces/$1" -d "$2"; }

start_redis() { # name, port, settings...
  local name=$1 at=$2
  shift 2
  mkdir -p "$work/$name"
  start "$name" redis-server --bind 127.0.0.1 --port "$at" --save '' --dir "$work/$name" "$@"
  await "$name" redis-cli -p "$at" ping
}

start_durable_redis() { start_redis redis-aof $((port + 22)) --appendonly yes --appendfsync always; }

start_replicated_redis() {
  local i
  start_redis redis $((port + 21)) --appendonly no --repl-diskless-sync-delay 0
  for i in 1 2; do
    start_redis "replica$i" $((port + 28 + i)) --replicaof 127.0.0.1 $((port + 21))
    await "replica$i" replicates $((port + 28 + i))
  done
}

replicates() { [[ $(redis-cli -p "$1" info replication) == *master_link_status:up* ]]; } # port

start_etcd() { # three members; `etcd` is the leader's write address
  local i members= id peer host=http${certs:+s}://127.0.0.1
  for i in 1 2 3; do members+=",e$i=$host:$((port + 33 + i))"; done
  for i in 1 2 3; do
    peer=$((port + 33 + i))
    if [ -n "$round_trip_micros" ]; then
      start_relay $peer $((port + 36 + i))
      peer=$((port + 36 + i))
    fi
    start "e$i" "${on_disk[@]}" etcd --name "e$i" --data-dir "$work/e$i" --initial-cluster "${members#,}" \
      --listen-client-urls "$host:$((port + 30 + i))" \
      --advertise-client-urls "$host:$((port + 30 + i))" \
      --listen-peer-urls "$host:$peer" \
      --initial-advertise-peer-urls "$host:$((port + 33 + i))"
  done
  for i in 1 2 3; do await "e$i" responds "$host:$((port + 30 + i))/health"; done
  for i in 1 2 3; do
    id=$(curl -sf "$host:$((port + 30 + i))/v3/maintenance/status" -d '{}')
    if [ "$(field member_id "$id")" = "$(field leader "$id")" ]; then
      etcd=$host:$((port + 30 + i))/v3/kv/put
    fi
  done
}

field() { printf '%s\n' "$2" | sed -n "s/.*\"$1\":\"\{0,1\}\([0-9.]*\).*/\1/p"; }

as_postgres=() # what runs a program as PostgreSQL's user

sql() { "$(postgres_bin)/psql" -qAtX -v ON_ERROR_STOP=1 -h 127.0.0.1 -p $((port + 40)) -U postgres "$@"; }

start_postgres() {
  local bin directory=$work/postgres
  bin=$(postgres_bin)
  rm -rf "$directory"
  mkdir "$directory"
  if [ "$(id -u)" = 0 ]; then # It refuses to run as root.
    chown postgres "$directory"
    chmod 711 "$work"
    as_postgres=(setpriv --reuid=postgres --regid=postgres --clear-groups)
  fi
  "${as_postgres[@]}" "$bin/initdb" -D "$directory/data" -A trust -U postgres >"$work/initdb.log" 2>&1 || die "initdb failed: $(tail -n 5 "$work/initdb.log")"
  if [ -n "$certs" ]; then
    install -m 600 -o "$(stat -c %u "$directory")" "$certs"/server.{crt,key} "$directory/data"
    echo 'ssl = on' >>"$directory/data/postgresql.conf"
  fi
  start postgres "${on_disk[@]}" "${as_postgres[@]}" "$bin/postgres" -D "$directory/data" -h 127.0.0.1 -p $((port + 40)) -k "$directory"
  await postgres "$bin/pg_isready" -h 127.0.0.1 -p $((port + 40))
}
