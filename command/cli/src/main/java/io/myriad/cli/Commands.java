package io.myriad.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import io.myriad.cli.assets.ExportAssetsCommand;
import io.myriad.cli.assets.PrepareTestCommand;
import io.myriad.cli.bench.BenchCommands;
import io.myriad.cli.check.CheckOperatorCommand;
import io.myriad.cli.cluster.CreateCommand;
import io.myriad.cli.cluster.DeleteCommand;
import io.myriad.cli.cluster.RestartCommand;
import io.myriad.cli.cluster.ResumeCommand;
import io.myriad.cli.cluster.StartCommand;
import io.myriad.cli.cluster.StopCommand;
import io.myriad.cli.containers.CertificatesCommand;
import io.myriad.cli.containers.ChartCommands;
import io.myriad.cli.containers.ComposeRollCommand;
import io.myriad.cli.dashboard.DashboardCommand;
import io.myriad.cli.debug.DebugCollectCommand;
import io.myriad.cli.help.CompletionCommand;
import io.myriad.cli.help.HelpCommand;
import io.myriad.cli.help.ManCommand;
import io.myriad.cli.help.VersionCommand;
import io.myriad.cli.inspect.ExplainPendingCommand;
import io.myriad.cli.inspect.GetClustersCommand;
import io.myriad.cli.inspect.GetKubeconfigCommand;
import io.myriad.cli.inspect.GetPoolsCommand;
import io.myriad.cli.inspect.LogsCommand;
import io.myriad.cli.inspect.StatusCommand;
import io.myriad.cli.inspect.TopClientsCommand;
import io.myriad.cli.nodes.NodeCommands;
import io.myriad.cli.nodes.ScaleNodesCommand;
import io.myriad.cli.rotate.EncryptCommand;
import io.myriad.cli.rotate.RotateAdminCommand;
import io.myriad.cli.rotate.RotateCaCommand;
import io.myriad.cli.scale.ScaleClusterCommand;
import io.myriad.cli.snapshot.SnapshotCommands;
import io.myriad.cli.store.FinalizeUpgradeCommand;
import io.myriad.cli.store.RecoverCommand;
import io.myriad.cli.throttle.ThrottleCommand;
import io.myriad.cli.token.TokenCommands;
import io.myriad.cli.whatif.CheckManifestsCommand;
import io.myriad.cli.whatif.WhatIfCommand;

import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.named;

/**
 * The tree of commands. Each declares its own flags programmatically, which takes a third of the time that annotations
 * need.
 */
final class Commands {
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
            Map.entry("check manifests", List.of("myriad check manifests charts/shop --since origin/main",
                    "myriad check manifests overlays/prod --since HEAD~1 --cluster prod-dump/",
                    "myriad check manifests charts/shop --old shop-1.2.0.tgz --values prod.yaml --output sarif")),
            Map.entry("check operator", List.of(
                    "myriad check operator --manifests config/ --sample shop.yaml -- ./bin/manager",
                    "myriad check operator --manifests k8s/ --sample shop.yaml --only permissions --write-rbac rbac.yaml -- java -jar operator.jar",
                    "myriad check operator --manifests config/ --sample shop.yaml --replay crash:3 -- ./bin/manager")),
            Map.entry("explain pending",
                    List.of("myriad explain pending", "myriad explain pending --context prod --output json")),
            Map.entry("dashboard",
                    List.of("myriad dashboard", "myriad dashboard --actions",
                            "myriad dashboard --context prod --no-browser")),
            Map.entry("top clients", List.of("myriad top clients", "myriad top clients --sort-by scanned --compose")),
            Map.entry("throttle", List.of("myriad throttle system:serviceaccount:monitoring:agent",
                    "myriad throttle jane --block --release myriad", "myriad throttle jane --undo", "myriad throttle")),
            Map.entry("resume", List.of("myriad resume --name prod")),
            Map.entry("snapshot save", List.of("myriad snapshot save backup.zip",
                    "myriad snapshot save backup.zip.age --compose --recipient \"$(age-keygen -y key.txt)\"",
                    "myriad snapshot save backup.zip --release myriad --namespace myriad")),
            Map.entry("snapshot restore", List.of("myriad snapshot restore backup.zip",
                    "myriad snapshot restore backup.zip --release myriad --encryption-keys keys.yaml --restore-credentials")),
            Map.entry("snapshot schedule",
                    List.of("myriad snapshot schedule ~/backups --every 1h --keep 48",
                            "myriad snapshot schedule --off")),
            Map.entry("encrypt",
                    List.of("myriad encrypt --export keys.yaml", "myriad encrypt --export keys.yaml --compose")),
            Map.entry("rotate admin", List.of("myriad rotate admin", "myriad rotate admin --release myriad")),
            Map.entry("rotate ca", List.of("myriad rotate ca", "myriad rotate ca --finish")),
            Map.entry("scale cluster",
                    List.of("myriad scale cluster --stores 3 --apiservers 2 --controllers 2 --schedulers 2",
                            "myriad scale cluster --stores 5 --compose")),
            Map.entry("snapshot status", List.of("myriad snapshot status backup.zip --output json")),
            Map.entry("recover",
                    List.of("myriad recover --dry-run", "myriad recover",
                            "myriad recover --release myriad --member myriad-store-2")),
            Map.entry("finalize-upgrade",
                    List.of("myriad finalize-upgrade --dry-run", "myriad finalize-upgrade --compose")),
            Map.entry("debug collect", List.of("myriad debug collect", "myriad debug collect debug.zip --compose")),
            Map.entry("get kubeconfig", List.of("myriad get kubeconfig > myriad.kubeconfig",
                    "myriad get kubeconfig --user jane --group payments --ttl 8h > jane.kubeconfig")),
            Map.entry("delete cluster", List.of("myriad delete cluster --name ha")),
            Map.entry("delete clusters", List.of("myriad delete clusters one two", "myriad delete clusters --all")),
            Map.entry("scale nodes", List.of("myriad scale nodes 500", "myriad scale nodes 16 --pool gpu")),
            Map.entry("nodes fail", List.of("myriad nodes fail node-3 node-4",
                    "myriad nodes fail -l topology.kubernetes.io/zone=zone-a",
                    "myriad nodes fail myriad.io/pool=gpu --kind memory-pressure",
                    "myriad nodes fail node-3 --kind reboot --duration 2m --output json")),
            Map.entry("nodes recover",
                    List.of("myriad nodes recover node-3", "myriad nodes recover --all")),
            Map.entry("restart",
                    List.of("myriad restart apiserver", "myriad restart --rolling --name ha",
                            "myriad restart store-2 --name ha --kill")),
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
            Map.entry("bench upgrade", List.of("myriad bench upgrade --nodes 10000 --pods 40000 --shape production",
                    "myriad bench upgrade --kill", "myriad bench upgrade --kubeconfig ~/.kube/config --pods 0")),
            Map.entry("bench storm",
                    List.of("myriad bench storm scans lists --nodes 10000 --pods 40000 --shape production",
                            "myriad bench storm --agent agent.yaml --nodes 10000",
                            "myriad bench storm --watches 5000")),
            Map.entry("bench idle", List.of("myriad bench idle --duration 30s")),
            Map.entry("bench compare", List.of("myriad bench compare list watch --pods 50000",
                    "myriad bench compare rollout --nodes 1000 --chart rollout.svg")),
            Map.entry("export assets", List.of("myriad export assets bin && export KUBEBUILDER_ASSETS=$PWD/bin")));

    private Commands() {}

    /** Builds the root command. */
    static CommandLine commandLine() {
        CommandSpec root = group("myriad", "A Kubernetes control plane for ten thousand nodes.");
        root.addSubcommand("create",
                group("create", "Create a cluster.").addSubcommand("cluster", CreateCommand.spec()));
        root.addSubcommand("get",
                group("get", "Get clusters, node pools or a kubeconfig.")
                        .addSubcommand("clusters", GetClustersCommand.spec())
                        .addSubcommand("pools", GetPoolsCommand.spec())
                        .addSubcommand("kubeconfig", GetKubeconfigCommand.spec()));
        root.addSubcommand("start", StartCommand.spec());
        root.addSubcommand("stop", StopCommand.spec());
        root.addSubcommand("restart", RestartCommand.spec());
        root.addSubcommand("delete", group("delete", "Delete clusters.")
                .addSubcommand("cluster", DeleteCommand.clusterSpec())
                .addSubcommand("clusters", DeleteCommand.clustersSpec()));
        root.addSubcommand("status", StatusCommand.spec());
        root.addSubcommand("dashboard", DashboardCommand.spec());
        root.addSubcommand("top", TopClientsCommand.spec());
        root.addSubcommand("throttle", ThrottleCommand.spec());
        root.addSubcommand("logs", LogsCommand.spec());
        root.addSubcommand("kubectl", named(group("kubectl",
                "Run kubectl against a cluster, regardless of the current context. Further arguments are passed to kubectl.")));
        root.addSubcommand("scale",
                group("scale", "Change the number of nodes or of replicas.")
                        .addSubcommand("nodes", ScaleNodesCommand.spec())
                        .addSubcommand("cluster", ScaleClusterCommand.spec()));
        root.addSubcommand("nodes", NodeCommands.spec());
        root.addSubcommand("what-if", WhatIfCommand.spec());
        root.addSubcommand("check",
                CheckOperatorCommand.spec().addSubcommand("manifests", CheckManifestsCommand.spec()));
        root.addSubcommand("explain", ExplainPendingCommand.spec());
        root.addSubcommand("resume", ResumeCommand.spec());
        root.addSubcommand("snapshot", SnapshotCommands.spec());
        root.addSubcommand("encrypt", EncryptCommand.spec());
        root.addSubcommand("rotate",
                group("rotate", "Replace credentials.").addSubcommand("admin", RotateAdminCommand.spec())
                        .addSubcommand("ca", RotateCaCommand.spec()));
        root.addSubcommand("recover", RecoverCommand.spec());
        root.addSubcommand("finalize-upgrade", FinalizeUpgradeCommand.spec());
        root.addSubcommand("debug", DebugCollectCommand.spec());
        root.addSubcommand("token", TokenCommands.spec());
        root.addSubcommand("export",
                group("export", "Export files for other tools.").addSubcommand("assets", ExportAssetsCommand.spec()));
        root.addSubcommand("certificates", CertificatesCommand.spec());
        root.addSubcommand("bench", BenchCommands.spec(Myriad::run));
        root.addSubcommand("help", HelpCommand.spec());
        root.addSubcommand("version", VersionCommand.spec());
        root.addSubcommand("completion", CompletionCommand.spec());
        root.addSubcommand("train", hide(TrainCommand.spec()));
        root.addSubcommand("prepare-test", hide(PrepareTestCommand.spec()));
        root.addSubcommand("chart", hide(ChartCommands.spec()));
        root.addSubcommand("compose-roll", hide(ComposeRollCommand.spec()));
        root.addSubcommand("man", hide(ManCommand.spec()));
        root.addOption(OptionSpec.builder("--version").versionHelp(true).description("print the version").build());
        EXAMPLES.forEach((name, examples) -> example(root, name, examples));
        return new CommandLine(root).setPosixClusteredShortOptionsAllowed(false);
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

    private static CommandSpec hide(CommandSpec spec) {
        spec.usageMessage().hidden(true);
        return spec;
    }
}
