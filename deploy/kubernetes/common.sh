# What all parts of deploy/test-kubernetes share: paths, addresses and waiting.
# shellcheck shell=bash disable=SC2034 # The variables are for the files that source this one.

parts=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
checkout=${parts%/deploy/kubernetes}
cache=${TEST_KUBERNETES_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/tidemark/kubernetes}
# Everything that a running cluster writes. Keep the path short: it contains Unix sockets.
state=${TEST_KUBERNETES_STATE:-/var/tmp/tidemark-kubernetes}

nodes=(1 2 3)  # Node N is in zoneN and has the address 10.200.0.1N. Its pods are in 10.244.N.0/24.
hub=10.200.0.1 # The control plane, and the bridge between the nodes.
repository=tidemark.test/tidemark

# The packages of the distroless base image that a node needs. Debian's JDK links to zlib, while Temurin includes it.
base_packages=(libc6 libgcc-s1 libstdc++6 tzdata zlib1g)

fail() {
  echo "deploy/test-kubernetes: $*" >&2
  exit 1
}

await() { # WHAT SECONDS_MAX COMMAND...
  local what=$1 seconds=$2 end=$((SECONDS + $2)) output
  until output=$("${@:3}" 2>&1); do
    [ $SECONDS -lt $end ] || fail "waited $seconds s in vain for $what${output:+: $output}"
    sleep 0.5
  done
}

# Starts a program in the background, with a log of its own.
start() { # NAME COMMAND...
  "${@:2}" >"$state/log/$1" 2>&1 &
}

# The kubelet sees only the images in containerd's namespace k8s.io.
ctr_of() { # NODE ARGUMENT...
  ctr --address "$state/node$1/containerd.sock" --namespace k8s.io "${@:2}"
}
