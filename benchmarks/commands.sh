# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # benchmarks/run and servers.sh own these variables.
# The "commands" group of benchmarks/run: the CPU time of short commands, launcher included. The two versions take
# turns against the same node.

commands() {
  local round command end=$((SECONDS + 300))
  size=1
  start_cluster
  export TIDEMARK_ENDPOINTS
  TIDEMARK_ENDPOINTS=http://$(http_of 1)
  # In a checkout, the first command has the commands' AOT cache made in the background.
  "$root/tidemark" generate >/dev/null
  until [ -s "$dist/client.aot" ]; do
    [ $SECONDS -lt $end ] || die "the commands have no AOT cache; run ./tidemark aot-cache"
    sleep 0.2
  done
  for ((round = 1; round <= 5 * rounds; round++)); do
    for command in generate 'namespace list' 'cluster status'; do
      time_command "$root" "$command" "$command"
      [ -z "$other_version" ] || time_command "$other_version" "$command" "$command, before"
    done
  done
}

time_command() { # distribution, command, contestant
  local TIMEFORMAT='%3U %3S' words
  read -ra words <<<"$2"
  { time "$1/tidemark" "${words[@]}" >/dev/null 2>"$work/command.log"; } 2>"$work/time" \
    || die "$3 failed: $(cat "$work/command.log")"
  tr , . <"$work/time" | LC_ALL=C awk -v OFS='\t' -v name="$3" \
    '{ print "commands", name, ($1 + $2) * 1e3, 0, 0, 0, ($1 + $2) * 1e6 }' >>"$samples"
}
