#!/usr/bin/env bash
# A real Kubernetes cluster of one real node on this machine: what start.sh starts, and kubelet, containerd, kube-proxy and CoreDNS beside it. For what only a kubelet
# shows: charts, probes, security contexts, volumes, rolling updates.
#
#   host.sh build              builds what build.sh does not: containerd, kube-proxy, CoreDNS, metrics-server, a CSI driver and the programs of test-images, once
#   host.sh start              takes about a minute, and prints the kubeconfig
#   host.sh load IMAGE...      brings images of Docker's daemon to the node
#   host.sh volumes            makes fresh volumes in place of those that were released
#   host.sh containerd         starts only the container runtime, for a node that joins another cluster, with images for kubeadm's addons
#   host.sh network            gives pods on such a node addresses of PODS
#   host.sh flannel            makes the images of Flannel's manifest, which gives them addresses too
#   host.sh csi                makes the image for a CSI driver and the programs beside it, whose roles are there too
#   host.sh metrics-server     makes the image of metrics-server's manifest
#   host.sh operator           makes the image of the Prometheus operator's manifest, with the program of build.sh
#   host.sh control-plane      makes the images for `kubeadm init`
#   host.sh busybox            makes the image busybox:1.35 of this machine's BusyBox, for the pods of `kubelet`
#   host.sh test-images        makes the images of upstream's conformance tests, and serves the node's images to pods that always pull
#   host.sh stop               ends everything, and takes away networks, mounts and rules; data stay
#   host.sh clean              stop, and removes the data
#
# Runs as root. Needs Go 1.26, which fetches a newer one for metrics-server, Debian's packages containernetworking-plugins iptables nftables gcc libc6-dev libseccomp-dev pkg-config, and of build.sh's peers
# etcd kube-apiserver kube-controller-manager kube-scheduler kubelet kubectl. test-images needs etcd and e2e.test, and the packages
# bind9-dnsutils busybox-static curl iproute2 netcat-openbsd nginx-light socat.
#
# HOST_HOME (~/.cache/myriad-host) has programs and data. PORT (26443) is the API server's; the seven ports after it are taken as well.
# Pods have addresses of PODS (10.77.0.0/16), services of 10.0.0.0/16. Neither reaches other machines, or is reached from there.
# The StorageClass `local` is the default and has 24 volumes of 20 GiB.
set -euo pipefail

CONTAINERD=2.4.3
RUNC=1.3.4   # Debian's gives containers no users of their own
KUBERNETES=1.37.2
COREDNS=1.15.0
FLANNEL=0.28.11
# The last version of CNI's plugins that has the one of Flannel, and a version of CNI whose protocol Flannel's manifest asks for.
FLANNEL_PLUGIN=0.9.1
CNI=1.3.0
METRICS_SERVER=0.9.1
# The programs beside CSI drivers, in the versions that upstream's tests ask for. The last one has no usable release as a module.
CSI_ATTACHER=4.12.0
CSI_RESIZER=2.2.0
CSI_REGISTRAR=1.3.1-0.20261123145223-94d9281501c9

here=$(cd "$(dirname "$0")" && pwd)
home=${HOST_HOME:-$HOME/.cache/myriad-host}
bin=$home/bin
dir=$home/data
peers=${MYRIAD_PEERS:-$HOME/.cache/myriad-peers}
port=${PORT:-26443}
run=/run/myriad-host
pods=${PODS:-10.77.0.0/16}
gateway=${pods%.*}.1
export PATH=$bin:$peers/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH

# --- programs ---

module() { # module NAME: enters a Go module of its own
  mkdir -p "$home/build/$1" "$bin"
  cd "$home/build/$1"
  [ -f go.mod ] || printf 'module host\n\ngo 1.26.0\n' > go.mod
}

program() { # program NAME PACKAGE [LINKER_FLAGS]
  [ -x "$bin/$1" ] && return
  echo "building $1"
  go build -ldflags "-s -w ${3-}" -o "$bin/$1" "$2"
}

sources() { go list -mod=mod -f '{{.Dir}}' -m "$1"; } # sources MODULE: of the version that the current module uses

build() {
  export GOTOOLCHAIN=local GOFLAGS="-buildvcs=false -mod=mod" CGO_ENABLED=0
  local name
  module containerd
  grep -q containerd/v2 go.mod || go get "github.com/containerd/containerd/v2@v$CONTAINERD"
  for name in containerd containerd-shim-runc-v2 ctr; do
    program "$name" "github.com/containerd/containerd/v2/cmd/$name" "-X github.com/containerd/containerd/v2/version.Version=v$CONTAINERD"
  done

  module runc
  grep -q opencontainers go.mod || go get "github.com/opencontainers/runc@v$RUNC"
  CGO_ENABLED=1 GOFLAGS="$GOFLAGS -tags=seccomp" program runc github.com/opencontainers/runc

  # The versions that build.sh has resolved.
  module kubernetes
  cp "$peers/build/kubernetes/go.mod" "$peers/build/kubernetes/go.sum" .
  program kube-proxy k8s.io/kubernetes/cmd/kube-proxy "-X k8s.io/component-base/version.gitVersion=v$KUBERNETES"
  program agnhost k8s.io/kubernetes/test/images/agnhost
  program nnp k8s.io/kubernetes/test/images/nonewprivs
  program sample-apiserver k8s.io/sample-apiserver

  local csi=github.com/kubernetes-csi
  module csi
  grep -q $csi go.mod || {
    cp "$peers/build/kubernetes/go.mod" "$peers/build/kubernetes/go.sum" .
    go get "$csi/external-attacher/v4@v$CSI_ATTACHER" "$csi/external-resizer/v2@v$CSI_RESIZER" "$csi/node-driver-registrar@v$CSI_REGISTRAR"
  }
  program csi-attacher $csi/external-attacher/v4/cmd/csi-attacher
  program csi-resizer $csi/external-resizer/v2/cmd/csi-resizer
  program csi-node-driver-registrar $csi/node-driver-registrar/cmd/csi-node-driver-registrar
  program csi-driver "$here/csi-driver.go"
  mkdir -p "$home/manifests"
  for name in attacher resizer; do
    echo ---
    cat "$(sources k8s.io/kubernetes)/test/e2e/testing-manifests/storage-csi/external-$name/rbac.yaml"
  done > "$home/manifests/csi.yaml"

  local flannel=github.com/flannel-io/flannel containers=github.com/containernetworking
  # Flannel without the backends that need C or the library of a cloud.
  module flannel
  go mod edit -require "$flannel@v$FLANNEL"
  go mod download $flannel
  sed '/backend\/\(tencentvpc\|udp\)"/d' "$(sources $flannel)/main.go" > main.go
  program flanneld . "-X $flannel/pkg/version.Version=v$FLANNEL"
  program install-conf $flannel/cmd/install_conf
  cat "$(sources $flannel)/Documentation/kube-flannel.yml" > "$home/manifests/flannel.yaml"
  module flannel-plugin
  grep -q $containers go.mod || go get "$containers/plugins@v$FLANNEL_PLUGIN" "$containers/cni@v$CNI"
  program flannel $containers/plugins/plugins/meta/flannel

  # CoreDNS with the plugins of the Corefile below and of kubeadm's, and no others.
  module coredns
  {
    printf 'package main\n\nimport (\n\t"github.com/coredns/coredns/coremain"\n'
    printf '\t_ "github.com/coredns/coredns/plugin/%s"\n' bind cache errors forward health kubernetes loadbalance loop metrics ready reload
    printf ')\n\nfunc main() { coremain.Run() }\n'
  } > main.go
  grep -q coredns/coredns go.mod || go get "github.com/coredns/coredns@v$COREDNS"
  program coredns .

  local metrics=sigs.k8s.io/metrics-server
  # It needs a newer Go than everything else.
  export GOTOOLCHAIN=go1.27.3
  module metrics-server
  grep -q $metrics go.mod || go get "$metrics@v$METRICS_SERVER"
  program metrics-server $metrics/cmd/metrics-server "-X $metrics/pkg/version.gitVersion=v$METRICS_SERVER"
  kubectl kustomize "$(sources $metrics)/manifests/overlays/release" > "$home/manifests/metrics-server.yaml"
}

# --- processes ---

launch() { # launch NAME COMMAND...
  local name=$1
  shift
  (cd "$dir" && exec nohup "$@" > "$name.log" 2>&1) &
  echo $! > "$dir/$name.pid"
}

end() { # end NAME...
  local name pid
  for name; do
    [ -f "$dir/$name.pid" ] || continue
    pid=$(cat "$dir/$name.pid")
    kill "$pid" 2> /dev/null || true
    for _ in $(seq 100); do
      kill -0 "$pid" 2> /dev/null || break
      sleep 0.1
    done
    kill -9 "$pid" 2> /dev/null || true
    rm -f "$dir/$name.pid"
  done
}

await() { # await SECONDS WHAT COMMAND...
  local seconds=$1 what=$2
  shift 2
  for _ in $(seq "$seconds"); do
    "$@" > /dev/null 2>&1 && return
    sleep 1
  done
  echo "host.sh: $what is not ready after $seconds s; see $dir/*.log" >&2
  exit 1
}

# --- the node's parts ---

runtime() { ctr --address "$run/containerd.sock" --namespace k8s.io "$@"; }

# The device that leads out of this machine, if there is one.
outside() { ip route show default | sed -n 's/.* dev \([^ ]*\).*/\1/p' | head -n 1; }

network() {
  ip link show myriad0 > /dev/null 2>&1 || ip link add myriad0 type bridge
  ip address replace "$gateway/${pods#*/}" dev myriad0
  ip link set myriad0 up
  sysctl -qw net.ipv4.ip_forward=1
  # Pods reach the API server at the bridge, so it listens everywhere; nobody from outside gets there.
  local device
  device=$(outside)
  [ -z "$device" ] || iptables -C INPUT -i "$device" -p tcp --dport "$port" -j DROP 2> /dev/null ||
    iptables -I INPUT -i "$device" -p tcp --dport "$port" -j DROP
  mkdir -p "$dir/cni"
  cat > "$dir/cni/10-bridge.conflist" <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [
  {"type": "bridge", "bridge": "myriad0", "isGateway": true, "ipMasq": false, "hairpinMode": true,
   "ipam": {"type": "host-local", "dataDir": "$run/cni", "ranges": [[{"subnet": "$pods"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
END
}

control_plane() {
  PORT=$port MYRIAD_PEERS=$peers KCM_FLAGS=--leader-elect=false SCHEDULER_FLAGS=--leader-elect=false \
    APISERVER_FLAGS="--bind-address 0.0.0.0 --advertise-address $gateway --endpoint-reconciler-type lease --kubelet-client-certificate admin.crt --kubelet-client-key admin.key --kubelet-preferred-address-types InternalIP" \
    bash "$here/start.sh" "$dir" kube-controller-manager kube-scheduler > /dev/null
}

image() { # image ROOT NAME=CONFIG...: makes images of a directory, and brings them to the node
  local root=$1 work layer image number=0 manifest=""
  shift
  work=$(mktemp -d)
  tar -C "$root" -cf "$work/layer.tar" .
  layer=$(sha256sum "$work/layer.tar" | cut -d ' ' -f 1)
  for image; do
    number=$((number + 1))
    echo '{"architecture": "amd64", "os": "linux", "config": '"${image#*=}"', "rootfs": {"type": "layers", "diff_ids": ["sha256:'"$layer"'"]}}' > "$work/$number.json"
    manifest+=${manifest:+, }'{"Config": "'$number'.json", "RepoTags": ["'"${image%%=*}"'"], "Layers": ["layer.tar"]}'
  done
  echo "[$manifest]" > "$work/manifest.json"
  tar -C "$work" -c . | runtime images import - > /dev/null
  rm -r "$work"
}

with_libraries() { # with_libraries ROOT FILE...: copies programs and what they load
  local root=$1
  shift
  { printf '%s\n' "$@"; ldd "$@" | grep -o '/[^ :]*'; } | sort -u | xargs cp --parents --dereference --target-directory "$root"
}

with_iptables() { # with_iptables ROOT
  local iptables name
  iptables=$(readlink -f "$(command -v iptables)")
  mkdir -p "$1/usr/sbin"
  with_libraries "$1" "$iptables" /usr/lib/*/xtables/*.so
  for name in {iptables,ip6tables}{,-save,-restore}; do ln -s "$iptables" "$1/usr/sbin/$name"; done
}

# What keeps a pod's namespaces: a program that waits, in an image that has nothing else.
pause_image() {
  [ -z "$(runtime images ls -q name==localhost/pause:1)" ] || return 0
  local root
  root=$(mktemp -d)
  pause "$root/pause"
  image "$root" 'localhost/pause:1={"Entrypoint": ["/pause"]}'
  rm -r "$root"
}

pause() { # pause FILE
  gcc -static -Os -o "$1" -x c - <<'END'
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

static void end(int signal) { (void)signal; _exit(0); }
static void reap(int signal) { (void)signal; while (waitpid(-1, 0, WNOHANG) > 0) {} }

int main(void) {
  signal(SIGINT, end);
  signal(SIGTERM, end);
  signal(SIGCHLD, reap);
  for (;;) pause();
}
END
}

# What the pods of `kubeadm init phase addon` run, under the names that they ask for.
addon_images() {
  local root
  root=$(mktemp -d)
  cp "$bin/coredns" "$root"
  image "$root" "$(kubeadm config images list --kubernetes-version "v$KUBERNETES" | grep /coredns:)"'={"Entrypoint": ["/coredns"]}'
  rm "$root/coredns"
  mkdir -p "$root/usr/local/bin"
  cp "$bin/kube-proxy" "$root/usr/local/bin"
  with_iptables "$root"
  image "$root" "registry.k8s.io/kube-proxy:v$KUBERNETES"'={"Entrypoint": ["/usr/local/bin/kube-proxy"]}'
  rm -r "$root"
}

flannel_images() {
  local root name images=()
  root=$(mktemp -d)
  mkdir -p "$root/opt/bin"
  cp "$bin/flannel" "$root"
  cp "$bin/flanneld" "$bin/install-conf" "$root/opt/bin"
  with_libraries "$root" "$(command -v cp)"
  with_iptables "$root"
  for name in $(sed -n 's/^ *image: //p' "$home/manifests/flannel.yaml" | sort -u); do images+=("$name={}"); done
  image "$root" "${images[@]}"
  rm -r "$root"
}

metrics_server_image() {
  local root
  root=$(mktemp -d)
  cp "$bin/metrics-server" "$root"
  image "$root" "$(sed -n 's/^ *image: //p' "$home/manifests/metrics-server.yaml")"'={"Entrypoint": ["/metrics-server"]}'
  rm -r "$root"
}

operator_image() {
  local root
  root=$(mktemp -d)
  mkdir "$root/bin"
  cp "$peers/bin/prometheus-operator" "$root/bin/operator"
  image "$root" "$(sed -n 's/^        image: //p' "$peers/bin/prometheus-operator.yaml")"'={"Entrypoint": ["/bin/operator"]}'
  rm -r "$root"
}

# What the static pods of `kubeadm init` run.
control_plane_images() {
  local root name images=()
  root=$(mktemp -d)
  mkdir -p "$root/usr/local/bin"
  cp "$peers"/bin/{etcd,kube-apiserver,kube-controller-manager,kube-scheduler} "$root/usr/local/bin"
  for name in $(kubeadm config images list --kubernetes-version "v$KUBERNETES" | grep -E '/(etcd|kube-.*r):'); do images+=("$name={}"); done
  image "$root" "${images[@]}"
  rm -r "$root"
}

csi_image() {
  local root
  root=$(mktemp -d)
  cp "$bin"/csi-* "$root"
  image "$root" 'localhost/csi:1={}'
  rm -r "$root"
}

busybox_image() {
  local root name
  root=$(mktemp -d)
  chmod 755 "$root"
  mkdir "$root"/{bin,etc,root}
  mkdir -m 1777 "$root/tmp"
  cp "$(command -v busybox)" "$root/bin"
  for name in $(busybox --list); do [ "$name" = busybox ] || ln -s busybox "$root/bin/$name"; done
  printf '%s:x:%s::/:/bin/sh\n' root 0:0 nobody 65534:65534 > "$root/etc/passwd"
  image "$root" 'docker.io/library/busybox:1.35={"Cmd": ["sh"], "Env": ["PATH=/bin"]}'
  rm -r "$root"
}

# The tests expect the messages of BusyBox's shell, and variables with names such as data-1, which BusyBox 1.35 drops. This shell is
# BusyBox's unless there is such a variable, and then bash.
busybox_shell() { # busybox_shell FILE
  gcc -static -Os -o "$1" -x c - <<'END'
#include <string.h>
#include <unistd.h>

extern char **environ;

int main(int argc, char **argv) {
  (void)argc;
  const char *shell = "/bin/busybox";
  for (char **variable = environ; *variable; variable++) {
    size_t valid = strspn(*variable, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_0123456789");
    if ((*variable)[valid] != '=' || strspn(*variable, "0123456789") > 0) shell = "/usr/bin/bash";
  }
  execv(shell, argv);
  return 127;
}
END
}

# Lets containerd pull from a registry on the loopback, in place of any other one.
registry() {
  local address=127.0.0.1:$((port + 7))
  end registry
  launch registry python3 "$here/registry.py" "${address#*:}" "$run/containerd.sock" "$dir/containerd"
  await 30 "the registry" curl --silent --noproxy '*' "http://$address/"
  mkdir -p "$dir/registries/_default"
  printf 'server = "http://%s"\n' "$address" > "$dir/registries/_default/hosts.toml"
}

# What upstream's conformance tests run, under the names that they ask for. Most images have the same layer, and differ in what they start.
test_images() {
  local root sources name names images=()
  names=$(e2e.test --list-images)
  sources=$(cd "$home/build/kubernetes" && sources k8s.io/kubernetes)/test/images

  # A test mounts this image as a volume, and reads two files.
  root=$(mktemp -d)
  chmod 755 "$root"
  mkdir "$root/etc"
  cp "$sources/kitten/html/data.json" "$root"
  echo 'NAME="Stand-in for Alpine Linux"' > "$root/etc/os-release"
  image "$root" "$(grep /kitten: <<< "$names")={}"
  rm -r "$root"

  root=$(mktemp -d)
  mkdir -p "$root"/{bin,etc/nginx,root,uploads,usr/local/bin,usr/share/nginx/html,var/lib/nginx,var/log/nginx}
  mkdir -m 1777 "$root/tmp"
  cp "$(command -v busybox)" "$root/bin"
  for name in $(busybox --list); do [ "$name" = busybox ] || [ "$name" = sh ] || ln -s busybox "$root/bin/$name"; done
  for name in bash curl dig getent ip nc nginx socat ss; do with_libraries "$root" "$(readlink -f "$(command -v "$name")")"; done
  ln -s nc.openbsd "$root/usr/bin/nc"
  printf '%s:x:%s::/:/bin/sh\n' root 0:0 www-data 33:33 user-defined-in-image 1000:1000 nobody 65534:65534 > "$root/etc/passwd"
  printf '%s\n' root:x:0: www-data:x:33: user-defined-in-image:x:1000: group-defined-in-image:x:50000:user-defined-in-image nogroup:x:65534: > "$root/etc/group"
  busybox_shell "$root/bin/sh"
  for name in $(grep /busybox: <<< "$names"); do images+=("$name"'={"Cmd": ["sh"]}'); done
  image "$root" "${images[@]}"

  # BusyBox's shell would run its own nc and ip, whatever PATH says.
  images=()
  ln -sf /usr/bin/bash "$root/bin/sh"
  cp "$bin/agnhost" "$bin/sample-apiserver" "$root"
  ln -s agnhost "$root/agnhost-2"
  cp "$bin/nnp" "$peers/bin/etcd" "$root/usr/local/bin"
  chmod u+s "$root/usr/local/bin/nnp"
  pause "$root/pause"
  cp "$sources"/agnhost/porter/localhost.* "$sources"/nautilus/html/* "$root"
  cat > "$root/hostpathplugin" <<'END'
#!/bin/sh
# The real plugin, of which tests use only that it passes on connections: hostpathplugin --v=5 --endpoint=SOCKET --proxy-endpoint=tcp://:PORT
exec socat "UNIX-LISTEN:${2#*=},fork,unlink-early" "TCP-LISTEN:${3##*:},reuseport"
END
  chmod +x "$root/hostpathplugin"
  echo 'events {} http { server { listen 80; root /usr/share/nginx/html; } }' > "$root/etc/nginx/nginx.conf"
  echo 'Welcome to nginx!' > "$root/usr/share/nginx/html/index.html"
  for name in $names; do
    case $name in
      gcr.io/*) ;; # is there to be refused
      */agnhost:*) images+=("$name"'={"Entrypoint": ["/agnhost"], "Cmd": ["pause"]}') ;;
      */nautilus:*) images+=("$name"'={"Entrypoint": ["/agnhost"], "Cmd": ["test-webserver"]}') ;;
      */nginx:*) images+=("$name"'={"Cmd": ["nginx", "-g", "daemon off;"]}') ;;
      */nonewprivs:*) images+=("$name"'={"Cmd": ["nnp"]}') ;;
      */nonroot:*) images+=("$name"'={"Cmd": ["sh"], "User": "1234"}') ;;
      */pause:*) images+=("$name"'={"Entrypoint": ["/pause"]}') ;;
      */sample-apiserver:*) images+=("$name"'={"Entrypoint": ["/sample-apiserver"]}') ;;
      */etcd:* | */glibc-dns-testing:* | */hostpathplugin:*) images+=("$name"'={"Cmd": ["sh"]}') ;;
    esac
  done
  image "$root" "${images[@]}"
  rm -r "$root"
  registry
}

containers() {
  cat > "$dir/containerd.toml" <<END
version = 3
root = "$dir/containerd"
state = "$run/containerd"
[grpc]
  address = "$run/containerd.sock"
[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = "localhost/pause:1"
[plugins.'io.containerd.cri.v1.images'.registry]
  config_path = "$dir/registries"
[plugins.'io.containerd.cri.v1.runtime']
  # In some virtual machines root may not lower a process's oom_score_adj.
  restrict_oom_score_adj = true
[plugins.'io.containerd.cri.v1.runtime'.cni]
  bin_dirs = ["/usr/lib/cni", "/opt/cni/bin"]
  conf_dir = "$dir/cni"
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
  runtime_type = "io.containerd.runc.v2"
  [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
    SystemdCgroup = false
END
  launch containerd containerd --config "$dir/containerd.toml"
  await 30 containerd runtime version
  pause_image
}

services() {
  cat > "$dir/Corefile" <<END
.:53 {
  bind $gateway
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $dir/kubeconfig
    pods insecure
  }
  cache 30 {
    disable success cluster.local
    disable denial cluster.local
  }
  loadbalance
}
END
  launch coredns coredns -conf "$dir/Corefile"
  launch kube-proxy kube-proxy --kubeconfig "$dir/kubeconfig" --proxy-mode nftables --cluster-cidr "$pods" --hostname-override host --conntrack-max-per-core 0 \
    --healthz-bind-address "127.0.0.1:$((port + 3))" --metrics-bind-address "127.0.0.1:$((port + 4))"
}

node() {
  if [ ! -f "$dir/node.crt" ]; then
    openssl req -newkey rsa:2048 -nodes -subj /O=system:nodes/CN=system:node:host -keyout "$dir/node.key" -out "$dir/node.csr" 2> /dev/null
    openssl x509 -req -in "$dir/node.csr" -CA "$dir/ca.crt" -CAkey "$dir/ca.key" -CAcreateserial -days 3650 -extfile <(echo extendedKeyUsage=clientAuth) \
      -out "$dir/node.crt" 2> /dev/null
    sed "s#$dir/admin#$dir/node#g" "$dir/kubeconfig" > "$dir/node.kubeconfig"
  fi
  : > "$dir/resolv.conf"
  cat > "$dir/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$run/containerd.sock
cgroupDriver: cgroupfs
# Version 1 of control groups will do.
failCgroupV1: false
failSwapOn: false
port: $((port + 5))
healthzPort: $((port + 6))
authentication: {anonymous: {enabled: false}, webhook: {enabled: true}, x509: {clientCAFile: $dir/ca.crt}}
authorization: {mode: Webhook}
clusterDNS: [$gateway]
clusterDomain: cluster.local
resolvConf: $dir/resolv.conf
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi, nodefs.available: 1%, imagefs.available: 1%}
END
  launch kubelet kubelet --config "$dir/kubelet.yaml" --kubeconfig "$dir/node.kubeconfig" --root-dir "$dir/kubelet" --cert-dir "$dir/kubelet/pki" \
    --hostname-override host --node-ip "$gateway"
}

# A volume that was released is not bound again, so it is replaced.
volumes() {
  local i phases phase wanted=""
  phases=$(kubectl get persistentvolumes --output 'jsonpath={range .items[*]}{.metadata.name}={.status.phase} {end}')
  for i in $(seq 24); do
    phase=$(tr ' ' '\n' <<< "$phases" | sed -n "s/^local-$i=//p")
    case $phase in
      Bound | Available | Pending) continue ;;
      ?*) kubectl delete persistentvolume "local-$i" > /dev/null ;;
    esac
    rm -rf "$dir/volumes/$i"
    mkdir -p "$dir/volumes/$i"
    wanted+="---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local-$i}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: {path: $dir/volumes/$i}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [host]}]}]}}
"
  done
  [ -z "$wanted" ] || kubectl create --filename - <<< "$wanted" > /dev/null
}

start() {
  local name
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler kubelet kubectl containerd containerd-shim-runc-v2 ctr kube-proxy coredns runc nft iptables gcc; do
    command -v "$name" > /dev/null || { echo "host.sh: $name is not there; the head of this file says where it comes from" >&2; exit 1; }
  done
  mkdir -p "$dir" "$run"
  network
  control_plane
  containers
  services
  node
  kubectl apply --filename - > /dev/null <<'END'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
  volumes
  await 90 "the node" kubectl wait --for=condition=Ready node/host --timeout=1s
  echo "ready: export KUBECONFIG=$dir/kubeconfig"
}

stop() {
  local id pid mount device namespace
  end kubelet
  if [ -S "$run/containerd.sock" ]; then
    for id in $(runtime tasks ls -q 2> /dev/null || true); do runtime tasks rm --force "$id" > /dev/null 2>&1 || true; done
    for id in $(runtime containers ls -q 2> /dev/null || true); do runtime containers rm "$id" > /dev/null 2>&1 || true; done
  fi
  # Shims outlive containerd; those of this node have its socket in their arguments. Nodes that real-nodes/join made have the same, in process namespaces of their own.
  for pid in $(pgrep --ns $$ --nslist pid -f "^[^ ]*containerd-shim-runc-v2 .*$run/containerd.sock" || true); do kill -9 "$pid" 2> /dev/null || true; done
  end registry containerd kube-proxy coredns kube-scheduler kube-controller-manager kube-apiserver etcd
  awk -v data="$dir/" -v run="$run/" 'index($2, data) == 1 || index($2, run) == 1 { print $2 }' /proc/mounts | sort -r | while read -r mount; do
    umount -l "$mount" || true
  done
  for namespace in $(ip netns list 2> /dev/null | sed -n 's/^\(cni-[^ ]*\).*/\1/p'); do ip netns delete "$namespace" || true; done
  ip link delete myriad0 2> /dev/null || true
  nft delete table ip kube-proxy 2> /dev/null || true
  nft delete table ip6 kube-proxy 2> /dev/null || true
  device=$(outside)
  [ -z "$device" ] || iptables -D INPUT -i "$device" -p tcp --dport "$port" -j DROP 2> /dev/null || true
  find /sys/fs/cgroup -depth -type d -path '*/kubepods*' -exec rmdir {} \; 2> /dev/null || true
  rm -rf "$run"
}

command=${1-}
[ $# -eq 0 ] || shift
export KUBECONFIG=$dir/kubeconfig
case $command in
  build) build ;;
  start) start ;;
  containerd)
    mkdir -p "$dir/cni" "$run"
    containers
    addon_images
    ;;
  network) network ;;
  flannel) flannel_images ;;
  csi) csi_image ;;
  metrics-server) metrics_server_image ;;
  operator) operator_image ;;
  control-plane) control_plane_images ;;
  busybox) busybox_image ;;
  test-images) test_images ;;
  # All at once: they have layers in common.
  load) docker save "$@" | runtime images import --platform linux/amd64 - ;;
  volumes) volumes ;;
  stop) stop ;;
  clean)
    stop
    rm -rf "$dir"
    ;;
  *)
    sed -n '2,/^set /s/^# \{0,1\}//p' "$0"
    exit 2
    ;;
esac
