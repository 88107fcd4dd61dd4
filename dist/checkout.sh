# shellcheck shell=sh disable=SC2154 # the launcher sets $root and $terminal
# Sourced by ./myriad in a checkout: finds a JDK, and builds what has changed. `./myriad build` does only that, and waits for the startup caches.
#
# Each build has a directory of its own, so that a new one does not replace the jars of running clusters. The stamp names the current
# build, and its time is when that build's sources were read.
#
#   MYRIAD_CACHE           where builds are kept (${XDG_CACHE_HOME:-~/.cache}/myriad)
#   MYRIAD_TRAINING_PODS   how many pods run while the caches are recorded (1000); system tests take fewer
#   MYRIAD_ASSEMBLED       jars that Maven has just assembled, to be used instead of running it again; for system tests

# shellcheck source=.mvn/find-jdk
. "$root/.mvn/find-jdk"
# shellcheck source=dist/build.sh
. "$root/dist/build.sh"

# Builds that nobody has used for so long are removed when a new one is made; a running cluster's is used all the time.
unused_minutes=360

work=$root/target/myriad
stamp=$work/build
cache=${MYRIAD_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/myriad}

green='' red='' plain='' clear=''
if $terminal && [ "${TERM-}" != dumb ]; then
  clear='\r\033[K'
  [ -n "${NO_COLOR-}" ] || { green='\033[32m' red='\033[31m' plain='\033[0m'; }
fi

# step TITLE LOG FUNCTION: runs the function and prints a line with ✓ and the time, or ✗ and the end of the log.
step() {
  begin_seconds=$(date +%s)
  if [ -n "$clear" ]; then printf ' • %s ...' "$1" >&2; else printf ' • %s ...\n' "$1" >&2; fi
  if "$3" > "$2" 2>&1; then mark="${green}✓${plain}" result=0; else mark="${red}✗${plain}" result=1; fi
  printf "${clear} ${mark} %s (%ss)\n" "$1" $(($(date +%s) - begin_seconds)) >&2
  [ "$result" = 0 ] || tail -n 25 "$2" | cut -c 1-240 | sed 's/^/   /' >&2
  return "$result"
}

# try_lock NAME: takes the lock unless a live process holds it. Its owner has to write its pid into it.
try_lock() {
  { read -r owner < "$work/$1/pid"; } 2> /dev/null && ! kill -0 "$owner" 2> /dev/null && rm -rf "${work:?}/$1"
  mkdir "$work/$1" 2> /dev/null
}

# with_lock NAME FUNCTION: runs the function in one process of this checkout at a time.
with_lock() {
  lock=$work/$1
  until try_lock "$1"; do
    # Its owner may have released it just now.
    [ -d "$lock" ] || { try_lock "$1" && break; } || [ -d "$lock" ] || fail "cannot make $lock: is the disk full?"
    sleep 1
  done
  echo $$ > "$lock/pid"
  trap 'rm -rf "$lock"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  "$2"
  result=$?
  rm -rf "$lock"
  trap - EXIT INT TERM
  return "$result"
}

# find_build: whether the build of the stamp exists, whatever its sources were; sets $build.
find_build() {
  [ -r "$stamp" ] && read -r build < "$stamp" && [ -e "$build/services.jar" ]
}

# is_current: whether that build exists and no source is newer.
is_current() {
  find_build || return 1
  # A directory is newer when something in it was added, removed or renamed.
  [ -z "$(find "$root/pom.xml" "$root/.mvn" "$root"/*/pom.xml "$root"/*/src/main "$root"/libs/*/pom.xml "$root"/libs/*/src/main \
    "$root"/command/*/pom.xml "$root"/command/*/src/main "$root/dist/build.sh" -newer "$stamp" 2> /dev/null | head -n 1)" ]
}

# is_recorded: whether the caches of the build were recorded by this JDK, with as many pods as usual or as requested.
is_recorded() {
  [ -r "$build/jdk" ] && read -r recorder < "$build/jdk" \
    && { [ "$recorder" = "$jdk_version $jdk" ] || [ "$recorder" = "$jdk_version $jdk ${MYRIAD_TRAINING_PODS-}" ]; }
}

compile() {
  [ -n "${MYRIAD_ASSEMBLED-}" ] \
    || JAVA_HOME=$jdk "$root/mvnw" -f "$root/pom.xml" -B -ntp -q -Pquick -Dmaven.test.skip -Dspring-boot.repackage.skip -pl dist -am package \
    || return 1
  build=$cache/builds/$(date +%Y%m%d-%H%M%S)-$$
  cp -R "${MYRIAD_ASSEMBLED:-$root/dist/target/quick/build}" "$build" && touch "$build/used" && write_flags || return 1
  find "$cache"/builds/*/used -mmin "+$unused_minutes" 2> /dev/null | while read -r used; do rm -rf "${used%/used}"; done
}

build_if_changed() {
  ! is_current || return 0
  # Its time is that of the oldest change that the build can have missed.
  true > "$stamp.new" || fail "cannot write $stamp.new"
  step 'Building Myriad (about a minute the first time)' "$work/build.log" compile || return 1
  touch -r "$stamp.new" "$work/time"
  echo "$build" > "$stamp.new" && touch -r "$work/time" "$stamp.new" && mv "$stamp.new" "$stamp"
}

require_writable() {
  for directory in "$work" "$cache/builds"; do
    { mkdir -p "$directory" && [ -w "$directory" ]; } 2> /dev/null \
      || fail "cannot write to $directory, where builds are made. Change its owner, or use a copy of the checkout (MYRIAD_CACHE sets where builds are kept)"
  done
  for target in "$root"/target "$root"/*/target "$root"/libs/*/target "$root"/command/*/target; do
    [ ! -d "$target" ] || [ -w "$target" ] || fail "cannot write to $target, which another user may have built. Change its owner, or remove it"
  done
}

# record_once: a recording that fails is not repeated for the same build.
record_once() {
  ! is_recorded || return 0
  record
  echo "$jdk_version $jdk${MYRIAD_TRAINING_PODS:+ $MYRIAD_TRAINING_PODS}" > "$build/jdk"
  return "$recorded"
}

record_in_turn() {
  with_lock recording.lock record_once
}

# record_afterwards: records in the background once this process has exited, so that it does not delay the start that the user waits for.
record_afterwards() {
  try_lock recording.lock || return 0
  (
    trap '' HUP
    while kill -0 $$; do sleep 1; done
    record_once
    rm -rf "$work/recording.lock"
  ) < /dev/null > "$work/recording.log" 2>&1 &
  echo $! > "$work/recording.lock/pid"
  echo ' • A JVM cache for faster starts will be recorded in the background, which takes about a minute' >&2
}

select_build() {
  find_jdk || fail "requires JDK $java_wanted or newer, but found none in JAVA_HOME, PATH, /usr/lib/jvm, ~/.sdkman/candidates/java or ~/.jdks.
  To install one: 'apt install openjdk-$java_wanted-jdk-headless', 'sdk install java $java_wanted-tem', 'brew install openjdk@$java_wanted', or from https://adoptium.net"
  # A command that starts no new version of a cluster is not worth a build.
  case ${1-} in
    status | logs | stop | delete | get | debug | help | version | --version) usable=find_build ;;
    *) usable=is_current ;;
  esac
  "$usable" || { require_writable && with_lock lock build_if_changed; } || exit 1
  # This keeps the build from being removed. If it belongs to another user, that user has to keep it.
  touch "$build/used" 2> /dev/null
  if ! is_recorded; then
    [ ! -e "$build/jdk" ] || rm -f "$build"/*.aot "$build/jdk"
    case ${1-} in
      # Exported programs keep the caches that they were copied with, and a recording would disturb a measurement.
      build | export | bench)
        step 'Recording a JVM cache for faster starts' "$work/build.log" record_in_turn \
          || echo "   Continuing without it, starts are slower. Log: $work/build.log" >&2
        ;;
      create | start | restart) record_afterwards ;;
    esac
  fi
  [ "$*" != build ] || exit 0
}
