# shellcheck shell=bash
# For the scripts that run a recipe of docs/recipes.md. Sourcing it restarts the script in network and process namespaces of its own, so
# its programs listen on the loopback only and end with it, and enters a temporary directory with a home for clusters.
# MYRIAD is the command to test (the script `myriad` of this checkout).
root=$(cd "$(dirname "$0")/../../.." && pwd)
export MYRIAD=${MYRIAD:-$root/myriad} PEERS=${MYRIAD_PEERS:-$HOME/.cache/myriad-peers}/bin

fail() {
  echo "${0##*/}: $*" >&2
  exit 1
}

if [ $$ -ne 1 ]; then
  [ -x "$PEERS/${0##*/}" ] || fail "the program is not built; run tests/upstream/build.sh kubectl ${0##*/}"
  # A checkout builds itself on first use, which needs the network.
  "$MYRIAD" version > /dev/null
  exec unshare --map-root-user --net --pid --fork --kill-child --mount-proc bash "$0"
fi
ip link set lo up
work=$(mktemp -d)
cd "$work" || exit
export MYRIAD_HOME=$work/home KUBECONFIG=$work/kubeconfig PATH=$PEERS:$PATH
printf '#!/bin/sh\nexec "%s" "$@"\n' "$MYRIAD" > myriad
chmod +x myriad

finish() {
  if [ $? -eq 0 ]; then
    ./myriad delete cluster
    rm -rf "$work"
  else
    echo "${0##*/}: the logs are in $work" >&2
  fi
}
trap finish EXIT

step() { # step SECTION NUMBER: runs a code block of the recipe
  local block
  block=$(awk -v section="## $1" -v wanted="$2" '
    /^## / { inside = $0 == section }
    /^```$/ { copy = 0 }
    copy { print }
    inside && /^```sh$/ { copy = ++number == wanted }' "$root/docs/recipes.md")
  [ -n "$block" ] || fail "docs/recipes.md has no code block $2 under $1"
  eval "$block"
}

expect() { # expect WHAT OUTPUT COMMAND...: waits until the command prints this output
  local what=$1 wanted=$2 begin=$SECONDS found
  shift 2
  until found=$("$@") && [ "$found" = "$wanted" ]; do
    ((SECONDS - begin < 300)) || fail "$what: expected '$wanted', found '$found'"
    sleep 1
  done
  echo "ok: $what ($((SECONDS - begin)) s)"
}
