# shellcheck shell=bash
# The groups of benchmarks/run that measure the requests of the web console: console and lists.

console() { # in turn with and without open consoles
  local rising='{"namespace":"rising"}'
  sample console "uuid7" n1,n2,n3 1 http 64 "$node" 1
  sample console "uuid7, console open" n1,n2,n3 1 watched http 64 "$node" 1
  sample console "monotonic" n1,n2,n3 1 http 64 "$node" 1 "$rising"
  sample console "monotonic, console open" n1,n2,n3 1 watched http 64 "$node" 1 "$rising"
}

# Sends each request of the overview, the page that polls most, once a second: at least twice as often as the page.
watched() { # command...
  local poller
  curl -sf --fail-early --rate 3/s -o /dev/null \
    "$(http_of "$leader")/v1/cluster{,/findings,/traffic}?round=[1-$seconds]" >/dev/null &
  poller=$!
  "$@"
  wait $poller
}

# The response times of the console's lists and searches, on a node with many namespaces and documents.
lists() {
  local count=${documents[0]} many=$((namespaces_max < 100000 ? namespaces_max : 100000)) name path
  require_states "$count"
  start_state "$count"
  [ "$(leader=1 put_namespaces 1 "$many" | sort -u)" = 201 ] || die "not all namespaces were created"
  number_of 1 wanted >/dev/null
  while IFS='|' read -r name path; do
    fact lists "$count documents, $many namespaces" "$name, ms" "$(median_ms "$path")"
  done <<END
namespaces, first page|/v1/namespaces?limit=50
namespaces, search without a match|/v1/namespaces?limit=50&search=none
documents, first page|/v1/namespaces/invoices/documents?limit=50
documents, filter without a match|/v1/namespaces/invoices/documents?limit=50&state=cancelled
gaps|/v1/namespaces/invoices/gaps
events, newest|/v1/events?order=newest&limit=50
events, filter without a match|/v1/events?order=newest&limit=50&object=none
search for a ref|/v1/search?q=wanted
search for a number|/v1/search?q=$((count / 2))
findings|/v1/cluster/findings
END
}

median_ms() { # path; of eleven requests
  local times
  times=$(curl -sf --fail-early -o /dev/null -w '%{time_total}\n' "$(http_of 1)$1#[1-11]") || return 0
  sort -n <<<"$times" | awk 'NR == 6 { printf "%d\n", $1 * 1000 + 0.5 }'
}
