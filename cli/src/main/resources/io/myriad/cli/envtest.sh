# --- The control plane of a test ---
#
# Tests start etcd and kube-apiserver for a moment, again and again. An etcd whose data need not last (--unsafe-no-fsync, which envtest gives) takes the API
# server that comes for it into its own process: that starts sooner, and takes less memory, than two. Its process follows a file that says what is to run.
# MYRIAD_CONTROLLERS and MYRIAD_NODES add controllers and simulated nodes.

rooms=${TMPDIR:-/tmp}/myriad-tests-$(id -u)

# owns_rooms: whether the directory is there, and nobody else's.
owns_rooms() {
  mkdir -m 700 "$rooms" 2> /dev/null
  [ -d "$rooms" ] && [ ! -L "$rooms" ] && [ -O "$rooms" ]
}

# runs ROOM: whether the process that follows its file is alive.
runs() {
  { read -r process < "$1/pid"; } 2> /dev/null && kill -0 "$process" 2> /dev/null
}

# open_room NAME TEXT: makes it at once, so that nobody sees it without its files, and clears away those of processes that have ended.
open_room() {
  for old in "$rooms"/*; do
    runs "$old" || rm -rf "$old"
  done
  room=$rooms/$1
  mkdir "$rooms/.$$" && echo $$ > "$rooms/.$$/pid" && printf 'generation 1\n%s\n' "$2" > "$rooms/.$$/arguments" && mv "$rooms/.$$" "$room"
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

# host_store FLAG...: runs the store so that an API server can join it, or returns when that is not wanted.
host_store() {
  address='' lasts=yes
  for word; do
    case $word in
      --listen-client-urls=http://*) address=${word#*=http://} ;;
      --unsafe-no-fsync | --unsafe-no-fsync=true) lasts=no ;;
    esac
  done
  case $lasts:$address in yes:* | no: | *[/,]*) return ;; esac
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
  section apiserver --management-port=0 "$@" | sed '/^--token-auth-file=/d'
  echo "--token-auth-file=$room/tokens"
  set -- "--kubeconfig=$room/kubeconfig" --secure-port=0 --management-port=0
  [ -z "${MYRIAD_CONTROLLERS-}" ] || section controller "$@" --leader-elect=false "--controllers=$MYRIAD_CONTROLLERS"
  if [ "${MYRIAD_NODES:-0}" != 0 ]; then
    section scheduler "$@" --leader-elect=false
    section hollow-nodes "$@" "--nodes=$MYRIAD_NODES" --node-name-prefix=node-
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
  address='' tokens='' port=6443
  for word; do
    case $word in
      --etcd-servers=http://*) address=${word#*=http://} ;;
      --secure-port=*) port=${word#*=} ;;
      --token-auth-file=*) tokens=${word#*=} ;;
    esac
  done
  room=$rooms/$address
  case $address in '' | *[/,]*) return ;; esac
  owns_rooms || return
  if ! runs "$room" || grep -q '^\[apiserver]' "$room/arguments"; then
    [ -n "${MYRIAD_CONTROLLERS-}${MYRIAD_NODES-}" ] && open_room "apiserver-$$" '' || return
    { echo 'generation 2' && services "$@"; } > "$room/new" && mv "$room/new" "$room/arguments"
    run io.myriad.allinone.AllInOneApplication "--arguments=$room/arguments" --exit-on-failure
  fi
  stops=no
  trap 'stops=yes' TERM INT
  change "$@"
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
  kill $! 2> /dev/null
  change
  while runs "$room" && ! is_applied; do
    sleep 0.05
  done
  exit $status
}
