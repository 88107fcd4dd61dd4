package io.myriad.cli.inspect;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.FailureEvent;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.kubeconfig.UserKubeconfig;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code explain pending}: groups the pending pods of a running cluster by workload and cause. */
public final class ExplainPendingCommand implements Action {
    private static final String CONTEXT = "--context";

    public static CommandSpec spec() {
        return group("explain", "Explain the state of a cluster.").addSubcommand("pending",
                named(command(new ExplainPendingCommand(), "Group the pending pods by workload and cause."))
                        .addOption(text(CONTEXT, "NAME",
                                "a kubeconfig context of any Kubernetes cluster (the cluster of --name)"))
                        .addOption(CommandSpecs.sourceKubeconfig()).addOption(outputOption()));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        try (ApiClient client = client(arguments, session)) {
            List<PendingGroup> groups = PendingGroup.of(FailureEvent.explain(read(client), failures(client)));
            session.terminal().out().print(switch (Arguments.output(arguments)) {
                case json -> Json.of(Map.of("pending", groups)) + "\n";
                case text -> groups.isEmpty() ? "No pod is pending.\n" : table(groups);
            });
        }
    }

    private static String table(List<PendingGroup> groups) {
        TextTable table = new TextTable("NAMESPACE", "WORKLOAD", "PODS", "CAUSE");
        groups.forEach(group -> table.row(group.workload().namespace(), group.workload().reference(),
                String.valueOf(group.pods()), group.cause()));
        return table.toString();
    }

    /** Events only add causes, so the permission to list them is optional. */
    private static List<FailureEvent> failures(ApiClient client) {
        try {
            return FailureEvent.REASONS.stream().flatMap(reason -> Lists
                    .all(client, ApiPath.of(Resources.EVENTS), Selection.fields("reason=" + reason), FailureEvent::of)
                    .stream()).toList();
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.FORBIDDEN || e.status().reason() == StatusReason.NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    private static ApiClient client(ParseResult arguments, Session session) throws IOException {
        Optional<Cluster> local = Arguments.localUnless(CONTEXT, arguments, session);
        return local.isPresent()
                ? AdminClients.of(local.get())
                : ApiClient.create(UserKubeconfig.read(Arguments.kubeconfigs(arguments, session),
                        arguments.matchedOptionValue(CONTEXT, ""), "myriad"), new CompositeMeterRegistry());
    }

    /** Of the running pods, only those of StatefulSets matter: on a lost node, they hold up their replacements. */
    private static ClusterSnapshot read(ApiClient client) {
        List<PodInfo> pods = Stream.of(Selection.fields("status.phase=Pending"),
                new Selection("statefulset.kubernetes.io/pod-name", "status.phase=Running", false))
                .flatMap(selection -> Lists.all(client, ApiPath.of(Resources.PODS), selection, PodInfo::of).stream())
                .toList();
        return ClusterSnapshot.of(pods,
                Lists.all(client, ApiPath.of(Resources.NODES), Selection.ALL, node -> NodeInfo.of(node, List.of())),
                ControllerInfo.RESOURCES.stream()
                        .flatMap(resource -> Lists.all(client, ApiPath.of(resource), Selection.ALL, ControllerInfo::of)
                                .stream())
                        .toList());
    }
}
