# shellcheck shell=bash
# The "paced" group of benchmarks/run: the latency of ten durable requests a second, beside etcd's. At that rate, code
# is compiled late, and every request finds sleeping threads and cold CPU caches.

paced() {
  local begun=$SECONDS
  fresh_cluster 3
  put_invoices
  start_etcd
  seconds=$((begun + 60 - SECONDS)) paced_refs 1 2 3 >/dev/null
  paced_rounds 'from 60 s after the start'
  say "paced: warming up"
  load_each_node
  paced_rounds 'after full load'
}

# Few connections, because the code of a log entry runs once however many requests share it.
load_each_node() {
  local i
  for i in 1 2 3; do
    node=http://$(http_of $i)/generate seconds=$warm_up refs 2 >/dev/null
  done
}

paced_rounds() { # phase
  local round keep=yes
  for ((round = 1; round <= rounds; round++)); do
    sample paced "Tidemark, all nodes, $1" n1,n2,n3 1 paced_refs 1 2 3
    sample paced "etcd, all nodes, $1" e1,e2,e3 1 paced_puts "http://127.0.0.1:"{$((port + 31)),$((port + 32)),$((port + 33))}/v3/kv/put
    sample paced "Tidemark, leader, $1" n1,n2,n3 1 paced_refs "$leader"
    sample paced "etcd, leader, $1" e1,e2,e3 1 paced_puts "$etcd"
  done
}

paced_refs() { # node numbers
  local i urls=()
  for i; do urls+=("http://$(http_of "$i")/generate"); done
  ten_a_second '{"namespace":"invoices","ref":"@"}' "${urls[@]}"
}

paced_puts() { ten_a_second '{"key":"bg==","value":"MQ=="}' "$@"; }

# Sends to the URLs in turn, over one connection each. The time runs from the request to the response's first byte.
ten_a_second() { # body, in which @ becomes a random UUID; URLs
  local body=$1 urls=("${@:2}") requests=() i uuid
  for ((i = 0; i < 10 * seconds; i++)); do
    read -r uuid </proc/sys/kernel/random/uuid
    requests+=(--next -s -m 10 -o /dev/null -w '%{time_starttransfer} %{http_code}\n' -d "${body/@/$uuid}" "${urls[i % ${#urls[@]}]}")
  done
  curl --rate 10/s "${requests[@]:1}" | LC_ALL=C sort -n |
    awk '{ micros[NR] = $1 * 1e6; errors += $2 != 200 }
         END { printf "10 %d %d %d\n", micros[int((NR + 1) / 2)], micros[int(NR * 0.99 + 0.5)], errors }'
}
