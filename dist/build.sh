# shellcheck shell=sh disable=SC2154 # the caller sets $root, $build and $jdk
# Sourced by checkout.sh and package: completes a build, whose jars Maven has assembled in $build.
#
# No file of a build contains its path, so it can be moved. The startup caches are valid as long as the jars keep their times.

# write_flags: the JVM flags of the services and of the command.
# Netty puts a hardware address into the IDs of channels, and warns if there is none. The IDs never leave the process.
write_flags() {
  printf '%s\n' -XX:+UseCompactObjectHeaders -XX:+ExitOnOutOfMemoryError -XX:-UsePerfData --enable-native-access=ALL-UNNAMED \
    --sun-misc-unsafe-memory-access=allow -Dspring.cloud.kubernetes.leader.enabled=false -Dio.netty.machineId=02:00:00:00:00:01 \
    "-Dmyriad.commit=$(git -C "$root" describe --always --dirty --abbrev=40 --exclude='*' 2> /dev/null)" "-Dmyriad.built=$(date -u +%Y-%m-%dT%H:%M:%SZ)" \
    -Dspring.backgroundpreinitializer.ignore=true -Dio.netty.leakDetection.level=disabled '-Xlog:aot*=error' -XX:ReservedCodeCacheSize=240m \
    > "$build/services.jvmargs" \
    && printf '%s\n' -XX:+UseCompactObjectHeaders -XX:+UseSerialGC -Xmx128m -XX:-UsePerfData --sun-misc-unsafe-memory-access=allow '-Xlog:aot*=error' \
      -Dio.netty.machineId=02:00:00:00:00:01 > "$build/cli.jvmargs"
}

# java_for services|cli ARGUMENT...
# The caches that it creates have no machine code, which a JVM would run without checking that the processor has its instructions.
java_for() {
  program=$1
  shift
  "$jdk/bin/java" -cp "$build/$program.jar" @"$build/$program.jvmargs" -XX:TieredStopAtLevel=1 \
    -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching "$@"
}

# create_cache: creates the cache of the services from the recording.
create_cache() {
  file=$recording/services.aot
  java_for services -XX:+UseG1GC -XX:AOTMode=create "-XX:AOTConfiguration=$recording/services.aotconf" "-XX:AOTCache=$file" && [ -s "$file" ]
}

# write_texts: the output of commands that the launcher and the exported programs print without starting Java.
write_texts() {
  mkdir "$recording/text" || return 1
  for text in version 'completion bash' 'completion zsh' 'completion fish' --help; do
    # shellcheck disable=SC2086
    java_for cli io.myriad.cli.Myriad $text > "$recording/text/$text" || return 1
  done
  java_for services io.myriad.store.StoreApplication --help > "$recording/text/etcd --help" \
    && java_for services io.myriad.apiserver.ApiserverApplication --help > "$recording/text/kube-apiserver --help" \
    && mkdir -p "$build/text" && mv "$recording/text"/* "$build/text"
}

# record: records the startup caches in JVMs that run a cluster from its creation to its deletion. Other clusters may use the build
# meanwhile, so each file gets its name only when it is complete.
record() {
  recording=$build/recording
  rm -rf "$recording"
  mkdir "$recording" \
    && java_for cli "-XX:AOTCacheOutput=$recording/cli.aot" "-Dmyriad.build=$build" "-Dmyriad.aotconf=$recording/services.aotconf" \
      io.myriad.cli.Myriad train "$recording/home" \
    && [ -s "$recording/cli.aot" ] && create_cache && mv "$recording"/*.aot "$build" && write_texts
  recorded=$?
  rm -rf "$recording"
  return "$recorded"
}
