# --- The control plane of a test ---
#
# Tests start etcd and kube-apiserver for a moment, again and again. An etcd whose data need not last takes the API server that comes for it into its own
# process: that starts sooner, and takes less memory, than two. Its process follows a file that says what is to run.
# MYRIAD_CONTROLLERS and MYRIAD_NODES add controllers and simulated nodes.

rooms=${TMPDIR:-/tmp}/myriad-tests-$(id -u)

# owns_rooms: whether the directory is there, and nobody else's.
owns_rooms() {
  mkdir -m 700 "$rooms" 2> /dev/null
  [ -d "$rooms" ] && [ ! -L "$rooms" ] && [ -O "$rooms" ]
}

# runs ROOM [guest]: whether the process that follows its file is alive, or the one that stands for its API server.
runs() {
  { read -r process < "$1/${2:-pid}"; } 2> /dev/null && kill -0 "$process" 2> /dev/null
}

# open_room NAME TEXT: makes it at once, so that nobody sees it without its files, and clears away those of processes that have ended.
open_room() {
  for old in "$rooms"/*; do
    runs "$old" || rm -rf "$old"
  done
  room=$rooms/$1
  mkdir "$rooms/.$$" && echo $$ > "$rooms/.$$/pid" && pwd -P > "$rooms/.$$/directory" &&
    printf 'generation 1\n%s\n' "$2" > "$rooms/.$$/arguments" && mv "$rooms/.$$" "$room"
}

# section NAME FLAG...: a service and its flags, one a line; a word that is no flag is the value of the one before.
section() {
  printf '[%s]' "$1"
  shift
  for word; do
    case $word in
      --*) printf '\n%s' "$word" ;;
      *) printf '=%s' "$word" ;;
    esac
  done
  echo
}

# value NAME FLAG...: sets $value to that of the last --NAME=VALUE or --NAME VALUE; true for a switch, empty without the flag.
value() {
  wanted=--$1 value='' before=''
  shift
  for word; do
    case $word in
      "$wanted") value=true ;;
      "$wanted"=*) value=${word#*=} ;;
      --*) ;;
      *) [ "$before" != "$wanted" ] || value=$word ;;
    esac
    before=$word
  done
}

# one_address URLS: sets $address to the host and port of a single plain URL; fails for anything else.
one_address() {
  address=${1#http://}
  [ "$address" != "$1" ] && case $address in '' | *[/,]*) false ;; esac
}

# is_temporary FLAG...: whether the store is that of a test. envtest says so with --unsafe-no-fsync. Other tools give it a directory for temporary files, and
# nothing but its addresses.
is_temporary() {
  value unsafe-no-fsync "$@"
  [ "$value" != true ] || return 0
  [ -z "${MYRIAD_JVM_FLAGS+set}" ] || return 1
  for word; do
    case ${word%%=*} in
      --name | --data-dir | --wal-dir | --listen-*-urls | --*advertise-*-urls | --initial-cluster | --log-level) ;;
      -*) return 1 ;;
    esac
    case $word in *,*) return 1 ;; esac
  done
  value data-dir "$@"
  case $value in /*) ;; *) value=$PWD/$value ;; esac
  temporary=${TMPDIR:-/tmp}
  case $value in "${temporary%/}"/* | /tmp/*) ;; *) false ;; esac
}

# host_store FLAG...: runs the store so that an API server can join it, or returns when that is not wanted.
host_store() {
  value listen-client-urls "$@"
  [ "${MYRIAD_SEPARATE-}" != true ] && one_address "$value" && is_temporary "$@" || return
  owns_rooms && open_room "$address" "$(section store "$@")" || return
  run io.myriad.allinone.AllInOneApplication "--arguments=$room/arguments"
}

# services FLAG...: the API server, and what is to run beside it. They know each other by a token of their own.
services() {
  if [ -z "${MYRIAD_CONTROLLERS-}${MYRIAD_NODES-}" ]; then
    section apiserver --management-port=0 "$@"
    return
  fi
  token=$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')
  {
    [ -z "$tokens" ] || cat "$tokens"
    echo "$token,myriad:controllers,myriad-controllers,system:masters"
  } > "$room/tokens"
  cat > "$room/kubeconfig" << END
{"apiVersion": "v1", "kind": "Config", "current-context": "test", "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
 "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:$port", "insecure-skip-tls-verify": true}}], "users": [{"name": "test", "user": {"token": "$token"}}]}
END
  # The test's own flags come last, and win.
  case ,${MYRIAD_CONTROLLERS-} in
    *,-simulated-volume-provisioner*) provisions=no ;;
    *'*'* | *,simulated-volume-provisioner*) provisions=yes ;;
    *) provisions=no ;;
  esac
  if [ "$provisions" = yes ] || [ "${MYRIAD_NODES:-0}" != 0 ]; then
    kubelet_port=$(myriad prepare-test "$room") || return
    [ "$provisions" = no ] || cat "$room/storage.jsonl" >> "$room/objects.jsonl"
    set -- "--bootstrap-objects=$room/objects.jsonl" "$@"
  fi
  pki=$room/pki
  [ "${MYRIAD_NODES:-0}" = 0 ] || set -- "--kubelet-certificate-authority=$pki/ca.crt" "--kubelet-client-certificate=$pki/apiserver-kubelet-client.crt" \
    "--kubelet-client-key=$pki/apiserver-kubelet-client.key" "$@"
  section apiserver --management-port=0 "$@" | sed '/^--token-auth-file=/d'
  echo "--token-auth-file=$room/tokens"
  value emulated-version "$@"
  version=$value
  value feature-gates "$@"
  set -- "--kubeconfig=$room/kubeconfig" --management-port=0 ${version:+"--emulated-version=$version"} ${value:+"--feature-gates=$value"}
  [ -z "${MYRIAD_CONTROLLERS-}" ] || section controller "$@" --secure-port=0 --leader-elect=false "--controllers=$MYRIAD_CONTROLLERS"
  if [ "${MYRIAD_NODES:-0}" != 0 ]; then
    section scheduler "$@" --secure-port=0 --leader-elect=false
    section hollow-nodes "$@" "--nodes=$MYRIAD_NODES" --node-name-prefix=node- --bind-address=127.0.0.1 "--secure-port=$kubelet_port" \
      "--tls-cert-file=$pki/component.crt" "--tls-private-key-file=$pki/component.key" "--client-ca-file=$pki/ca.crt"
  fi
}

# change FLAG...: has the store's process run the API server with these flags, or without any no API server.
change() {
  read -r word generation < "$room/arguments"
  generation=$((generation + 1))
  {
    echo "generation $generation"
    sed '1d; /^\[apiserver]/,$d' "$room/arguments"
    [ $# = 0 ] || services "$@" | sed "s|^--etcd-servers=http://$address\$|--etcd-servers=in-process://$address|"
  } > "$room/new" && mv "$room/new" "$room/arguments"
}

# is_applied: whether the store's process has come to the last change.
is_applied() {
  { read -r applied < "$room/arguments.applied"; } 2> /dev/null && [ "$applied" -ge "$generation" ]
}

# join_store FLAG...: runs the API server in its store's process, or returns when that one takes none in and nothing is to run beside it.
join_store() {
  value secure-port "$@"
  port=${value:-6443}
  value token-auth-file "$@"
  tokens=$value
  value etcd-servers "$@"
  one_address "$value" || address=elsewhere
  room=$rooms/$address
  owns_rooms || return
  # Relative paths in the flags would be resolved in the store's working directory.
  if ! runs "$room" || runs "$room" guest || [ "$(cat "$room/directory" 2> /dev/null)" != "$(pwd -P)" ]; then
    [ -n "${MYRIAD_CONTROLLERS-}${MYRIAD_NODES-}" ] && open_room "apiserver-$$" '' || return
    { echo 'generation 2' && services "$@"; } > "$room/new" && mv "$room/new" "$room/arguments"
    run io.myriad.allinone.AllInOneApplication "--arguments=$room/arguments" --exit-on-failure
  fi
  stops=no
  trap 'stops=yes' TERM INT
  echo $$ > "$room/guest"
  change "$@"
  # The API server also ends when this script is killed.
  (
    while kill -0 $$; do sleep 1; done
    runs "$room" guest || ! runs "$room" || change
  ) < /dev/null > /dev/null 2>&1 &
  watchdog=$!
  status=0
  while [ "$stops" = no ]; do
    if is_applied && [ -e "$room/arguments.failed" ]; then
      echo "kube-apiserver: $(cat "$room/arguments.failed")" >&2
      status=1
      break
    fi
    runs "$room" || {
      echo "kube-apiserver: the process that it shares with etcd has ended: $(cat "$room/arguments.failed" 2> /dev/null || echo "see etcd's output")" >&2
      exit 1
    }
    sleep 1 &
    wait $!
  done
  kill "$watchdog" $! 2> /dev/null
  change
  while runs "$room" && ! is_applied; do
    sleep 0.05
  done
  exit $status
}
