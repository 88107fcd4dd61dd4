package io.myriad.cli.assets;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.Supervisor;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.positional;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * {@code export assets DIR}: writes executables with upstream's names and flags, for tools such as envtest that start
 * their own control plane.
 */
public final class ExportAssetsCommand implements Action {
    /**
     * The working directory is that of a user's test, whose {@code application.yaml} is not meant for these programs.
     */
    private static final String NO_LOCAL_CONFIGURATION = "-Dspring.config.location=optional:classpath:/";

    /** The subdirectory of the exported assets that holds the jars which their scripts run. */
    private static final String LIBRARIES = "myriad-lib";

    private static final Map<String, ServiceKind> PROGRAMS = Map.of("etcd", ServiceKind.STORE, "kube-apiserver",
            ServiceKind.APISERVER);

    public static CommandSpec spec() {
        return command(new ExportAssetsCommand(),
                "Write executables named 'etcd' and 'kube-apiserver', and a link to kubectl, as envtest expects them in KUBEBUILDER_ASSETS.")
                .addOption(CommandSpecs.kubernetesVersion("the version of kube-apiserver", "the latest"))
                .addPositional(positional("DIR", "the output directory"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        KubernetesVersion version = Arguments.kubernetesVersion(arguments).orElse(KubernetesVersion.LATEST);
        Path directory = Files.createDirectories(Path.of(Arguments.argument(arguments)).toAbsolutePath());
        JavaCommand java = BuildCopy.copy(session.java().get(), directory.resolve(LIBRARIES));
        for (Map.Entry<String, ServiceKind> program : PROGRAMS.entrySet()) {
            session.progress().replacing(directory.resolve(program.getKey()));
            TextFile.replace(directory.resolve(program.getKey()),
                    launcher(program.getKey(), program.getValue(), version, java),
                    "rwxr-xr-x");
        }
        linkKubectl(directory.resolve("kubectl"), session);
        session.terminal().err()
                .println("To use them: export KUBEBUILDER_ASSETS=" + Supervisor.shellWord(directory.toString()));
    }

    /** Links kubectl into the directory, since some tools require it there. An existing file is preserved. */
    private static void linkKubectl(Path link, Session session) throws IOException {
        if (Files.exists(link)) {
            return;
        }
        Optional<Path> kubectl = session.findOnPath("kubectl");
        if (kubectl.isEmpty()) {
            session.terminal().err()
                    .println("kubectl was not found on the PATH. If your tests need it, install it and export again.");
            return;
        }
        Files.deleteIfExists(link); // may be a dangling link
        Files.createSymbolicLink(link, kubectl.get().toAbsolutePath());
    }

    /**
     * Returns a launcher script. Its JVM flags can be overridden, since those for a small process suit a test but not a
     * store with a million keys. The heap limit is the JVM's default, a quarter of the machine's memory.
     */
    static String launcher(String program, ServiceKind kind, KubernetesVersion version, JavaCommand java)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(kind.mainClass()));
        if (kind == ServiceKind.APISERVER) {
            // Tests run concurrently and do not use the Actuator.
            arguments.add("--management-port=0");
        }
        String tests;
        try (InputStream script = ExportAssetsCommand.class.getResourceAsStream("envtest.sh")) {
            tests = new String(Objects.requireNonNull(script, "envtest.sh").readAllBytes(), UTF_8);
        }
        Path build = java.build();
        String command = shellWords(java.start(List.of(NO_LOCAL_CONFIGURATION)), build) + " ${MYRIAD_JVM_FLAGS-"
                + shellWords(java.smallProcessFlags(), build) + "}";
        return """
                #!/bin/sh
                # Myriad's %1$s with the flags of %2$s. Written by 'myriad export assets'.
                # It is a small process, as tests need it. For more: MYRIAD_JVM_FLAGS="-Xmx8g" %2$s ...

                # The jars are beside this script, or else where it was written.
                build=${0%%/*}/%4$s
                [ -d "$build" ] || build=%3$s
                if [ ! -d "$build" ] || [ ! -x %10$s ]; then
                  echo "%2$s: $build or its Java runtime no longer exists; run 'myriad export assets' again" >&2
                  exit 1
                fi
                # Tests ask which flags there are before each start.
                if [ "$*" = --help ] && [ -r "$build/text/%2$s --help" ]; then
                  exec cat "$build/text/%2$s --help"
                fi
                run() {
                  exec %5$s "$@" --spring.main.web-application-type=none
                }
                myriad() {
                  %9$s "$@"
                }

                %6$s
                %7$s "$@"
                exec %5$s %8$s "$@"
                """.formatted(kind.key(), program, Supervisor.shellWord(build.toString()), LIBRARIES, command, tests,
                kind == ServiceKind.STORE ? "host_store" : defaultVersion(version) + "join_store",
                shellWords(arguments, build),
                shellWords(java.ofCommand(), build), shellWords(List.of(java.java().toString()), build));
    }

    /** Quotes words for the shell, with the variable {@code build} in place of that directory. */
    /** Returns the shell commands that add {@code --emulated-version} to the arguments, unless they have it. */
    private static String defaultVersion(KubernetesVersion version) {
        return version.equals(KubernetesVersion.LATEST) ? "" : """
                value emulated-version "$@"
                [ -n "$value" ] || set -- "$@" --emulated-version=%s
                """.formatted(version);
    }

    private static String shellWords(List<String> words, Path build) {
        return words.stream()
                .map(word -> Stream.of(word.split(Pattern.quote(build.toString()), -1)).map(Supervisor::shellWord)
                        .collect(Collectors.joining("\"$build\"")))
                .collect(Collectors.joining(" "));
    }
}
