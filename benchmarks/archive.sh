# shellcheck shell=bash
# The "archive" and "archive-restore" groups of benchmarks/run, with MinIO as the store.

archive_url=s3://archive/benchmark

start_store() {
  local address=127.0.0.1:$((port + 45))
  export AWS_ACCESS_KEY_ID=tidemark AWS_SECRET_ACCESS_KEY=tidemark-secret AWS_EC2_METADATA_DISABLED=true
  export AWS_ENDPOINT_URL_S3=http://$address
  rm -rf "$work/minio"
  "$root/packaging/minio" path >/dev/null
  start minio "$root/packaging/minio" serve "$work/minio" "$address" archive
  await minio responds "$address/minio/health/cluster"
}

change_archive() { # arguments of "tidemark archive"
  "$root/tidemark" archive "$@" --endpoints "http://$(http_of 1)" >"$work/archive.log" 2>&1 ||
    die "archive $1 failed: $(tail -n 5 "$work/archive.log")"
}

# Prints a percentile of durations in seconds, in milliseconds.
percentile_ms() { # percent, file
  sort -g "$2" | awk -v percent="$1" '{ at[NR] = $1 } END { if (NR) printf "%.1f\n", 1000 * at[int((NR * percent + 99) / 100)] }'
}

# ---- What archiving costs. One cluster changes its mode, so that all modes run equally warm code. ----

archive() {
  launch+=(--archive "$archive_url")
  rm -rf "$work"/n[1-9]
  start_store
  start_cluster
  put_invoices
  in_rounds archive_round
  fact archive async "lag at full load, p99, ms" "$(percentile_ms 99 "$work/lags")"
  fact archive store "a conditional put by curl, median, ms" "$(percentile_ms 50 "$work/puts")"
}

archive_round() {
  sample_mode disabled
  change_archive enable --mode async
  sample_mode async
  [ -z "$keep" ] || sample_lag
  change_archive set-mode sync
  sample_mode sync
  [ -z "$keep" ] || sample_puts
  change_archive disable
}

sample_mode() { # mode
  sample archive "$1, uuid7" n1,n2,n3 1 http "$connections" "$node" 1
  sample archive "$1, refs, 64 callers" n1,n2,n3 1 refs 64
  sample archive "$1, refs, 1 caller" n1,n2,n3 1 refs 1
}

# Has its own load, because reading the metrics slows the node down.
sample_lag() {
  start_refs 64
  curl -sf --rate 10/s "$(http_of "$leader")/metrics#[1-$((seconds * 10))]" |
    awk '$1 == "tidemark_archive_lag_seconds" { print $2 }' >>"$work/lags"
  stop_refs
}

sample_puts() {
  curl -sf --aws-sigv4 aws:amz:us-east-1:s3 -u "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" -X PUT \
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' -H 'If-None-Match: *' -d "$(printf %0500d 0)" -w '%{time_total}\n' \
    "$AWS_ENDPOINT_URL_S3/archive/puts/$(now_ms)-[1-100]" >>"$work/puts" || die "MinIO refused a put"
}

# ---- An exact restore of one node that loses its disk ----

archive_restore() {
  local count last
  limit_memory
  require_states "${documents[@]}"
  launch+=(--archive "$archive_url")
  for count in "${documents[@]}"; do
    start_store
    start_state "$count"
    observe archive-restore enable "$count" archive enable --mode sync --endpoints "http://$(http_of 1)"
    seconds=$load_seconds refs 64 >/dev/null
    last=$(number_of 1 last)
    fact archive-restore "$count" "documents added after the first base" $((last - count))
    fact archive-restore "$count" "peak resident memory of the node, MiB" "$(peak_resident_mib n1)"
    kill -KILL "${pid_of[n1]}"
    wait "${pid_of[n1]}" 2>/dev/null || true
    rm -rf "$work/n1"
    restore_exactly "$count"
    [ "$(number_of 1 last)" = "$last" ] || die "the last document has lost its number"
    require_documents "$count"
    stop n1 minio
  done
}

restore_exactly() { # documents
  local file=$work/archived.snapshot begun
  observe archive-restore replay "$1" archive restore "$archive_url" --to "$file" --never-forced
  observe archive-restore restore "$1" snapshot restore "$file" --data-dir "$work/n1" --name n1 --peers "$(cluster_peers)"
  rm "$file"
  begun=$SECONDS
  start_node 1
  await_number 1
  fact archive-restore "$1" "start to the first number, s" $((SECONDS - begun))
}
