# Controls the load, which runs without a break from the installation to the end.
# packaging/ContainerLoad.java describes it.
# shellcheck shell=bash source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/release.sh"

start_load() {
  coproc LOAD {
    TIDEMARK_API_KEY=$key exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m \
      "$checkout/packaging/ContainerLoad.java" service "$url"
  }
  tell_load progress
}

# Sends a command, and sets $result to the rest of the response.
tell_load() { # COMMAND...
  local status
  printf '%s\n' "$*" >&"${LOAD[1]}"
  read -r status result <&"${LOAD[0]}" || fail "the load has ended"
  [ "$status" = ok ] || fail "the load $status: $result"
}

# Runs a command that interrupts the service by its nature. Requests may fail until it has ended and all clients
# have recovered. IDs must still be unique, and refs must keep their numbers.
as_outage() { # COMMAND...
  tell_load excuse
  "$@"
  tell_load expect
}
