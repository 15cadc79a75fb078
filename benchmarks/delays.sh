# shellcheck shell=bash
# What the groups "distance" and "production" share: delays between peers, and a cluster that requires a key.

compile() { # program in native/, libraries...
  gcc -O2 -Wall -Wextra -pthread -o "$work/$1" "$here/native/$1.c" "${@:2}" || die "$1 could not be compiled"
}

round_trip_micros= # If it is set, servers reach their peers through relays.

start_relay() { # port, target port
  start "relay$1" "$work/relay" "$work/relay.totals" "$round_trip_micros" "$1" "$2"
}

reset_delays() {
  local kind
  for kind in relay fsync; do head -c 16 /dev/zero 1<>"$work/$kind.totals"; done
}

# Prints nothing if nothing was delayed since the reset, which fails the group.
mean_delay_ms() { # "relay" or "fsync", factor
  od -An -td8 "$work/$1.totals" | awk -v factor="$2" '$1 { printf "%.2f\n", factor * $2 / $1 / 1e6 }'
}

tidemark_cli() { "$root/tidemark" "$@" 2>"$work/cli.log" || die "tidemark $1 failed: $(tail -n 3 "$work/cli.log")"; }

# From here on, nodes require a key, and curl and wrk send the root key.
require_key() {
  CURL_HOME=$(mktemp -d -p "$work")
  export CURL_HOME
  tidemark_cli access draw "$CURL_HOME/root.key" >/dev/null
  api_key=$(tidemark_cli access show-key "$CURL_HOME/root.key" | find_key)
  launch+=(--root-key-file "$CURL_HOME/root.key")
  printf 'header "Authorization: Bearer %s"\n' "$api_key" >"$CURL_HOME/.curlrc"
}

find_key() { grep -oE 'tmk_\w{67}' | sed -n 1p; }

require_same_leader() {
  [ "$(gauge_of "$leader" tidemark_raft_leader)" = 1 ] || die "the leader changed during the measurement"
}
