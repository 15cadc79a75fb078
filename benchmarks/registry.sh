# shellcheck shell=bash
# The "registry" group of benchmarks/run: new refs for UUIDs and for series, against those of a plain gapless
# sequence. All four namespaces are on one node, so they share its history and its compactions.

many_series='{"namespace":"customers","series":"c#######"}' # post.lua replaces the # signs.

registry() {
  local name
  fresh_cluster 1
  put_invoices
  put payments '{"kind":"uuid7"}'
  for name in branches customers; do
    await n1 put $name '{"kind":"sequence","mode":"gapless","template":"{series}-{seq:9}"}'
  done
  use_all_series
  in_rounds registry_round
  awk -F '\t' '$1 == "registry" && $6 { exit 1 }' "$samples" || die "requests failed, so the ratios mean nothing"
}

# Gives each series its first document, so that the rounds measure existing series.
use_all_series() {
  local seconds=5 used=0 more
  while [ $used -lt "$series" ]; do
    # An odd number of connections selects one thread, which takes the series in order.
    more=$(http 255 "$node" 1 "$many_series" '' refs "$series" $used | awk -v s=$seconds '{ printf "%d", $4 ? 0 : $1 * s }')
    [ "${more:-0}" -gt 0 ] || die "n1 takes no more series: $(tail -n 5 "$work/n1.log")"
    used=$((used + more))
    say "registry: $((used < series ? used : series)) of $series series"
  done
}

registry_round() {
  sample registry "plain sequence" n1 1 refs 64
  sample registry "uuid7" n1 1 http 64 "$node" 1 '{"namespace":"payments"}' '' refs
  sample registry "one series" n1 1 http 64 "$node" 1 '{"namespace":"branches","series":"c0000000"}' '' refs
  sample registry "a random one of many series" n1 1 http 64 "$node" 1 "$many_series" '' refs "$series"
}
