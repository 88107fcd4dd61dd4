package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.rollout.Shape;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.ProcessIdentity;
import io.myriad.terminal.UserError;

/**
 * {@code bench fill} and the other load tests against one server. The load generator runs in a separate process, which
 * has more memory and the services' libraries.
 */
final class BenchCommand implements Action {
    private final Load load;

    BenchCommand(Load load) {
        this.load = load;
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        List<Path> kubeconfig = Arguments.kubeconfigs(arguments, session);
        if (!Files.exists(kubeconfig.getFirst())) {
            throw new UserError(
                    kubeconfig.getFirst() + " does not exist. Choose a cluster with --kubeconfig FILE, or create one: "
                            + "myriad create cluster");
        }
        Map<String, String> settings = settings(load, arguments);
        settings.put(Settings.KUBECONFIG, kubeconfig.stream().map(Path::toString).collect(Collectors.joining("\n")));
        if (load == Load.KUBECTL || load == Load.DESCRIBE) {
            settings.put(Settings.KUBECTL, program(arguments, BenchCommands.KUBECTL, session).toString());
        } else if (load == Load.ROLLOUT) {
            addKubectlIfAny(settings, arguments, session);
        }
        addClusters(settings, session.clusters());
        try (Undo undo = new Undo()) {
            start(load, settings, session, undo);
        }
    }

    /** Returns the validated load settings from the command line. */
    static Map<String, String> settings(Load load, ParseResult arguments) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (LoadOption option : load.defaults().keySet()) {
            if (arguments.hasMatchedOption(option.flag())) {
                String value = arguments.matchedOptionValue(option.flag(), "");
                option.parse(value);
                settings.put(option.key(), value);
            }
        }
        if (shape(arguments) == Shape.COMPANY && load != Load.UPGRADE) {
            throw new UserError("a rollout cannot have the shape company; use: myriad bench day");
        }
        settings.put(Settings.SHAPE, shape(arguments).key());
        settings.put(Settings.YES, Boolean.toString(Arguments.isSet(arguments, BenchCommands.YES)));
        settings.put(Settings.KEEP, Boolean.toString(Arguments.isSet(arguments, BenchCommands.KEEP)));
        settings.put(Settings.SKIP_UPDATE, Boolean.toString(Arguments.isSet(arguments, BenchCommands.SKIP_UPDATE)));
        settings.put(Settings.JSON, Boolean.toString(Arguments.output(arguments) == Arguments.OutputFormat.json));
        return settings;
    }

    /** Returns the value of an option, or the load's default. */
    static long value(Load load, ParseResult arguments, LoadOption option) {
        return option.parse(arguments.matchedOptionValue(option.flag(), load.defaults().getOrDefault(option, "")));
    }

    static Shape shape(ParseResult arguments) {
        return Shape.parse(arguments.matchedOptionValue(Shape.FLAG, Shape.MINIMAL.key()));
    }

    /** Lets a rollout measure kubectl if there is one. One that the user has named must exist. */
    static void addKubectlIfAny(Map<String, String> settings, ParseResult arguments, Session session) {
        Optional<Path> kubectl = arguments.hasMatchedOption(BenchCommands.KUBECTL)
                ? Optional.of(program(arguments, BenchCommands.KUBECTL, session))
                : findProgram(arguments, BenchCommands.KUBECTL, session);
        kubectl.ifPresent(path -> settings.put(Settings.KUBECTL, path.toString()));
    }

    /** Adds the running clusters to {@link Settings#CLUSTERS}, and their processes to {@link Settings#PROCESSES}. */
    static void addClusters(Map<String, String> settings, Clusters clusters) throws IOException {
        for (String name : clusters.names()) {
            try {
                Cluster cluster = clusters.loadRunning(name).cluster();
                settings.merge(Settings.CLUSTERS, cluster.directory().root() + "\n", String::concat);
                for (Cluster.ProcessSpec process : cluster.processes()) {
                    cluster.directory().supervisor().process(process.name())
                            .ifPresent(running -> Stream
                                    .concat(Stream.of(cluster.serverUrl()), cluster.apiServerUrls().stream()).distinct()
                                    .forEach(url -> addProcess(settings, url, running, process.name())));
                }
            } catch (UserError | IOException e) {
                // A stopped or damaged cluster must not prevent a load on another one.
            }
        }
    }

    /** Adds upstream's programs to {@link Settings#PROCESSES}, for the cluster with this API server. */
    static void addProcesses(Map<String, String> settings, String url, List<ProcessIdentity> processes) {
        processes.forEach(process -> addProcess(settings, url, process, Long.toString(process.pid())));
    }

    private static void addProcess(Map<String, String> settings, String url, ProcessIdentity process, String name) {
        settings.merge(Settings.PROCESSES, url + " " + process.pid() + " " + name + "\n", String::concat);
    }

    /** Locates the upstream binary that a flag is named after. */
    static Path program(ParseResult arguments, String flag, Session session) {
        return findProgram(arguments, flag, session).orElseThrow(() -> new UserError("no program " + programName(flag)
                + " was found. Name it with " + flag + " FILE, or build it: tests/upstream/build.sh"));
    }

    private static Optional<Path> findProgram(ParseResult arguments, String flag, Session session) {
        Path built = Path.of(session.environment().getOrDefault("MYRIAD_PEERS",
                System.getProperty("user.home") + "/.cache/myriad-peers"), "bin", programName(flag));
        return Arguments.file(arguments, flag).or(() -> session.findOnPath(programName(flag)))
                .or(() -> Optional.of(built)).filter(Files::isExecutable);
    }

    private static String programName(String flag) {
        return flag.substring("--".length());
    }

    /** Runs the load generator and waits for it to exit. */
    static void start(Load load, Map<String, String> settings, Session session, Undo undo)
            throws IOException, InterruptedException {
        List<String> command = session.java().get().ofLoad(session.terminal().interactive());
        command.add(load.name());
        settings.forEach((name, value) -> command.add(name + "=" + value));
        Process process = new ProcessBuilder(command).inheritIO().start();
        undo.add(() -> {
            process.destroy(); // On SIGTERM the load generator deletes the objects that it created.
            process.waitFor();
        });
        int exitCode = process.waitFor();
        if (exitCode != 0) {
            throw new ProgramFailure(exitCode);
        }
    }
}
