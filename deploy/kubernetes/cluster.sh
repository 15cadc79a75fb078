# Starts, enters and removes the Kubernetes cluster.
#
# Everything runs below one process, in network, mount and PID namespaces of its own, without a route to the outside.
# When that process exits, so do all others, and their mounts, links and nftables disappear.
# shellcheck shell=bash source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/common.sh"
source "$parts/cgroups.sh"

start_time() { cut -d' ' -f22 "/proc/$1/stat" 2>/dev/null; }

# Prints the id of the cluster's first process. Fails if that has exited, even if another process has its id now.
init_pid() {
  local pid started
  read -r pid started 2>/dev/null <"$state/init" && [ "$(start_time "$pid")" = "$started" ] && echo "$pid"
}

# Runs a command without the caller's environment, whose proxy settings, for example, would break it.
isolated() {
  env -i --chdir="$PWD" PATH="$PATH" HOME="$state/home" KUBECONFIG="$state/kubeconfig" LANG=C.UTF-8 \
    TEST_KUBERNETES_CACHE="$cache" TEST_KUBERNETES_STATE="$state" "$@"
}

# Runs a command where it can reach the API server, the pods and the Services. It ends with the cluster.
run() {
  local pid
  pid=$(init_pid) || fail "no cluster is running; start one with: deploy/test-kubernetes up"
  # With nsenter's --wd, the directory would belong to the mounts outside, and getwd() would fail.
  isolated nsenter --target "$pid" --net --mount --pid env --chdir="$PWD" "$@"
}

start_cluster() { # DNS_SECONDS
  local begun=$SECONDS n
  mkdir -p "$state"/{log,home}
  mkdir -m 700 "$state/pki"
  cluster_groups >"$state/groups"
  isolated setsid --fork unshare --net --mount --uts --ipc --pid --fork --kill-child \
    "$parts/control-plane" "$1" >"$state/log/control-plane" 2>&1 </dev/null
  await "the control plane" 120 test -e "$state/serves"
  for n in "${nodes[@]}"; do await "node$n" 90 run kubectl get node "node$n"; done
  run kubectl wait --for=condition=Ready node --all --timeout=90s >/dev/null
  volumes | run kubectl create -f - >/dev/null
  echo "MEASURED kubernetes_up_seconds=$((SECONDS - begun))"
}

# There is no provisioner, so each node has a stock of volumes. A volume whose claim was deleted is not used again.
volumes() {
  local n i
  cat <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  for n in "${nodes[@]}"; do
    for i in {1..16}; do
      mkdir -p "$state/node$n/volumes/$i"
      cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: node$n-$i}
spec:
  storageClassName: local
  capacity: {storage: 100Gi}
  accessModes: [ReadWriteOnce]
  local: {path: $state/node$n/volumes/$i}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node$n]}]}]}
END
    done
  done
}

remove_cluster() {
  local pid group
  # Only a directory that start_cluster has filled is deleted.
  [ -f "$state/groups" ] || return 0
  if pid=$(init_pid); then
    kill -KILL "$pid" # The kernel kills the rest of its PID namespace.
    await "process $pid to exit" 60 test ! -e "/proc/$pid/ns/pid"
  fi
  while read -r group; do
    [ ! -d "$group" ] || await "the removal of $group" 30 find "$group" -depth -type d -delete
  done <"$state/groups"
  rm -rf --one-file-system "$state"
}

# Copies what explains a failure: the state of all objects, the events, and the logs of pods and of Kubernetes.
save_evidence() { # DIRECTORY
  local file
  mkdir -p "$1/pods"
  if init_pid >/dev/null; then
    run kubectl --request-timeout 10s get all,pvc,endpointslices -A -o wide >"$1/objects" 2>&1 || :
    run kubectl --request-timeout 10s describe pods -A >"$1/descriptions" 2>&1 || :
    run kubectl --request-timeout 10s events -A >"$1/events" 2>&1 || :
  fi
  for file in "$state"/pod-logs/*/*/*.log; do
    [ ! -f "$file" ] || cp "$file" "$1/pods/$(tr / _ <<<"${file#"$state"/pod-logs/}")"
  done
  cp -r "$state/log" "$1/kubernetes"
  echo "deploy/test-kubernetes: the logs and events are in $1" >&2
}
