# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # It shares variables with benchmarks/run, which sources it.
# The "timestamps" group of benchmarks/run: the kind timestamp beside a busy monotonic counter and etcd's revisions.

timestamps() {
  fresh_cluster 3
  put events '{"kind":"timestamp"}'
  start_etcd
  in_rounds timestamps_round
}

timestamps_round() {
  local c events='{"namespace":"events"' rising='{"namespace":"rising"' many='"count":10000}'
  for c in 64 1; do
    [ -n "$keep" ] || [ $c = 64 ] || continue # One warm-up serves both.
    sample timestamps "Tidemark timestamp, $c callers" n1,n2,n3 1 http $c "$node" 1 "$events}"
    # A counter only becomes busy after three seconds.
    keep='' seconds=4 sample timestamps "Tidemark monotonic, $c callers" n1,n2,n3 1 http $c "$node" 1 "$rising}"
    sample timestamps "Tidemark monotonic, $c callers" n1,n2,n3 1 http $c "$node" 1 "$rising}"
    [ $c = 1 ] || sample timestamps "Tidemark monotonic, 10,000 at once" n1,n2,n3 10000 http 4 "$node" 1 "$rising,$many" text/plain
    sample timestamps "etcd put, $c callers" e1,e2,e3 1 http $c "$etcd" 1 '{"key":"bg==","value":"MQ=="}'
  done
  sample timestamps "Tidemark timestamp, 10,000 at once" n1,n2,n3 10000 http 4 "$node" 1 "$events,$many" text/plain
}
