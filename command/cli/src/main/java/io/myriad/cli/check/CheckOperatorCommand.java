package io.myriad.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.check.launch.Assumptions;
import io.myriad.check.launch.Check;
import io.myriad.check.launch.CheckRequest;
import io.myriad.check.launch.CheckResponse;
import io.myriad.cli.command.AcceptOption;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.cli.command.ThrowawayCluster;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.Supervisor;
import io.myriad.local.settings.Durations;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.repeated;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code check operator}: runs its program in the directory of a throwaway cluster. */
public final class CheckOperatorCommand implements Action {
    private static final String MANIFESTS = "--manifests";
    private static final String VALUES = "--values";
    private static final String SET = "--set";
    private static final String RELEASE = "--release";
    private static final String DEPLOYMENT_ARGS = "--deployment-args";
    private static final String IN_CLUSTER = "--in-cluster";
    private static final String SAMPLE = "--sample";
    private static final String ONLY = "--only";
    private static final String SKIP = "--skip";
    private static final String ASSUME = "--assume";
    private static final String REPLAY = "--replay";
    private static final String WRITE_RBAC = "--write-rbac";
    private static final String SAVE_RUNS = "--save-runs";
    private static final String SERVICE_ACCOUNT = "--service-account";
    private static final String NAMESPACE = "--namespace";
    private static final String WEBHOOK_PORT = "--webhook-port";
    private static final String QUIET_PERIOD = "--quiet-period";
    private static final String MAX_FAULTS = "--max-faults";
    private static final String WAIT = Setting.WAIT.flag();
    private static final List<String> FORMATS = List.of("text", "json", "junit");
    private static final int MAX_PORT = 65_535;
    private static final int MOST_FAULTS = 10_000;
    /** The time in which the operator's watchdog ends it, after the program has ended. */
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(2);

    public static CommandSpec spec() {
        CheckRequest.Limits limits = CheckRequest.Limits.DEFAULT;
        CommandSpec operator = command(new CheckOperatorCommand(),
                "Run an operator in a throwaway cluster, and look for common bugs."
                        + " The exit code is 0 if none is found, 2 if there are problems, and 3 if the result is inconclusive.")
                .addOption(repeated(MANIFESTS, "PATH",
                        "the operator's CRDs, roles and Deployment: a file, a directory, a kustomization or a chart"))
                .addOption(OptionSpec.builder("-f", VALUES).type(List.class).auxiliaryTypes(String.class)
                        .paramLabel("FILE").description("values for a chart").build())
                .addOption(repeated(SET, "KEY=VALUE", "a value for a chart"))
                .addOption(text(RELEASE, "NAME", "the name of a chart's release (that of the chart)"))
                .addOption(CommandSpecs.flag(DEPLOYMENT_ARGS,
                        "append the arguments of the operator's container, except flags that COMMAND has"))
                .addOption(CommandSpecs.flag(IN_CLUSTER,
                        "give the operator the in-cluster configuration and its volumes; needs bubblewrap"))
                .addOption(repeated(SAMPLE, "PATH",
                        "objects for the operator; a later document for the same object is a revision"))
                .addOption(repeated(ONLY, "CHECK", "run only this check: " + String.join(", ", Check.names())))
                .addOption(repeated(SKIP, "CHECK", "leave out this check"))
                .addOption(repeated(ASSUME, "KIND[=NAME]",
                        "accept an unknown, or all of a kind: " + String.join(", ", Assumptions.kinds())))
                .addOption(AcceptOption.spec())
                .addOption(text(REPLAY, "FAULT", "inject only this fault from a report, such as crash:3"))
                .addOption(OptionSpec.builder(WRITE_RBAC).type(Path.class).paramLabel("FILE")
                        .description("write roles with the permissions that the operator used").build())
                .addOption(OptionSpec.builder(SAVE_RUNS).type(Path.class).paramLabel("DIRECTORY")
                        .description("save the operator's log and requests of each run in this new or empty directory")
                        .build())
                .addOption(text(SERVICE_ACCOUNT, "NAME",
                        "the operator's ServiceAccount (the one that the manifests bind)"))
                .addOption(text(NAMESPACE, "NAME",
                        "the namespace of objects that name none (" + CheckRequest.DEFAULT_NAMESPACE + ")"))
                .addOption(CommandSpecs.kubernetesVersion("the version of Kubernetes", "the latest"))
                .addOption(text(WEBHOOK_PORT, "PORT",
                        "the port of the operator's webhook server (the target port of its Service)"))
                .addOption(text(QUIET_PERIOD, "DURATION",
                        "the time without writes that ends a step (" + limits.quietPeriod().toSeconds() + "s)"))
                .addOption(text(WAIT, "DURATION",
                        "the time limit of the operator's start and of each step, and the wait for a retry ("
                                + limits.step().toSeconds() + "s)"))
                .addOption(text(MAX_FAULTS, "N",
                        "the most faults that each of the last two checks injects (" + limits.faults() + ")"))
                .addOption(OptionSpec.builder("-o", Arguments.OUTPUT).type(String.class)
                        .paramLabel(String.join("|", FORMATS))
                        .description("output format (text)").build())
                .addPositional(PositionalParamSpec.builder().paramLabel("COMMAND").type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("0..*").description("the operator's command line, after --").build());
        return group("check", "Look for bugs in an operator, or in a change of manifests.").addSubcommand("operator",
                operator);
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        CheckRequest request = request(arguments, session);
        Optional<Path> rbac = Arguments.file(arguments, WRITE_RBAC)
                .map(file -> Arguments.writableFile(WRITE_RBAC, file));
        CheckResponse response = ThrowawayCluster.use("check-", Map.of(), session,
                (cluster, _) -> check(request, cluster.directory(), session));
        if (response.exitCode() == CheckResponse.ERROR) {
            throw new UserError(response.output());
        }
        if (rbac.isPresent() && response.rbac().isEmpty()) {
            session.progress().line("Did not write " + rbac.get() + ", since no run has finished.");
        } else if (rbac.isPresent()) {
            TextFile.replace(rbac.get(), response.rbac(), "rw-r--r--");
            session.progress().line("Wrote the roles to " + rbac.get() + ".");
        }
        session.progress().line("");
        session.terminal().out().print(response.output());
        if (response.exitCode() != 0) {
            throw new ProgramFailure(response.exitCode());
        }
    }

    private static CheckRequest request(ParseResult arguments, Session session) throws IOException {
        List<String> command = arguments.matchedPositionalValue(0, List.of());
        if (command.isEmpty()) {
            throw new UserError("the operator's command is missing; append it after --, as in: -- ./bin/manager");
        }
        String output = arguments.matchedOptionValue(Arguments.OUTPUT, FORMATS.getFirst());
        if (!FORMATS.contains(output)) {
            throw new UserError(Arguments.OUTPUT + ": '" + output + "' must be one of " + String.join(", ", FORMATS));
        }
        CheckRequest.Limits limits = CheckRequest.Limits.DEFAULT;
        return new CheckRequest(urls(arguments, MANIFESTS),
                new CheckRequest.Release(arguments.matchedOptionValue(RELEASE, ""),
                        arguments.hasMatchedOption(VALUES) ? urls(arguments, VALUES) : List.of(),
                        arguments.matchedOptionValue(SET, List.of())),
                urls(arguments, SAMPLE),
                new CheckRequest.Program(command, Path.of("").toAbsolutePath(),
                        session.environment().entrySet().stream().map(entry -> entry.getKey() + "=" + entry.getValue())
                                .toList(),
                        arguments.matchedOptionValue(DEPLOYMENT_ARGS, false),
                        arguments.matchedOptionValue(IN_CLUSTER, false)),
                arguments.matchedOptionValue(SERVICE_ACCOUNT, ""),
                arguments.matchedOptionValue(NAMESPACE, CheckRequest.DEFAULT_NAMESPACE),
                Arguments.kubernetesVersion(arguments).orElse(KubernetesVersion.LATEST),
                number(arguments, WEBHOOK_PORT, 0, MAX_PORT), checks(arguments),
                arguments.matchedOptionValue(REPLAY, ""),
                new CheckRequest.Limits(duration(arguments, QUIET_PERIOD, limits.quietPeriod()),
                        duration(arguments, WAIT, limits.step()),
                        number(arguments, MAX_FAULTS, limits.faults(), MOST_FAULTS)),
                new Assumptions(arguments.matchedOptionValue(ASSUME, List.of())), AcceptOption.file(arguments),
                runsDirectory(arguments),
                output, new CheckRequest.ReplayCommands(replayCommand(arguments, ONLY, command),
                        replayCommand(arguments, REPLAY, command)));
    }

    /** Creates the directory of {@code --save-runs}. Files of an earlier command would be mistaken for this one's. */
    private static String runsDirectory(ParseResult arguments) throws IOException {
        Optional<Path> named = Arguments.file(arguments, SAVE_RUNS);
        if (named.isEmpty()) {
            return "";
        }
        Path directory = named.get().toAbsolutePath();
        if (!Files.exists(directory)) {
            Files.createDirectories(directory);
        }
        String[] entries = directory.toFile().list();
        if (entries == null || entries.length > 0 || !Files.isWritable(directory)) {
            throw new UserError(
                    SAVE_RUNS + ": " + directory + " must be a new or empty directory that you can write to");
        }
        return directory.toString();
    }

    private static List<String> urls(ParseResult arguments, String flag) {
        List<String> paths = arguments.matchedOptionValue(flag, List.of());
        if (paths.isEmpty()) {
            throw new UserError(flag + " is required (see 'myriad check operator --help')");
        }
        for (String path : paths) {
            if (!Files.exists(Path.of(path))) {
                throw new UserError(flag + ": " + path + " does not exist");
            }
        }
        return paths.stream().map(path -> Path.of(path).toAbsolutePath().normalize().toUri().toString()).toList();
    }

    private static Set<Check> checks(ParseResult arguments) {
        Function<String, List<String>> named = flag -> arguments.matchedOptionValue(flag, List.<String>of()).stream()
                .flatMap(Pattern.compile(",")::splitAsStream).toList();
        Stream.of(ONLY, SKIP).forEach(flag -> Arguments.refuseBoth(REPLAY, flag, arguments));
        return Check.select(named.apply(ONLY), named.apply(SKIP));
    }

    private static int number(ParseResult arguments, String flag, int defaultValue, int max) {
        String text = arguments.matchedOptionValue(flag, "");
        if (arguments.hasMatchedOption(flag) && (!text.matches("[1-9]\\d{0,8}") || Integer.parseInt(text) > max)) {
            throw new UserError(flag + ": '" + text + "' must be a number from 1 to " + max);
        }
        return text.isEmpty() ? defaultValue : Integer.parseInt(text);
    }

    private static Duration duration(ParseResult arguments, String flag, Duration defaultValue) {
        String text = arguments.matchedOptionValue(flag, "");
        return !arguments.hasMatchedOption(flag)
                ? defaultValue
                : Durations.parse(text)
                        .orElseThrow(
                                () -> new UserError(flag + ": '" + text + "' must be a duration such as 30s or 2m"));
    }

    /** Returns the command line with the flags that affect a run. */
    private static String replayCommand(ParseResult arguments, String selection, List<String> command) {
        List<String> words = new ArrayList<>(List.of("myriad", "check", "operator"));
        for (String flag : List.of(MANIFESTS, VALUES, SET, RELEASE, SAMPLE, SERVICE_ACCOUNT, NAMESPACE,
                Setting.KUBERNETES_VERSION.flag(),
                WEBHOOK_PORT, QUIET_PERIOD, WAIT, ASSUME, AcceptOption.FLAG)) {
            if (arguments.hasMatchedOption(flag)) {
                arguments.matchedOption(flag).stringValues()
                        .forEach(value -> words.addAll(List.of(flag, quoted(value))));
            }
        }
        Stream.of(DEPLOYMENT_ARGS, IN_CLUSTER).filter(flag -> arguments.matchedOptionValue(flag, false))
                .forEach(words::add);
        words.addAll(List.of(selection, CheckRequest.ReplayCommands.NAME, "--"));
        command.forEach(word -> words.add(quoted(word)));
        return String.join(" ", words);
    }

    private static String quoted(String word) {
        return word.matches("[-\\w./:=,@+]+") ? word : Supervisor.shellWord(word);
    }

    private static CheckResponse check(CheckRequest request, ClusterDirectory directory, Session session)
            throws IOException, InterruptedException {
        request.write(directory);
        boolean small = !request.checks().contains(Check.SCALES) || !request.replay().isEmpty();
        List<String> command = new ArrayList<>(
                session.java().get().ofOperatorCheck(session.terminal().interactive(), small));
        command.add(directory.root().toString());
        Process program = new ProcessBuilder(command).inheritIO().redirectOutput(directory.log("check").toFile())
                .start();
        try {
            int exitCode = program.waitFor();
            return CheckResponse.read(directory).orElseThrow(() -> new UserError("the check process exited with code "
                    + exitCode
                    + " without writing a result; check the free memory and disk space, or set MYRIAD_DEBUG=1 to see the cluster's log"));
        } finally {
            List<ProcessHandle> descendants = program.descendants().toList();
            program.destroyForcibly().onExit().join();
            CompletableFuture
                    .allOf(descendants.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, EXIT_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
