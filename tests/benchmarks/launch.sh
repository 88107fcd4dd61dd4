# The commands of this directory that are written in Java read this file. It builds Myriad, which is not what they measure, and sets `build` to the build's directory and
# `jdk` to that of its JDK.
./myriad build
read -r build < target/myriad/build
classpath=$build/services.jar
# shellcheck source=.mvn/find-jdk
. .mvn/find-jdk
find_jdk

# launch CLASS [JVM FLAG ...] -- [ARGUMENT ...]: runs a benchmark from its sources, with the libraries of the build.
launch() {
  local class=$1 flags=()
  shift
  while [ "$1" != -- ]; do flags+=("$1"); shift; done
  shift
  "$jdk/bin/javac" -proc:none -nowarn -implicit:class -d target/benchmarks -cp "$classpath" \
    -sourcepath tests/benchmarks/src/main/java:tests/fixtures/src/main/java "tests/benchmarks/src/main/java/${class//.//}.java"
  exec "$jdk/bin/java" -XX:-UsePerfData --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -Dio.netty.leakDetection.level=disabled -Dorg.slf4j.simpleLogger.defaultLogLevel=warn "${flags[@]}" \
    -cp "target/benchmarks:$classpath" "$class" "$@"
}
