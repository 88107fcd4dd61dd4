package io.myriad.cli.nodes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.command.Spelling;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.client.NodeCount;
import io.myriad.local.client.NodeOutages;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.model.simulation.NodeOutage;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code nodes fail SELECTOR} and {@code nodes recover SELECTOR}. */
public final class NodeCommands {
    private static final String KIND = "--kind";
    private static final String DURATION = "--duration";
    private static final String SELECTOR = "--selector";
    /** The resource in kubectl's {@code node/NAME}. */
    private static final Pattern RESOURCE_PREFIX = Pattern.compile("^(nodes?|no)/");

    private NodeCommands() {}

    public static CommandSpec spec() {
        CommandSpec fail = selecting(command(NodeCommands::fail, "Start an outage of simulated nodes."))
                .addOption(text(KIND, "KIND", "one of " + String.join(", ", NodeOutage.texts()) + " ("
                        + NodeOutage.UNREACHABLE.text() + ")"))
                .addOption(text(DURATION, "DURATION",
                        "how long a reboot takes, such as 90s or 2m (" + NodeOutage.REBOOT_SECONDS_DEFAULT + "s)"));
        CommandSpec recover = selecting(command(NodeCommands::recover, "End the outage of simulated nodes."))
                .addOption(CommandSpecs.flag(Arguments.ALL, "end the outages of all simulated nodes"));
        return group("nodes", "Make simulated nodes fail and recover.").addSubcommand("fail", fail)
                .addSubcommand("recover", recover);
    }

    private static CommandSpec selecting(CommandSpec spec) {
        return named(spec).addOption(outputOption())
                .addOption(OptionSpec.builder("-l", SELECTOR).type(List.class).auxiliaryTypes(String.class).arity("1")
                        .paramLabel("SELECTOR").description("a label selector, as in kubectl").build())
                .addPositional(PositionalParamSpec.builder().paramLabel("SELECTOR").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("0..*")
                        .description(
                                "NAME or node/NAME, or a label selector such as topology.kubernetes.io/zone=zone-a")
                        .build());
    }

    private static void fail(ParseResult arguments, Session session) throws IOException, InterruptedException {
        NodeOutage outage = kind(arguments.matchedOptionValue(KIND, NodeOutage.UNREACHABLE.text()));
        Duration duration = duration(arguments, outage);
        List<String> selectors = selectors(arguments);
        try (ApiClient client = client(arguments, session)) {
            List<String> nodes = new NodeOutages(client).fail(withPlainNames(selectors, client), outage, duration);
            print(arguments, session, nodes, outage.text(), "Started the outage '" + outage.text() + "' of ");
        }
        if (outage == NodeOutage.UNREACHABLE && Arguments.output(arguments) == Arguments.OutputFormat.text) {
            session.progress().line("An unreachable node stays Ready until its heartbeats are missed, by default for"
                    + " about 50 seconds. " + KIND + " not-ready takes effect at once.");
        }
    }

    private static void recover(ParseResult arguments, Session session) throws IOException, InterruptedException {
        List<String> selectors = selectors(arguments);
        try (ApiClient client = client(arguments, session)) {
            List<String> nodes = new NodeOutages(client)
                    .recover(selectors.isEmpty() ? allInOutage(client) : withPlainNames(selectors, client));
            print(arguments, session, nodes, null, "Ended the outage of ");
        }
    }

    private static NodeOutage kind(String text) {
        NodeOutage outage = NodeOutage.of(text);
        if (outage == null) {
            throw new UserError(
                    KIND + " must be one of " + String.join(", ", NodeOutage.texts()) + ", not '" + text + "'"
                            + Spelling.question(text, NodeOutage.texts()));
        }
        return outage;
    }

    private static @Nullable Duration duration(ParseResult arguments, NodeOutage outage) {
        if (!arguments.hasMatchedOption(DURATION)) {
            return null;
        }
        if (outage != NodeOutage.REBOOT) {
            throw new UserError(
                    DURATION + " needs " + KIND + " reboot; other outages last until 'myriad nodes recover'");
        }
        String text = arguments.matchedOptionValue(DURATION, "");
        return Durations.parse(text).filter(duration -> duration.toSeconds() <= NodeOutage.SECONDS_MAX).orElseThrow(
                () -> new UserError(
                        DURATION + " must be a duration of at most a year, such as 90s or 2m, not '" + text + "'"));
    }

    /** Returns the names and label selectors, of which there are none only with {@code --all}. */
    private static List<String> selectors(ParseResult arguments) {
        List<String> selectors = new ArrayList<>(arguments.matchedPositionalValue(0, List.<String>of()));
        selectors.addAll(arguments.matchedOptionValue(SELECTOR, List.<String>of()));
        if (selectors.isEmpty() != Arguments.isSet(arguments, Arguments.ALL)) {
            throw new UserError(arguments.commandSpec().findOption(Arguments.ALL) == null
                    ? "specify the names of nodes, or -l SELECTOR"
                    : "specify either nodes, by name or with -l SELECTOR, or " + Arguments.ALL);
        }
        return selectors;
    }

    /** Replaces {@code node/NAME} by the name if there is such a node. Otherwise it may be the key of a label. */
    private static List<String> withPlainNames(List<String> selectors, ApiClient client) {
        if (selectors.stream().noneMatch(RESOURCE_PREFIX.asPredicate())) {
            return selectors;
        }
        Set<String> names = Set.copyOf(NodeCount.names(client));
        return selectors.stream().map(selector -> {
            String name = RESOURCE_PREFIX.matcher(selector).replaceFirst("");
            return names.contains(name) ? name : selector;
        }).toList();
    }

    /** Returns selectors for all simulated nodes in an outage: their label, and the names of those without it. */
    private static List<String> allInOutage(ApiClient client) {
        return Lists.all(client, ApiPath.of(Resources.NODES), Selection.METADATA, node -> node).stream()
                .filter(node -> node.annotations().containsKey(NodeOutage.ANNOTATION)
                        && SimulatedNodes.isMarked(node.labels(), node.annotations()))
                .map(node -> "true".equals(node.labels().get(SimulatedNodes.LABEL))
                        ? SimulatedNodes.LABEL + "=true"
                        : node.name())
                .distinct().toList();
    }

    private static ApiClient client(ParseResult arguments, Session session) throws IOException {
        return AdminClients.of(session.clusters().loadRunning(Arguments.clusterName(arguments, session)).cluster());
    }

    private static void print(ParseResult arguments, Session session, List<String> nodes, @Nullable String kind,
            String summary) {
        switch (Arguments.output(arguments)) {
            case json -> {
                Map<String, Object> json = new LinkedHashMap<>();
                if (kind != null) {
                    json.put("outage", kind);
                }
                json.put("nodes", nodes);
                session.terminal().out().println(Json.of(json));
            }
            case text -> session.terminal().out().println(nodes.isEmpty()
                    ? "No node was changed."
                    : summary + (nodes.size() == 1 ? "node " + nodes.getFirst() : nodes.size() + " nodes") + ".");
        }
    }
}
