# shellcheck shell=bash
# The "tenants" group of benchmarks/run: a cluster and an issuer with more and more tenants. Each has a sequence in
# use, an API key and a destination.

tenants() {
  local many from=1 memory_mib=2048 begun
  limit_memory
  local issuer=("${launch[@]:0:${#launch[@]}-1}" issuer)
  require_key
  fresh_cluster "$voters"
  : >"$work/keys"
  for many in "${tenant_counts[@]}"; do
    begun=$(now_ms)
    add_tenants "$from" "$many"
    fact tenants "$many" "tenants set up a second" $(((many - from + 1) * 1000 / ($(now_ms) - begun)))
    from=$((many + 1))
    use_all_keys member n1 1

    begun=$(now_ms)
    start i1 "${issuer[@]}" --name i1 --http "$(http_of $issuer_number)" --peers "$(cluster_peers)"
    await i1 responds "$(http_of $issuer_number)/health/issuing"
    fact tenants "$many" "issuer, start, ms" $(($(now_ms) - begun))
    use_all_keys issuer i1 $issuer_number

    begun=$(now_ms)
    curl -sf --fail-early -o /dev/null -d "$issuer_grant" "$(http_of 1)/v1/keys#[1-20]"
    fact tenants "$many" "a new key, until the issuer has it, ms" $((($(now_ms) - begun) / 20))
    fact tenants "$many" "listing the keys of a tenant, ms" "$(median_ms '/v1/keys?tenant=t1')"
    fact tenants "$many" "metrics, ms" "$(median_ms /metrics)"
    curl -sf "$(http_of 1)/v1/cluster/findings" >"$work/findings.log"
    grep -q 'within their limits' "$work/findings.log" || say "tenants: a limit is nearly reached"

    stop i1 n1
    begun=$(now_ms)
    start_node 1
    await_ready 1
    fact tenants "$many" "member, restart, ms" $(($(now_ms) - begun))
  done
}

issuer_grant='{"grants":[{"role":"issuer"}]}'

add_tenants() { # from, to
  local names="t[$1-$2]"
  in_parallel PUT "tenants/$names" '{}' >/dev/null
  in_parallel PUT "namespaces/orders?tenant=$names" '{"kind":"sequence"}' >/dev/null
  in_parallel PUT "destinations/shop?tenant=$names" '{"url":"https://shop.invalid/undo"}' >/dev/null
  in_parallel POST "keys?tenant=$names" "$issuer_grant" | grep -oE 'tmk_\w{67}' >>"$work/keys"
  [ "$(wc -l <"$work/keys")" = "$2" ] || die "not all tenants have a key"
}

in_parallel() { # method, path with a range, body
  curl -f --fail-early --no-progress-meter -Z --parallel-immediate --parallel-max 128 --retry 5 -X "$1" -d "$3" \
    "http://$(http_of 1)/v1/$2"
}

# A quiet sequence reserves through the log for each request, so uuid7 shows the cost of the keys alone.
use_all_keys() { # contestant, server, number of its port
  local begun before rate p99 failures requests
  begun=$(now_ms)
  failures=$(with_keys "$3" 3600 '{"namespace":"orders"}' once)
  fact tenants "$many" "$1, failed first requests" "$failures"
  fact tenants "$many" "$1, first requests a second" $((many * 1000 / ($(now_ms) - begun)))
  with_keys "$3" "$warm_up" '{"format":"uuid7"}' >/dev/null
  before=$(ticks "$2")
  read -r rate p99 failures requests < <(with_keys "$3" "$seconds" '{"format":"uuid7"}')
  fact tenants "$many" "$1, uuid7 requests a second" "$rate"
  fact tenants "$many" "$1, CPU per request, microseconds" $((($(ticks "$2") - before) * 10000 / requests))
  fact tenants "$many" "$1, p99, ms" "$p99"
  fact tenants "$many" "$1, failed requests" "$failures"
  fact tenants "$many" "$1, peak resident memory, MiB" "$(peak_resident_mib "$2")"
}

with_keys() { # number of the port, seconds, arguments of keys.lua...
  wrk -t1 -c256 -d"$2s" --timeout 1m -s "$here/wrk/keys.lua" "http://$(http_of "$1")/generate" -- "$work/keys" "${@:3}" |
    sed -n 's/^RESULT //p'
}
