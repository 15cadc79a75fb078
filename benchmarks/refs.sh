# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154 # It shares variables with benchmarks/run, which sources it.
# The "refs" group of benchmarks/run: what new refs cost a cluster in its first minutes, while Java is compiling.

young_cluster() {
  local round
  for ((round = 1; round <= rounds; round++)); do
    say "refs: round $round of $rounds"
    [ -z "$other_version" ] || first_minutes "$other_version" ', before'
    first_minutes "$root" ''
  done
}

first_minutes() { # distribution, end of the contestants' names
  local launch=("$1/tidemark" server) keep=yes
  fresh_cluster 3
  put_invoices
  seconds=60 sample refs "ten a second, first minute$2" n1,n2,n3 1 paced_refs "$leader"
  seconds=60 refs 1 >/dev/null
  seconds=60 sample refs "one caller, second minute$2" n1,n2,n3 1 refs 1
  seconds=$warm_up refs 64 >/dev/null
  sample refs "64 callers$2" n1,n2,n3 1 refs 64
}
