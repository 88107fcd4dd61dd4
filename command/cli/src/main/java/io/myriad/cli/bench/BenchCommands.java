package io.myriad.cli.bench;

import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.peer.KwokCluster;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.storm.Storm;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.text;

/** The commands below {@code bench}, and their flags. */
public final class BenchCommands {
    static final String YES = "--yes";
    static final String KEEP = "--keep";
    static final String SKIP_UPDATE = "--skip-update";
    static final String SEPARATE = "--separate";
    static final String COMPARE = "--compare";
    static final String CHART = "--chart";
    static final String ETCD = "--etcd";
    static final String KUBECTL = "--kubectl";
    static final String KUBE_APISERVER = "--kube-apiserver";
    private static final String ROUNDS_OF_OTHERS = "; rollout: " + BenchCompareRollout.DEFAULT_ROUNDS + "; custom: "
            + BenchCompareCommand.CUSTOM_ROUNDS + "; matrix: " + BenchCompareMatrix.DEFAULT_ROUNDS;

    private BenchCommands() {}

    /** Returns the group, whose comparisons create and delete their clusters with the runner. */
    public static CommandSpec spec(CommandRunner myriad) {
        CommandSpec bench = group("bench",
                "Put load on a cluster and measure it. The exit code is 2 if a Kubernetes service level objective is violated.");
        for (Load load : Load.values()) {
            CommandSpec spec = command(switch (load) {
                case COMPARE -> new BenchCompareCommand(myriad);
                case UPGRADE -> new BenchUpgradeCommand(myriad);
                case DAY -> new BenchDayCommand(myriad);
                case STORM -> new BenchStormCommand(myriad);
                default -> new BenchCommand(load);
            }, load.description());
            addLoadOptions(spec, load, "");
            switch (load) {
                case FILL, CUSTOM -> spec.addOption(flag(KEEP, "keep the objects in the cluster for later loads"));
                case KUBECTL, DESCRIBE -> spec.addOption(program(KUBECTL));
                case ROLLOUT -> addRolloutOptions(spec, "").addOption(program(KUBECTL))
                        .addOption(flag(KEEP, "keep the Deployments in the cluster"));
                case UPGRADE -> addUpgradeOptions(spec);
                case DAY -> addDayOptions(spec);
                case STORM -> addStormOptions(spec);
                case COMPARE -> addCompareOptions(spec);
                default -> {
                    // The other loads have only the common options.
                }
            }
            bench.addSubcommand(load.key(), spec
                    .addOption(OptionSpec.builder(Arguments.KUBECONFIG).type(Path.class).paramLabel("FILE")
                            .description("kubeconfig file whose current context is the cluster under test ("
                                    + (load == Load.COMPARE || load == Load.UPGRADE || load == Load.DAY
                                            ? "a new cluster"
                                            : (load == Load.STORM
                                                    ? "for a storm or --agent a new cluster, otherwise "
                                                    : "") + "the files of $KUBECONFIG, merged, or ~/.kube/config")
                                    + ")")
                            .build())
                    .addOption(flag(YES, "do not ask for confirmation before putting load on a remote server"))
                    .addOption(outputOption()));
        }
        return bench;
    }

    private static void addLoadOptions(CommandSpec spec, Load load, String prefix) {
        load.defaults().forEach((option, preset) -> spec.addOption(text(option.flag(), option.placeholder(),
                (option == LoadOption.TIMEOUT ? prefix.replace(":", ", custom:") : prefix) + option.description()
                        + " (" + (preset.equals(Load.OF_EACH) ? "each load's own default" : preset)
                        + (option == LoadOption.ROUNDS ? ROUNDS_OF_OTHERS : "")
                        + ")")));
    }

    private static CommandSpec addRolloutOptions(CommandSpec spec, String prefix) {
        return spec.addOption(flag(SKIP_UPDATE, prefix + "do not make the rolling update"))
                .addOption(shape(prefix));
    }

    private static OptionSpec shape(String prefix) {
        return text(Shape.FLAG, "minimal|production", prefix + "pods with one small container, or whole "
                + "applications with large pods, on simulated nodes that get images and zones (minimal)");
    }

    private static void addUpgradeOptions(CommandSpec spec) {
        spec.addOption(text(Shape.FLAG, "minimal|production|company",
                "pods with one small container, whole applications "
                        + "with large pods, or teams of 200 such pods in namespaces of their own (minimal)"))
                .addOption(flag(BenchUpgradeCommand.KILL,
                        "kill each process during a rolling update of the pods, then delete one store member's data"))
                .addOption(text(BenchUpgradeCommand.COMMAND, "COMMAND", "shell command that replaces the processes, "
                        + "such as 'docker/rolling-update --force --no-build' (a rolling restart of a local cluster)"))

                .addOption(flag(KEEP, "keep the objects in the cluster of --kubeconfig"))
                .addOption(flag(COMPARE,
                        "use only stores and API servers, and compare with three members of etcd and two kube-apiservers"))
                .addOption(program(ETCD)).addOption(program(KUBE_APISERVER));
    }

    private static void addStormOptions(CommandSpec spec) {
        spec.addPositional(PositionalParamSpec.builder().paramLabel("STORM").type(List.class)
                .auxiliaryTypes(String.class).index("0..*").arity("0..*")
                .description("the storms to run, one after the other: " + Storm.keys()).build())
                .addOption(OptionSpec.builder(BenchStormCommand.AGENT).type(Path.class).paramLabel("FILE")
                        .description("YAML file with the requests of an agent, of which each node gets a copy").build())
                .addOption(shape("")).addOption(flag(KEEP, "keep the pods in the cluster of --kubeconfig"))
                .addOption(
                        flag(COMPARE, "run the storms on one process and on a whole cluster of kwokctl, and compare"));
        KwokCluster.PROGRAMS.forEach(name -> spec.addOption(program("--" + name)));
    }

    private static void addDayOptions(CommandSpec spec) {
        spec.addOption(flag(KEEP, "keep the objects in the cluster of --kubeconfig"))
                .addOption(flag(COMPARE, "run the steps on a whole cluster of kwokctl too, and compare"));
        KwokCluster.PROGRAMS.forEach(name -> spec.addOption(program("--" + name)));
    }

    private static void addCompareOptions(CommandSpec spec) {
        addLoadOptions(spec, Load.ROLLOUT, "rollout: ");
        spec.addOption(text(LoadOption.OBJECTS.flag(), LoadOption.OBJECTS.placeholder(), "custom: "
                + LoadOption.OBJECTS.description() + " (" + Load.CUSTOM.defaults().get(LoadOption.OBJECTS) + ")"));
        addRolloutOptions(spec, "rollout: ")
                .addOption(flag(SEPARATE, "rollout, matrix: run each service of Myriad in its own process"))
                .addOption(OptionSpec.builder(BenchCompareMatrix.MATRIX).type(Path.class).paramLabel("FILE")
                        .description(
                                "compare the CPU time and p99 of the requests that this YAML file describes, in rounds of "
                                        + BenchCompareMatrix.DEFAULT_DURATION + " by default")
                        .build())
                .addOption(text(LoadOption.WARMUP.flag(), LoadOption.WARMUP.placeholder(),
                        "matrix: " + LoadOption.WARMUP.description() + " (" + BenchCompareMatrix.DEFAULT_WARMUP + ")"))
                .addOption(OptionSpec.builder(CHART).type(Path.class).paramLabel("FILE")
                        .description("rollout: write an SVG chart of the ready pods over time").build())
                .addPositional(PositionalParamSpec.builder().paramLabel("LOAD").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*")
                        .description("the loads to compare with kube-apiserver, such as 'list' (all except 'kubectl'); "
                                + "or 'custom'; or 'rollout', to compare with a whole cluster of kwokctl")
                        .build());
        KwokCluster.PROGRAMS.forEach(name -> spec.addOption(program("--" + name)));
    }

    private static OptionSpec program(String flag) {
        return OptionSpec.builder(flag).type(Path.class).paramLabel("FILE")
                .description("path of the executable (from the PATH, or built by tests/upstream/build.sh)").build();
    }
}
