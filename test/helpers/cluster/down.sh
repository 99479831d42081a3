#!/usr/bin/env bash
# Kills the cluster like a power cut. up.sh starts it again.
#     down.sh --delete    also deletes its data and networks, and stops Docker if build.sh started it
source "$(dirname "$0")/common.sh"
for node in 1 2; do
  stop kubelet-$node KILL
  tasks=$(containers $node tasks ls 2>/dev/null | awk 'NR > 1 && $3 != "STOPPED" { print $2 }') || true
  # Containers do not end with containerd, and neither do their shims. A shim is the parent of its containers.
  shims=$(for pid in $tasks; do ps -o ppid= -p "$pid" || true; done)
  for pid in $shims; do
    # A container that has lost its shim has another parent.
    [ "$(ps -o comm= -p "$pid")" != containerd-shim ] || kill -KILL "$pid" 2>/dev/null || true
  done
  for pid in $tasks; do kill -KILL "$pid" 2>/dev/null || true; done
  stop containerd-$node KILL
  stop kube-proxy-$node KILL
done
for name in kube-scheduler kube-controller-manager kube-apiserver etcd; do stop $name KILL; done
[ "${1:-}" = --delete ] || exit 0

stop dockerd
grep -oE " ($state|$sockets)/\S+" /proc/mounts | sort -r | xargs --no-run-if-empty umount --lazy
for netns in $(ls /run/netns | grep ^cni-); do
  [ -n "$(ip netns pids "$netns")" ] || ip netns delete "$netns" # no process left
done
unblock_webhooks
ip netns delete node-2
ip link delete gatewright0
ip link delete cni0
for family in ip ip6; do nft delete table $family kube-proxy || true; done
for cidr in "$pods" "$nodes.0/24"; do
  for flag in -s -d; do iptables -D FORWARD $flag "$cidr" -j ACCEPT; done
done
rm -rf "$state" "$sockets" /tmp/gatewright-cluster "$run" "$pki" "$cache/nodes" "$KUBECONFIG"
