# The cluster's control groups (cgroup v1).
#
# In each hierarchy, the cluster gets a group below the caller's, so that the caller's limits apply to all pods. A
# node sees its own group as the root. Thus no kubelet writes to the machine's root groups, and the kubelets don't
# remove each other's pods from /kubepods.
# shellcheck shell=bash

# Prints the directory of the cluster's group in each hierarchy.
cluster_groups() {
  local name path
  while IFS=: read -r _ name path; do
    [ -z "$name" ] || echo "/sys/fs/cgroup/${name#name=}${path%/}/tidemark-kubernetes-$$"
  done </proc/self/cgroup
}

make_group() { # DIRECTORY
  mkdir "$1"
  # A new cpuset has no processors and no memory, and refuses processes with ENOSPC.
  if [ -f "$1/cpuset.cpus" ]; then
    cat "$1/../cpuset.cpus" >"$1/cpuset.cpus"
    cat "$1/../cpuset.mems" >"$1/cpuset.mems"
  fi
}

# Replaces /sys with one that shows only the groups of this cgroup namespace.
mount_own_groups() {
  local name
  # Covering the old mounts is not enough: runc and the kubelet use the first ones in mountinfo, visible or not.
  umount --recursive --lazy /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs tmpfs /sys/fs/cgroup
  while IFS=: read -r _ name _; do
    [ -n "$name" ] || continue
    mkdir "/sys/fs/cgroup/${name#name=}"
    mount -t cgroup -o "${name/#name=/none,name=}" cgroup "/sys/fs/cgroup/${name#name=}"
  done </proc/self/cgroup
}
