# Sourced by what runs etcd's own tests against Myriad's store. Leaves the shell in $work, a Go module with etcd's tests, where bin/ has the store as 'etcd' beside the real
# etcdctl and etcdutl; $certificates are the tests'. Needs Go.

ETCD=3.7.3
peers=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
repository=$(cd "$peers/../.." && pwd)
home=${MYRIAD_PEERS:-$HOME/.cache/myriad-peers}
work=$home/build/etcd-tests
mkdir -p "$work/bin"
"$peers/build.sh" etcdctl etcdutl > /dev/null

cd "$repository"
./myriad export assets "$work/assets"
read -r build < target/myriad/build
classpath=$build/services.jar
# shellcheck source=.mvn/find-jdk
. .mvn/find-jdk
find_jdk

cd "$work"
export GOTOOLCHAIN=local GOFLAGS="-buildvcs=false -mod=mod" CGO_ENABLED=0
[ -f go.mod ] || { printf 'module tests\n\ngo 1.26.0\n' > go.mod; go get "go.etcd.io/etcd/tests/v3@v$ETCD"; }
certificates=$(go list -m -f '{{.Dir}}' go.etcd.io/etcd/tests/v3)/fixtures
# The tests ask for the version dozens of times in each scenario.
"$work/assets/etcd" --version > version
cat > bin/etcd << LAUNCHER
#!/usr/bin/env bash
[ "\$*" != --version ] || exec cat "$work/version"
MYRIAD_SEPARATE=true exec "$work/assets/etcd" "\$@"
LAUNCHER
chmod +x bin/etcd
ln -sf "$home/bin/etcdctl" "$home/bin/etcdutl" bin/
