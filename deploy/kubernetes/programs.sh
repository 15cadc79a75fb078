# Checks what the machine must provide, and fetches the other programs into the cache. Installs nothing.
# shellcheck shell=bash source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/common.sh"

PATH=$cache/conda/bin:$cache/deb/usr/bin:$cache/deb/usr/sbin:$PATH:/usr/sbin:/sbin

check_machine() {
  local entry missing=()
  [ "$(id -u)" = 0 ] || fail "needs root, to create namespaces and control groups"
  [ -d /sys/fs/cgroup/memory ] \
    || fail "needs cgroup v1, but /sys/fs/cgroup/memory is missing; boot with systemd.unified_cgroup_hierarchy=0"
  command -v dpkg >/dev/null || fail "needs Debian, whose packages provide containerd and the image's C library"
  for entry in ip:iproute2 nft:nftables sysctl:procps openssl:openssl curl:curl jq:jq unshare:util-linux; do
    command -v "${entry%:*}" >/dev/null || missing+=("${entry#*:}")
  done
  [ ${#missing[@]} = 0 ] || fail "needs more programs; run: apt-get install ${missing[*]}"
  unshare --net --mount --cgroup --pid --fork true \
    || fail "can't create namespaces; in a container, run it with all privileges"
}

fetch_kubernetes() {
  local name missing=()
  for name in kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl helm etcd coredns; do
    command -v $name >/dev/null || missing+=("$name")
  done
  [ ${#missing[@]} != 0 ] || return 0
  command -v micromamba >/dev/null \
    || fail "needs micromamba on the PATH, to fetch Kubernetes from conda-forge, or else these programs: ${missing[*]}"
  echo "fetching Kubernetes into $cache"
  # Stay at 1.34 as long as the nodes use cgroup v1 and containerd 1.6.
  micromamba create -q -y -p "$cache/conda" -c conda-forge \
    kubernetes-server=1.34 kubernetes-node=1.34 kubernetes-client=1.34 kubernetes-helm etcd coredns >/dev/null
}

# The packages are unpacked, not installed, so that no service starts.
fetch_containerd() {
  [ ! -d "$cache/deb" ] || return 0
  local work package
  echo "fetching containerd into $cache"
  work=$(mktemp -d -p "$cache")
  (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download containerd runc containernetworking-plugins busybox-static) \
    || { rm -rf "$work"; fail "can't download Debian's containerd; run apt-get update, and try again"; }
  for package in "$work"/*.deb; do dpkg -x "$package" "$work/unpacked"; done
  mv "$work/unpacked" "$cache/deb"
  rm -rf "$work"
}

provide_programs() {
  check_machine
  mkdir -p "$cache"
  fetch_kubernetes
  fetch_containerd
}
