package io.myriad.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.bench.Load;
import io.myriad.cli.bench.LoadOption;
import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.KwokCluster;
import io.myriad.cli.cluster.ServiceRange;
import io.myriad.cli.error.UserError;
import io.myriad.cli.imports.ImportSource;
import io.myriad.cli.kubeconfig.KubeconfigFile;
import io.myriad.cli.settings.Durations;
import io.myriad.cli.settings.Setting;

import static io.myriad.cli.CommandSpecs.command;
import static io.myriad.cli.CommandSpecs.flag;
import static io.myriad.cli.CommandSpecs.group;
import static io.myriad.cli.CommandSpecs.named;
import static io.myriad.cli.CommandSpecs.outputOption;
import static io.myriad.cli.CommandSpecs.positional;
import static io.myriad.cli.CommandSpecs.text;

/**
 * The tree of commands and their flags. It is built programmatically, which takes a third of the time that annotations
 * need.
 */
final class Commands {
    static final String NAME = "--name";
    static final String KUBECONFIG = "--kubeconfig";
    static final String CONFIG = "--config";
    static final String FROM = "--from";
    static final String FROM_SNAPSHOT = "--from-snapshot";
    static final String SERVICE_CIDR = "--service-cidr";
    static final String OUTPUT = "--output";
    static final String ALL = "--all";
    static final String FOLLOW = "--follow";
    static final String GRACEFUL = "--graceful";
    static final String KILL = "--kill";
    static final String HOST = "--host";
    static final String SERVER = "--server";
    static final String ENDPOINT = "--endpoint";
    static final String SECRET = "--secret";
    static final String TTL = "--ttl";
    static final String DEFAULT_TTL = "24h";
    static final String PRINT_JOIN_COMMAND = "--print-join-command";
    static final String YES = "--yes";
    static final String KEEP = "--keep";
    static final String SKIP_UPDATE = "--skip-update";
    static final String SEPARATE = "--separate";
    static final String CHART = "--chart";
    static final String ETCD = "--etcd";
    static final String KUBECTL = "--kubectl";
    static final String KUBE_APISERVER = "--kube-apiserver";

    /** The usage examples in the help, by command. */
    private static final Map<String, List<String>> EXAMPLES = Map.ofEntries(
            Map.entry("", List.of("myriad create cluster", "myriad status", "myriad delete cluster")),
            Map.entry("create cluster", List.of("myriad create cluster --nodes 100",
                    "myriad create cluster --nodes 12 --node-cpu 96 --node-gpus 8 --zones 3",
                    "myriad create cluster --name ha --stores 3 --apiservers 2 --controllers 2 --schedulers 2",
                    "myriad create cluster --listen 192.0.2.10 --nodes 1000 --taint",
                    "myriad create cluster --apiserver-flag audit-policy-file=policy.yaml --apiserver-flag audit-log-path=audit.log",
                    "myriad create cluster --config cluster.yaml",
                    "myriad create cluster --from prod-dump/ --name prod",
                    "myriad create cluster --from-snapshot backup.zip --name clone")),
            Map.entry("what-if", List.of("myriad what-if --from prod-dump/ --lose topology.kubernetes.io/zone=eu-1a",
                    "myriad what-if --drain pool=old --add-nodes new=40 --report drain.html",
                    "myriad what-if --upgrade pool=main --surge 1 --max-unavailable 0",
                    "myriad what-if --lose-each zone --fail-on new",
                    "myriad what-if --apply big-job.yaml --scheduling binpack.yaml --output json")),
            Map.entry("explain pending",
                    List.of("myriad explain pending", "myriad explain pending --context prod --output json")),
            Map.entry("dashboard",
                    List.of("myriad dashboard", "myriad dashboard --actions",
                            "myriad dashboard --context prod --no-browser")),
            Map.entry("top clients", List.of("myriad top clients", "myriad top clients --sort-by scanned --compose")),
            Map.entry("resume", List.of("myriad resume --name prod")),
            Map.entry("snapshot save", List.of("myriad snapshot save backup.zip",
                    "myriad snapshot save backup.zip --compose",
                    "myriad snapshot save backup.zip --release myriad --namespace myriad")),
            Map.entry("snapshot restore", List.of("myriad snapshot restore backup.zip",
                    "myriad snapshot restore backup.zip --release myriad")),
            Map.entry("snapshot status", List.of("myriad snapshot status backup.zip --output json")),
            Map.entry("debug collect", List.of("myriad debug collect", "myriad debug collect debug.zip --compose")),
            Map.entry("get kubeconfig", List.of("myriad get kubeconfig > myriad.kubeconfig")),
            Map.entry("delete cluster", List.of("myriad delete cluster --name ha")),
            Map.entry("delete clusters", List.of("myriad delete clusters one two", "myriad delete clusters --all")),
            Map.entry("scale nodes", List.of("myriad scale nodes 500", "myriad scale nodes 16 --pool gpu")),
            Map.entry("nodes fail", List.of("myriad nodes fail node-3 node-4",
                    "myriad nodes fail -l topology.kubernetes.io/zone=zone-a",
                    "myriad nodes fail myriad.io/pool=gpu --kind memory-pressure",
                    "myriad nodes fail node-3 --kind reboot --duration 2m --output json")),
            Map.entry("nodes recover",
                    List.of("myriad nodes recover node-3", "myriad nodes recover --all")),
            Map.entry("restart", List.of("myriad restart apiserver", "myriad restart store-2 --name ha --kill")),
            Map.entry("logs", List.of("myriad logs apiserver", "myriad logs scheduler -f")),
            Map.entry("kubectl", List.of("myriad kubectl get pods -A", "myriad kubectl --name ha logs deploy/web")),
            Map.entry("token create", List.of("myriad token create --print-join-command",
                    "myriad token create --name ha --ttl 2h --output json")),
            Map.entry("token list", List.of("myriad token list")),
            Map.entry("token delete", List.of("myriad token delete abcdef")),
            Map.entry("bench", List.of("myriad bench fill --pods 10000 --keep", "myriad bench list",
                    "myriad bench lease --rate 1000 --connections 100", "myriad bench clean", "myriad bench compare")),
            Map.entry("bench rollout", List.of("myriad bench rollout --deployments 5 --replicas 100",
                    "myriad bench rollout --deployments 200 --replicas 1000 --timeout 1h --skip-update --keep")),
            Map.entry("bench compare", List.of("myriad bench compare list watch --pods 50000",
                    "myriad bench compare rollout --nodes 1000 --chart rollout.svg")),
            Map.entry("export assets", List.of("myriad export assets bin && export KUBEBUILDER_ASSETS=$PWD/bin")));

    private Commands() {}

    /** Builds the root command. */
    static CommandLine commandLine() {
        CommandSpec root = group("myriad", "A Kubernetes control plane for ten thousand nodes.");
        root.addSubcommand("create", with(group("create", "Create a cluster."), "cluster", create()));
        root.addSubcommand("get",
                group("get", "Get clusters, node pools or a kubeconfig.")
                        .addSubcommand("clusters", GetClustersCommand.spec())
                        .addSubcommand("pools", getPools()).addSubcommand("kubeconfig", getKubeconfig()));
        root.addSubcommand("start",
                named(command(new StartCommand(), "Start a stopped cluster.")).addOption(waiting()));
        root.addSubcommand("stop", named(command(new StopCommand(), "Stop a cluster and keep its data.")));
        root.addSubcommand("restart", restart());
        root.addSubcommand("delete", with(with(group("delete", "Delete clusters."), "cluster", delete()), "clusters",
                deleteClusters()));
        root.addSubcommand("status",
                named(command(new StatusCommand(), "Show processes, health, leaders, ports and memory."))
                        .addOption(outputOption()));
        root.addSubcommand("dashboard", DashboardCommand.spec());
        root.addSubcommand("top", TopClientsCommand.spec());
        root.addSubcommand("logs", logs());
        root.addSubcommand("kubectl", named(group("kubectl",
                "Run kubectl against a cluster, regardless of the current context. Further arguments are passed to kubectl.")));
        root.addSubcommand("scale", with(group("scale", "Change the number of nodes."), "nodes", scaleNodes()));
        root.addSubcommand("nodes", NodeCommands.spec());
        root.addSubcommand("what-if", WhatIfCommand.spec());
        root.addSubcommand("explain", ExplainPendingCommand.spec());
        root.addSubcommand("resume",
                named(command(new ResumeCommand(), "Resume the CronJobs and autoscalers of an imported cluster."))
                        .addOption(outputOption()));
        root.addSubcommand("snapshot", SnapshotCommands.spec());
        root.addSubcommand("debug", DebugCollectCommand.spec());
        root.addSubcommand("token", token());
        root.addSubcommand("export", with(group("export", "Export files for other tools."), "assets", exportAssets()));
        root.addSubcommand("certificates", certificates());
        root.addSubcommand("bench", bench());
        root.addSubcommand("help", command(new HelpCommand(), "Show the help of a command.")
                .addPositional(PositionalParamSpec.builder().paramLabel("COMMAND").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*")
                        .description("the command, such as 'create cluster'").build()));
        root.addSubcommand("version", command(new VersionCommand(), "Print the version."));
        root.addSubcommand("completion",
                command(new CompletionCommand(), "Print a shell completion script.")
                        .addPositional(positional("SHELL", "bash, zsh or fish")));
        root.addSubcommand("train", hidden(new TrainCommand(),
                "Run a cluster through its lifecycle while the JVM records its AOT cache."));
        root.addSubcommand("prepare-test",
                hidden(new PrepareTestCommand(), "Write the files for the controllers and nodes of a test."));
        root.addSubcommand("chart", hide(ChartCommands.spec()));
        root.addSubcommand("man", hide(command(new ManCommand(), "Print the manual page.")));
        root.addOption(OptionSpec.builder("--version").versionHelp(true).description("print the version").build());
        EXAMPLES.forEach((name, examples) -> example(root, name, examples));
        return new CommandLine(root).setPosixClusteredShortOptionsAllowed(false);
    }

    /**
     * Resolves the subcommand named by the leading words, up to the first flag or argument.
     *
     * @throws UserError if there is no such command
     */
    static CommandLine find(CommandLine root, List<String> words) {
        CommandLine command = root;
        for (String word : words) {
            if (command.getSubcommands().isEmpty() || word.startsWith("-")) {
                break;
            }
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                List<String> known = command.getSubcommands().entrySet().stream()
                        .filter(entry -> !entry.getValue().getCommandSpec().usageMessage().hidden())
                        .map(Map.Entry::getKey).toList();
                throw new UserError("unknown command '" + word + "'" + Spelling.question(word, known) + " (see '"
                        + command.getCommandSpec().qualifiedName() + " --help')");
            }
            command = next;
        }
        return command;
    }

    private static void example(CommandSpec root, String name, List<String> examples) {
        CommandSpec spec = root;
        for (String word : name.isEmpty() ? new String[0] : name.split(" ")) {
            spec = Objects.requireNonNull(spec.subcommands().get(word), word).getCommandSpec();
        }
        List<String> lines = new ArrayList<>(List.of("", "Examples:"));
        examples.forEach(example -> lines.add("  " + example));
        spec.usageMessage().footer(lines.toArray(String[]::new));
    }

    private static CommandSpec create() {
        CommandSpec spec = command(new CreateCommand(), "Create a cluster and start it.");
        for (Setting setting : Setting.values()) {
            OptionSpec.Builder option = OptionSpec.builder(setting.flag()).type(String.class)
                    .paramLabel(setting.placeholder())
                    .description(
                            setting.description() + " ("
                                    + (setting.defaultValue().isEmpty() ? "" : setting.defaultValue() + "; ")
                                    + setting.variable() + ")");
            spec.addOption(setting.isSwitch()
                    ? option.arity("0..1").fallbackValue("true").build()
                    : option.build());
        }
        PoolOptions.addTo(spec);
        ServiceFlagOptions.addTo(spec);
        spec.addOption(OptionSpec.builder(CONFIG).type(Path.class).paramLabel("FILE")
                .description(
                        "a YAML file with these settings: 'apiVersion: config.myriad.io/v1alpha1', 'kind: Cluster', the names of the options that have a variable as keys, 'pools' as a list, and 'extraFlags' by service. Flags override variables, and variables override the file")
                .build());
        spec.addOption(OptionSpec.builder(FROM_SNAPSHOT).type(Path.class).paramLabel("FILE")
                .description("start with the data, keys and settings of a snapshot; other settings override its own")
                .build());
        spec.addOption(text(FROM, "SOURCE",
                "start as a copy of another cluster, without its secrets: a kubeconfig context, a YAML or JSON dump, or an etcd snapshot"));
        return spec.addOption(kubeconfig());
    }

    private static CommandSpec getPools() {
        return named(command(new GetPoolsCommand(), "List the node pools of a cluster.")).addOption(outputOption());
    }

    private static CommandSpec getKubeconfig() {
        return named(command(new GetKubeconfigCommand(), "Print a cluster's kubeconfig."));
    }

    private static CommandSpec restart() {
        return named(command(new RestartCommand(), "Restart one service of a cluster."))
                .addPositional(positional("COMPONENT", "a name from 'myriad status'"))
                .addOption(flag(GRACEFUL, "shut the service down gracefully, as in an upgrade (default)"))
                .addOption(flag(KILL, "kill the service to simulate a crash"))
                .addOption(
                        waiting("how long to wait for the service to be ready, such as 90s or 2m; 0s does not wait"));
    }

    private static CommandSpec delete() {
        return named(
                command(new DeleteCommand(), "Delete a cluster with its processes, data and kubeconfig entries."))
                .addOption(flag(ALL, "delete all clusters"))
                .addOption(kubeconfig());
    }

    private static CommandSpec deleteClusters() {
        return command(new DeleteCommand(), "Delete several clusters.")
                .addPositional(PositionalParamSpec.builder().paramLabel("NAME").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*").description("names of the clusters")
                        .build())
                .addOption(OptionSpec.builder("-A", ALL).type(boolean.class).arity("0")
                        .description("delete all clusters").build())
                .addOption(kubeconfig());
    }

    private static CommandSpec logs() {
        return named(command(new LogsCommand(), "Print the log of a service."))
                .addPositional(positional("COMPONENT", "a name from 'myriad status', or 'supervisor'"))
                .addOption(OptionSpec.builder("-f", FOLLOW).type(boolean.class).arity("0")
                        .description("follow the log").build());
    }

    private static CommandSpec scaleNodes() {
        return named(command(new ScaleNodesCommand(), "Change the number of nodes of a pool."))
                .addPositional(positional("N", "the new number of nodes"))
                .addOption(text(ScaleNodesCommand.POOL, "NAME", "a name from 'myriad get pools' (default)"))
                .addOption(waiting());
    }

    private static OptionSpec waiting() {
        return waiting(Setting.WAIT.description());
    }

    private static OptionSpec waiting(String description) {
        return text(Setting.WAIT.flag(), Setting.WAIT.placeholder(),
                description + " (" + Setting.WAIT.defaultValue() + ")");
    }

    private static CommandSpec token() {
        CommandSpec create = named(command(new TokenCreateCommand(), "Create a token and print it."))
                .addOption(text(TTL, Setting.WAIT.placeholder(),
                        "lifetime of the token, such as 30m; 0 means it never expires (" + DEFAULT_TTL + ")"))
                .addOption(flag(PRINT_JOIN_COMMAND, "print the full 'kubeadm join' command instead of only the token"))
                .addOption(outputOption());
        CommandSpec list = named(command(new TokenListCommand(), "List the tokens.")).addOption(outputOption());
        CommandSpec delete = named(command(new TokenDeleteCommand(), "Delete a token."))
                .addPositional(positional("TOKEN", "the token or its ID, which is the first six characters"));
        return with(
                with(with(group("token", "Manage the bootstrap tokens with which real nodes join a cluster."), "create",
                        create), "list", list),
                "delete", delete);
    }

    private static CommandSpec exportAssets() {
        return command(new ExportAssetsCommand(),
                "Write executables named 'etcd' and 'kube-apiserver', and a link to kubectl, as envtest expects them in KUBEBUILDER_ASSETS.")
                .addPositional(positional("DIR", "the output directory"));
    }

    private static CommandSpec bench() {
        CommandSpec bench = group("bench",
                "Put load on a cluster and measure it. The exit code is 2 if a Kubernetes service level objective is violated.");
        for (Load load : Load.values()) {
            CommandSpec spec = command(load == Load.COMPARE ? new BenchCompareCommand() : new BenchCommand(load),
                    load.description());
            addLoadOptions(spec, load, "");
            switch (load) {
                case FILL -> spec.addOption(flag(KEEP, "keep the objects in the cluster for later loads"));
                case KUBECTL -> spec.addOption(program(KUBECTL));
                case ROLLOUT -> spec.addOption(flag(SKIP_UPDATE, "do not make the rolling update"))
                        .addOption(flag(KEEP, "keep the Deployments in the cluster"));
                case COMPARE -> addCompareOptions(spec);
                default -> {
                    // The other loads have only the common options.
                }
            }
            bench.addSubcommand(load.key(), spec
                    .addOption(OptionSpec.builder(KUBECONFIG).type(Path.class).paramLabel("FILE")
                            .description("kubeconfig file whose current context is the cluster under test ("
                                    + (load == Load.COMPARE
                                            ? "a new cluster"
                                            : "the files of $KUBECONFIG, merged, or ~/.kube/config")
                                    + ")")
                            .build())
                    .addOption(flag(YES, "do not ask for confirmation before putting load on a remote server"))
                    .addOption(outputOption()));
        }
        return bench;
    }

    private static void addLoadOptions(CommandSpec spec, Load load, String prefix) {
        load.defaults().forEach((option, preset) -> spec.addOption(text(option.flag(), option.placeholder(),
                prefix + option.description() + " ("
                        + (preset.equals(Load.OF_EACH) ? "each load's own default" : preset)
                        + (option == LoadOption.ROUNDS ? "; rollout: " + BenchCompareRollout.DEFAULT_ROUNDS : "")
                        + ")")));
    }

    private static void addCompareOptions(CommandSpec spec) {
        addLoadOptions(spec, Load.ROLLOUT, "rollout: ");
        spec.addOption(flag(SKIP_UPDATE, "rollout: do not make the rolling update"))
                .addOption(flag(SEPARATE, "rollout: run each service of Myriad in its own process"))
                .addOption(OptionSpec.builder(CHART).type(Path.class).paramLabel("FILE")
                        .description("rollout: write an SVG chart of the ready pods over time").build())
                .addPositional(PositionalParamSpec.builder().paramLabel("LOAD").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*")
                        .description("the loads to compare with kube-apiserver, such as 'list' (all except 'kubectl'); "
                                + "or 'rollout', to compare with a whole cluster of kwokctl")
                        .build());
        KwokCluster.PROGRAMS.forEach(name -> spec.addOption(program("--" + name)));
    }

    private static OptionSpec program(String flag) {
        return OptionSpec.builder(flag).type(Path.class).paramLabel("FILE")
                .description("path of the executable (from the PATH, or built by tests/upstream/build.sh)").build();
    }

    private static CommandSpec certificates() {
        return named(command(new CertificatesCommand(),
                "Generate certificates and kubeconfig files for services that run elsewhere, such as in containers."))
                .addPositional(positional("DIR", "the output directory"))
                .addOption(OptionSpec.builder(HOST).type(List.class).auxiliaryTypes(String.class).arity("1")
                        .paramLabel("HOST")
                        .description("a DNS name or IP address of the services; can be repeated")
                        .build())
                .addOption(text(SECRET, "NAME", "store the files in this Secret; only in a pod"))
                .addOption(OptionSpec.builder(SERVER).type(String.class).paramLabel("URL").required(true)
                        .description("URL of the API server for the kubeconfig files").build())
                .addOption(text(ENDPOINT, "HOST:PORT",
                        "API server endpoint for nodes that join with kubeadm (taken from --server)"))
                .addOption(text(SERVICE_CIDR, "CIDR", "the API server's --service-cluster-ip-range ("
                        + ServiceRange.DEFAULT.text() + ")"));
    }

    private static CommandSpec hidden(Action action, String description) {
        return hide(command(action, description).addPositional(positional("DIR", "the output directory")));
    }

    private static CommandSpec hide(CommandSpec spec) {
        spec.usageMessage().hidden(true);
        return spec;
    }

    private static CommandSpec with(CommandSpec group, String name, CommandSpec command) {
        return group.addSubcommand(name, command);
    }

    private static OptionSpec kubeconfig() {
        return OptionSpec.builder(KUBECONFIG).type(Path.class).paramLabel("FILE")
                .description(
                        "the kubeconfig file to update (the first file of $KUBECONFIG that exists, or ~/.kube/config)")
                .build();
    }

    static OptionSpec sourceKubeconfig() {
        return OptionSpec.builder(KUBECONFIG).type(Path.class).paramLabel("FILE")
                .description(
                        "the kubeconfig file with the context (the files of $KUBECONFIG, merged, or ~/.kube/config)")
                .build();
    }

    /** Returns the kubeconfig files in which contexts are looked up. */
    static List<Path> kubeconfigs(ParseResult arguments, Session session) {
        return KubeconfigFile.sources(file(arguments, KUBECONFIG), session.environment());
    }

    static ImportSource importSource(ParseResult arguments, Session session) throws IOException {
        return ImportSource.of(arguments.matchedOptionValue(FROM, ""), kubeconfigs(arguments, session));
    }

    /** Returns the running cluster of {@code --name}; empty if the option names another cluster instead. */
    static Optional<Cluster> localUnless(String option, ParseResult arguments, Session session) throws IOException {
        refuseBoth(option, NAME, arguments);
        if (arguments.hasMatchedOption(option)) {
            return Optional.empty();
        }
        if (arguments.hasMatchedOption(KUBECONFIG)) {
            throw new UserError(KUBECONFIG + " needs " + option + " with the name of a context");
        }
        try {
            return Optional.of(session.clusters().loadRunning(clusterName(arguments, session)).cluster());
        } catch (UserError e) {
            throw new UserError(e.getMessage() + " (choose another one with " + NAME + " or " + option + ")", e);
        }
    }

    static void refuseBoth(String option, String other, ParseResult arguments) {
        if (arguments.hasMatchedOption(option) && arguments.hasMatchedOption(other)) {
            throw new UserError(option + " and " + other + " cannot be combined");
        }
    }

    /** Returns the cluster settings that were given as flags. */
    static Map<Setting, String> settings(ParseResult arguments) {
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            if (arguments.hasMatchedOption(setting.flag())) {
                flags.put(setting, arguments.matchedOptionValue(setting.flag(), setting.defaultValue()));
            }
        }
        return flags;
    }

    /** Returns the name of the target cluster, and says so if that is the default although kubectl uses another. */
    static String clusterName(ParseResult arguments, Session session) {
        return givenName(arguments, session).orElseGet(() -> {
            String name = Setting.NAME.defaultValue();
            session.clusters().currentInsteadOf(name, kubeconfigs(arguments, session))
                    .ifPresent(other -> session.progress().line("This command acts on cluster \"" + name
                            + "\", but kubectl uses \"" + other + "\". For that one, add " + NAME + " " + other
                            + " or set " + Setting.NAME.variable() + "=" + other + "."));
            return name;
        });
    }

    /** Returns the name of the target cluster: from the flag, else the environment variable, else the default. */
    static String clusterNameQuietly(ParseResult arguments, Session session) {
        return givenName(arguments, session).orElse(Setting.NAME.defaultValue());
    }

    private static Optional<String> givenName(ParseResult arguments, Session session) {
        String flag = arguments.matchedOptionValue(NAME, "");
        if (!flag.isEmpty()) {
            return Optional.of(Setting.NAME.check(flag, NAME));
        }
        String variable = session.environment().getOrDefault(Setting.NAME.variable(), "");
        return variable.isEmpty()
                ? Optional.empty()
                : Optional.of(Setting.NAME.check(variable, Setting.NAME.variable()));
    }

    /** Returns the value of an option that names a file. */
    static Optional<Path> file(ParseResult arguments, String option) {
        Path none = null;
        return Optional.ofNullable(arguments.matchedOptionValue(option, none));
    }

    /** Returns the value of {@code --wait}: how long to wait for the cluster to become ready. */
    static Duration waitLimit(ParseResult arguments) {
        return waitLimit(arguments, Setting.WAIT.defaultValue());
    }

    static Duration waitLimit(ParseResult arguments, String defaultValue) {
        String wait = Setting.WAIT.check(arguments.matchedOptionValue(Setting.WAIT.flag(), defaultValue),
                Setting.WAIT.flag());
        return Durations.parse(wait).orElse(Duration.ZERO);
    }

    /** Returns the positional argument. */
    static String argument(ParseResult arguments) {
        return arguments.matchedPositionalValue(0, "");
    }

    /** Whether a boolean flag is set. */
    static boolean isSet(ParseResult arguments, String option) {
        return arguments.matchedOptionValue(option, false);
    }

    /** Returns the output format. */
    static OutputFormat output(ParseResult arguments) {
        return arguments.matchedOptionValue(OUTPUT, OutputFormat.text);
    }

    /** The output formats. The constants' names are the values of {@code --output}. */
    enum OutputFormat {
        text, json
    }
}
