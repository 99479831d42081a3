# Variables and functions of all scripts in this folder.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/gatewright/real-cluster # binaries, certificates, logs
bin=$cache/bin run=$cache/run pki=$cache/pki
state=/var/lib/gatewright-cluster # data of etcd, the container runtimes and the kubelets
sockets=/run/gatewright-cluster
pods=10.244.0.0/16 services=10.96.0.0/16 nodes=172.30.0
export KUBECONFIG=$cache/kubeconfig PATH=$bin:$PATH
mkdir -p "$bin" "$run" "$pki" "$state" "$sockets"

# Prints PATH without $bin, which every calling script has prepended. Docker's containerd can't use our newer shim.
system_path() { tr : '\n' <<<"$PATH" | grep -vxF "$bin" | paste -sd :; }

# A PID file outlives a reboot, after which another process can have that PID. Only ours writes to the log.
is_running() { [ -s "$run/$1.pid" ] && [ "/proc/$(cat "$run/$1.pid")/fd/1" -ef "$run/$1.log" ]; }

start() { # <name> <command...>
  local name=$1 && shift
  is_running "$name" && return
  setsid nohup "$@" >>"$run/$name.log" 2>&1 </dev/null &
  echo $! >"$run/$name.pid"
}

stop() { # <name> [signal]
  is_running "$1" || return 0
  local pid && pid=$(cat "$run/$1.pid")
  kill "-${2:-TERM}" "$pid"
  for _ in $(seq 100); do kill -0 "$pid" 2>/dev/null && sleep 0.1; done
  kill -KILL "$pid" 2>/dev/null || true
  rm "$run/$1.pid"
}

wait_for() { # <command...>
  local end=$((SECONDS + 300))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || { echo "timeout: $*. See the logs in $run" >&2; return 1; }
    sleep 0.5
  done
}

containers() { # <number of the node> <arguments of ctr...>
  local node=$1 && shift
  ctr --address "$sockets/node-$node.sock" --namespace k8s.io "$@"
}

load_images() { # <images of Docker...>
  docker save --output "$cache/images.tar" "$@"
  for node in 1 2; do containers $node images import "$cache/images.tar" >/dev/null; done
}

# Drops the packets from this machine to port 8443 of any Pod behind a Service. Kubelets probe a Pod's own address.
block_webhooks() {
  nft -f - <<N
table ip gatewright-firewall {
  chain output {
    type filter hook output priority filter
    ct original ip daddr $services tcp dport 8443 drop
  }
}
N
}

unblock_webhooks() { nft delete table ip gatewright-firewall 2>/dev/null || true; }
