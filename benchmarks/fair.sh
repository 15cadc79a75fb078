# shellcheck shell=bash
# The "fair" group of benchmarks/run: a quiet tenant's invoices beside a busy tenant, which uses the leader.
# A row has the quiet tenant's latency, and the documents per second and the errors of both.
# Nodes 1 to 3 are this version. With --before, nodes 4 to 6 are a cluster of the other one, and the two take turns.

fair() {
  local -A key_of=()
  local launch=() firsts=(1)
  [ "$(ulimit -n)" -ge 4096 ] || ulimit -n 4096
  rm -rf "$work"/n[1-9]
  require_key
  fair_cluster 1 "$root"
  if [ -n "$other_version" ]; then
    fair_cluster 4 "$other_version"
    firsts+=(4)
    compiled_as_they_run+=' n4'
  fi
  in_rounds fair_round
}

fair_cluster() { # first node, distribution
  local i tenant peers= at
  at=$(http_of "$1")
  for ((i = $1; i < $1 + 3; i++)); do peers+=",n$i=127.0.0.1:$((port + 50 + i))"; done
  for ((i = $1; i < $1 + 3; i++)); do
    start "n$i" "$2/tidemark" server "${launch[@]}" --name "n$i" --data-dir "$work/n$i" \
      --http "$(http_of $i)" --raft "127.0.0.1:$((port + 50 + i))" --peers "${peers#,}"
  done
  for ((i = $1; i < $1 + 3; i++)); do await "n$i" responds "$(http_of $i)/health/readiness"; done
  for tenant in quiet busy; do
    curl -sSf --retry 3 -o /dev/null -X PUT "$at/v1/tenants/$tenant" -d '{}'
    fair_namespace "$1" $tenant invoices
    key_of[$1$tenant]=$(TIDEMARK_API_KEY=$api_key tidemark_cli key create --role admin --tenant $tenant \
      --endpoints "http://$at" | find_key)
  done
}

fair_namespace() { # node, tenant, name
  curl -sSf --retry 3 -o /dev/null -X PUT "$(http_of "$1")/v1/namespaces/$3?tenant=$2" -d '{"kind":"sequence","mode":"gapless"}'
}

fair_round() {
  local load place first version
  for load in nobody '16 imports' '2,000 callers'; do
    for place in leader follower; do
      [ -n "$keep" ] || [ $place = follower ] || continue # One warm-up serves both.
      version=
      for first in "${firsts[@]}"; do
        sample fair "$place, beside $load$version" "n$first,n$((first + 1)),n$((first + 2))" 1 \
          fair_row "$first" $place "$load"
        version=', before'
      done
    done
  done
}

fair_row() { # first node, the quiet tenant's node, load
  local busy quiet documents=1 pause_ms=50 name api_key=${key_of[$1busy]}
  busy=$(curl -sf "$(http_of "$1")/v1/cluster" | sed -n 's/.*"leader":"n\([0-9]\)".*/\1/p')
  [ -n "$busy" ] || return 1
  quiet=$busy
  [ "$2" = leader ] || quiet=$(($1 + (busy - $1 + 1) % 3))
  [ -n "$keep" ] || pause_ms=0
  case $3 in
    nobody) echo 0 0 0 0 0 & ;;
    *imports)
      documents=500 name=import-$(now_ms)
      fair_namespace "$busy" busy "$name" || return 1
      # One thread keeps the numbers consecutive.
      wrk -t1 -c16 -d"${seconds}s" --timeout 1m -H "Authorization: Bearer $api_key" -s "$here/wrk/post.lua" \
        "http://$(http_of "$busy")/v1/namespaces/$name/documents/import" -- $documents '' '' imports |
        sed -n 's/^RESULT //p' &
      ;;
    *callers) node=http://$(http_of "$busy")/generate refs 2000 & ;;
  esac >"$work/busy"
  PAUSE_MS=$pause_ms api_key=${key_of[$1quiet]} node=http://$(http_of "$quiet")/generate refs 1 >"$work/quiet"
  wait $!
  # Waits for the busy tenant's backlog, which would count against the next row.
  fair_namespace "$busy" busy "after-$(now_ms)" || return 1
  paste "$work/quiet" "$work/busy" | awk -v documents=$documents 'NF < 10 { exit 1 } { print $1 + $6 * documents, $2, $3, $4 + $9 }'
}
