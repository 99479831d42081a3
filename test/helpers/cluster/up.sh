#!/usr/bin/env bash
# Starts a Kubernetes cluster with two nodes on this machine, or everything in it that has stopped.
if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null || ! command -v go >/dev/null; then
  echo "This machine cannot start a cluster, because this needs Debian, root and Go. Set KUBECONFIG to a test cluster, such as one of kind." >&2
  exit 1
fi
source "$(dirname "$0")/common.sh"
"$here/build.sh"

# ---- certificates and kubeconfigs
cd "$pki" && chmod 700 .
certificate() { # <name> <subject> [subjectAltName]
  [ -s "$1.crt" ] && return
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1.key" -subj "$2" 2>/dev/null |
    openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -days 365 -out "$1.crt" \
      -extfile <(echo "extendedKeyUsage=serverAuth,clientAuth"; [ -z "${3:-}" ] || echo "subjectAltName=$3") 2>/dev/null
}
kubeconfig() { # <certificate> <file>
  [ -s "$2" ] && return
  kubectl config --kubeconfig "$2" set-cluster gatewright --server "https://$nodes.1:6443" --certificate-authority ca.crt --embed-certs
  kubectl config --kubeconfig "$2" set-credentials user --client-certificate "$1.crt" --client-key "$1.key" --embed-certs
  kubectl config --kubeconfig "$2" set-context gatewright --cluster gatewright --user user
  kubectl config --kubeconfig "$2" use-context gatewright
} >/dev/null
[ -s ca.crt ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 3650 -subj /CN=gatewright-cluster \
  -addext keyUsage=critical,keyCertSign,cRLSign -keyout ca.key -out ca.crt 2>/dev/null
[ -s sa.key ] || { openssl genrsa -out sa.key 2048 && openssl rsa -in sa.key -pubout -out sa.pub; } 2>/dev/null
certificate apiserver /CN=kube-apiserver "IP:$nodes.1,IP:${services%.*}.1,DNS:kubernetes.default.svc"
certificate admin /O=system:masters/CN=admin && kubeconfig admin "$KUBECONFIG"
for name in kube-controller-manager kube-scheduler kube-proxy; do
  certificate $name "/CN=system:$name" && kubeconfig $name $name.kubeconfig
done

# ---- control plane
ip link show gatewright0 >/dev/null 2>&1 || ip link add gatewright0 type bridge
ip addr replace "$nodes.1/24" dev gatewright0 && ip link set gatewright0 up
# While kube-proxy or a node is down, packets for Pods and Services would take the default route and leave this machine.
for cidr in "$pods" "$services"; do ip route replace "$cidr" dev gatewright0; done
for cidr in "$pods" "$nodes.0/24"; do # Docker drops forwarded packets of other networks.
  for flag in -s -d; do
    iptables -C FORWARD $flag "$cidr" -j ACCEPT 2>/dev/null || iptables -I FORWARD $flag "$cidr" -j ACCEPT
  done
done
# These sockets are in $pki, which only root can read. On a port, every user of this machine could change the cluster.
start etcd etcd --data-dir "$state/etcd" --listen-client-urls unix://etcd.sock --listen-peer-urls unix://peer.sock \
  --advertise-client-urls http://unused:1
start kube-apiserver kube-apiserver --etcd-servers="unix://$pki/etcd.sock" --bind-address="$nodes.1" --advertise-address="$nodes.1" \
  --service-cluster-ip-range="$services" --authorization-mode=Node,RBAC --allow-privileged \
  --enable-admission-plugins=NodeRestriction,OwnerReferencesPermissionEnforcement \
  --client-ca-file=ca.crt --tls-cert-file=apiserver.crt --tls-private-key-file=apiserver.key \
  --kubelet-client-certificate=admin.crt --kubelet-client-key=admin.key --kubelet-certificate-authority=ca.crt \
  --kubelet-preferred-address-types=InternalIP --service-account-issuer=https://kubernetes.default.svc.cluster.local \
  --service-account-key-file=sa.pub --service-account-signing-key-file=sa.key ${APISERVER_FLAGS:-}
wait_for kubectl get --raw /readyz
for name in kube-controller-manager kube-scheduler; do
  flags="--kubeconfig=$name.kubeconfig --authentication-kubeconfig=$name.kubeconfig --authorization-kubeconfig=$name.kubeconfig --bind-address=127.0.0.1 --leader-elect=false"
  [ $name = kube-scheduler ] || flags+=" --use-service-account-credentials --service-account-private-key-file=sa.key --root-ca-file=ca.crt"
  start $name $name $flags
done

# ---- nodes: node 1 has the network of this machine, and node 2 its own
# Tests can start a registry without TLS at this address.
mkdir -p "$cache/nodes/registries/$nodes.1:5000"
printf 'server = "%s"\n[host."%s"]\n' "http://$nodes.1:5000"{,} >"$cache/nodes/registries/$nodes.1:5000/hosts.toml"
for node in 1 2; do
  name=node-$node ip=$nodes.$node folder=$cache/nodes/$node
  # `ip netns exec` would hide the cgroups.
  enter=$([ $node = 1 ] || echo nsenter --net=/run/netns/node-2)
  certificate $name "/O=system:nodes/CN=system:node:$name" "IP:$ip" && kubeconfig $name $name.kubeconfig
  mkdir -p "$folder" "$state/$name"
  if [ $node = 2 ] && [ ! -e /run/netns/node-2 ]; then
    ip netns add node-2
    ip link add gatewright2 type veth peer name eth0 netns node-2
    ip link set gatewright2 master gatewright0 up
    $enter ip link set lo up
    $enter ip addr add "$ip/24" dev eth0
    $enter ip link set eth0 up
    $enter ip route add default via "$nodes.1"
  fi
  $enter sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
  $enter ip route replace "10.244.$((3 - node)).0/24" via "$nodes.$((3 - node))"
  for cgroup in $(awk '$3 ~ /^cgroup2?$/ { print $2 }' /proc/mounts); do
    mkdir -p "$cgroup/$name"
    # No process can join a cgroup with an empty cpuset.
    [ ! -e "$cgroup/cpuset.mems" ] || for file in cpuset.cpus cpuset.mems; do cat "$cgroup/$file" >"$cgroup/$name/$file"; done
  done

  cat >"$folder/pods.conflist" <<C
{ "cniVersion": "1.0.0", "name": "pods", "plugins": [
  { "type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true, "mtu": 1400,
    "ipam": { "type": "host-local", "dataDir": "$state/$name/cni",
      "ranges": [[{ "subnet": "10.244.$node.0/24" }]], "routes": [{ "dst": "0.0.0.0/0" }] } }] }
C
  cat >"$folder/containerd.toml" <<C
version = 3
root = '$state/$name/containerd'
state = '$sockets/$name'
[grpc]
  address = '$sockets/$name.sock'
[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = 'registry.k8s.io/pause:3.10'
[plugins.'io.containerd.cri.v1.images'.registry]
  config_path = '$cache/nodes/registries'
[plugins.'io.containerd.cri.v1.runtime']
  restrict_oom_score_adj = true # root can lack CAP_SYS_RESOURCE
[plugins.'io.containerd.cri.v1.runtime'.cni]
  bin_dirs = ['/usr/lib/cni']
  conf_dir = '$folder'
C
  cat >"$folder/kubelet.yaml" <<C
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: $ip
healthzPort: 0
authentication: { x509: { clientCAFile: $pki/ca.crt } }
tlsCertFile: $pki/$name.crt
tlsPrivateKeyFile: $pki/$name.key
clusterDomain: cluster.local
clusterDNS: [${services%.*}.10]
resolvConf: ""
containerRuntimeEndpoint: unix://$sockets/$name.sock
failCgroupV1: false
failSwapOn: false
cgroupDriver: cgroupfs
cgroupRoot: /$name
oomScoreAdj: 0
podLogsDir: $state/$name/logs
evictionHard: { memory.available: 200Mi, nodefs.available: 2%, imagefs.available: 2% }
imageGCHighThresholdPercent: 97
imageGCLowThresholdPercent: 95
# The signature test pulls busybox under another name. After that, the kubelet would no longer trust the preloaded image.
imagePullCredentialsVerificationPolicy: NeverVerify
C
  # Write this file only once, because kube-proxy exits when it changes.
  [ -e "$folder/kube-proxy.yaml" ] || cat >"$folder/kube-proxy.yaml" <<C
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
clusterCIDR: $pods
bindAddress: $ip
healthzBindAddress: $ip:10256
metricsBindAddress: $ip:10249
hostnameOverride: $name
clientConnection: { kubeconfig: $pki/kube-proxy.kubeconfig }
conntrack: { maxPerCore: 0 }
oomScoreAdj: 0
C
  start containerd-$node $enter containerd --config "$folder/containerd.toml"
  wait_for containers $node version
done
containers 2 images ls -q | grep -q busybox ||
  load_images registry.k8s.io/{pause:3.10,coredns/coredns:v1.15.0} busybox:1.37 gcr.io/etcd-development/etcd:v3.7.5
for node in 1 2; do
  enter=$([ $node = 1 ] || echo nsenter --net=/run/netns/node-2)
  start kubelet-$node $enter kubelet --config="$cache/nodes/$node/kubelet.yaml" --kubeconfig=node-$node.kubeconfig \
    --root-dir="$state/node-$node/kubelet" --hostname-override=node-$node --node-ip="$nodes.$node"
  # Start the kubelets one at a time. Both replace the same device plugin socket, and one exits if they race.
  wait_for sh -c "$enter ss -xlp | grep 'device-plugins/kubelet.sock.*pid=$(cat "$run/kubelet-$node.pid"),'"
  start kube-proxy-$node $enter kube-proxy --config="$cache/nodes/$node/kube-proxy.yaml"
done
wait_for kubectl get node node-1 node-2

# ---- DNS, and volumes for a default StorageClass
for volume in 0 1 2; do mkdir -p -m 777 /tmp/gatewright-cluster/$volume; done
kubectl apply --server-side --force-conflicts -f "$here/addons.yaml" >/dev/null
kubectl wait --for=condition=Ready node --all --timeout=5m >/dev/null
kubectl --namespace kube-system rollout status deployment/coredns --timeout=5m >/dev/null
