package io.myriad.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.api.NodeOutages;
import io.myriad.cli.cluster.AdminClients;
import io.myriad.cli.error.UserError;
import io.myriad.cli.settings.Durations;
import io.myriad.cli.terminal.Json;
import io.myriad.control.client.ApiClient;
import io.myriad.model.simulation.NodeOutage;

import static io.myriad.cli.CommandSpecs.command;
import static io.myriad.cli.CommandSpecs.group;
import static io.myriad.cli.CommandSpecs.named;
import static io.myriad.cli.CommandSpecs.outputOption;
import static io.myriad.cli.CommandSpecs.text;

/** {@code nodes fail SELECTOR} and {@code nodes recover SELECTOR}. */
final class NodeCommands {
    private static final String KIND = "--kind";
    private static final String DURATION = "--duration";

    private NodeCommands() {}

    static CommandSpec spec() {
        CommandSpec fail = selecting(command(NodeCommands::fail, "Start an outage of simulated nodes."))
                .addOption(text(KIND, "KIND", "one of " + String.join(", ", NodeOutage.texts()) + " ("
                        + NodeOutage.UNREACHABLE.text() + ")"))
                .addOption(text(DURATION, "DURATION",
                        "how long a reboot takes, such as 90s or 2m (" + NodeOutage.REBOOT_SECONDS_DEFAULT + "s)"));
        CommandSpec recover = selecting(command(NodeCommands::recover, "End the outage of simulated nodes."));
        return group("nodes", "Make simulated nodes fail and recover.").addSubcommand("fail", fail)
                .addSubcommand("recover", recover);
    }

    private static CommandSpec selecting(CommandSpec spec) {
        return named(spec).addOption(outputOption())
                .addPositional(PositionalParamSpec.builder().paramLabel("SELECTOR").type(List.class)
                        .auxiliaryTypes(String.class).index("0..*").arity("1..*").required(true)
                        .description(
                                "the name of a node, or a label selector such as topology.kubernetes.io/zone=zone-a")
                        .build());
    }

    private static void fail(ParseResult arguments, Session session) throws IOException, InterruptedException {
        NodeOutage outage = kind(arguments.matchedOptionValue(KIND, NodeOutage.UNREACHABLE.text()));
        Duration duration = duration(arguments, outage);
        try (ApiClient client = client(arguments, session)) {
            List<String> nodes = new NodeOutages(client).fail(selectors(arguments), outage, duration);
            print(arguments, session, nodes, outage.text(), "Started the outage '" + outage.text() + "' of ");
        }
    }

    private static void recover(ParseResult arguments, Session session) throws IOException, InterruptedException {
        try (ApiClient client = client(arguments, session)) {
            print(arguments, session, new NodeOutages(client).recover(selectors(arguments)), null,
                    "Ended the outage of ");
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

    private static List<String> selectors(ParseResult arguments) {
        return arguments.matchedPositionalValue(0, List.<String>of());
    }

    private static ApiClient client(ParseResult arguments, Session session) throws IOException {
        return AdminClients.of(session.clusters().loadRunning(Commands.clusterName(arguments, session)).cluster());
    }

    private static void print(ParseResult arguments, Session session, List<String> nodes, @Nullable String kind,
            String summary) {
        switch (Commands.output(arguments)) {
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
