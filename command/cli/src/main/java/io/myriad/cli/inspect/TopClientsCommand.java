package io.myriad.cli.inspect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.analysis.ClientCost;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.outputOption;

/** {@code top clients}: what the largest clients cost the API servers. */
public final class TopClientsCommand implements Action {
    private static final String SORT_BY = "--sort-by";

    /** The constants' names are the values of {@code --sort-by}. */
    enum Column {
        cpu, requests, bytes, scanned, watches, rejected;

        double of(ClientCost cost) {
            return switch (this) {
                case cpu -> cost.cpuCores();
                case requests -> cost.requestsPerSecond();
                case bytes -> cost.bytesPerSecond();
                case scanned -> cost.scannedPerSecond();
                case watches -> (double) cost.watches();
                case rejected -> cost.rejectedPerSecond();
            };
        }
    }

    public static CommandSpec spec() {
        return group("top", "Show who uses the control plane.").addSubcommand("clients",
                InstallationOptions
                        .addTo(command(new TopClientsCommand(),
                                "Show what the largest clients have cost the API servers over the last minute."))
                        .addOption(OptionSpec.builder(SORT_BY).type(Column.class).paramLabel("COLUMN")
                                .description("cpu, requests, bytes, scanned, watches or rejected (cpu)").build())
                        .addOption(outputOption()));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Column column = arguments.matchedOptionValue(SORT_BY, Column.cpu);
        try (Installation installation = InstallationOptions.open(arguments, session)) {
            List<ClientCost> clients = ClientCost.sum(reports(installation, session)).stream()
                    .sorted(Comparator.comparingDouble(column::of).reversed()).toList();
            session.terminal().out().print(switch (Arguments.output(arguments)) {
                case json -> Json.of(Map.of("clients", clients)) + "\n";
                case text -> table(clients);
            });
        }
    }

    private static List<JsonNode> reports(Installation installation, Session session) throws InterruptedException {
        List<JsonNode> reports = new ArrayList<>();
        for (Installation.Instance server : installation.instances(ServiceKind.APISERVER)) {
            try {
                reports.add(JsonMapper.shared().readTree(installation.actuator(server, "clients", "application/json")));
            } catch (IOException | UserError e) {
                session.progress().line("Warning: " + server.name() + " is left out: " + e.getMessage());
            }
        }
        if (reports.isEmpty()) {
            throw new UserError("no API server of " + installation.description()
                    + " reports its clients; check that it is running, and with this release");
        }
        return reports;
    }

    private static String table(List<ClientCost> clients) {
        TextTable table = new TextTable("USER", "CPU", "REQUESTS/S", "KIB/S", "SCANNED/S", "WATCHES", "REJECTED/S",
                "USER AGENT", "COSTLIEST");
        clients.forEach(client -> table.row(client.user().isEmpty() ? "(others)" : client.user(),
                Math.round(client.cpuCores() * 1000) + "m", rate(client.requestsPerSecond()),
                rate(client.bytesPerSecond() / 1024), rate(client.scannedPerSecond()), Long.toString(client.watches()),
                rate(client.rejectedPerSecond()), client.userAgent(), client.costliest()));
        return table.toString();
    }

    private static String rate(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
