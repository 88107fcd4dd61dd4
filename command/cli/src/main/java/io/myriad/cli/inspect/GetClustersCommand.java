package io.myriad.cli.inspect;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

/** {@code get clusters}. The launcher prints the plain names itself, and asks for the table on a terminal. */
public final class GetClustersCommand implements Action {
    private enum Format {
        text, wide, json
    }

    public static CommandSpec spec() {
        return CommandSpecs.command(new GetClustersCommand(), "List the clusters on this machine.")
                .addOption(OptionSpec.builder("-o", Arguments.OUTPUT).type(Format.class).paramLabel("text|wide|json")
                        .description("output format; text has only the names (wide on a terminal, otherwise text)")
                        .build());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        Clusters clusters = session.clusters();
        PrintStream out = session.terminal().out();
        switch (arguments.matchedOptionValue(Arguments.OUTPUT, Format.text)) {
            case text -> clusters.names().forEach(out::println);
            case json -> out.println(Json.of(json(clusters)));
            case wide -> {
                if (clusters.names().isEmpty()) {
                    session.progress().line("There are no clusters. Create one with: myriad create cluster");
                } else {
                    out.print(table(clusters));
                }
            }
        }
    }

    private static TextTable table(Clusters clusters) throws IOException {
        TextTable table = new TextTable("NAME", "STATE", "CONTEXT");
        for (String name : clusters.names()) {
            table.row(name, clusters.isRunning(name) ? "running" : "stopped", Cluster.contextName(name));
        }
        return table;
    }

    private static List<Map<String, Object>> json(Clusters clusters) throws IOException {
        List<Map<String, Object>> json = new ArrayList<>();
        for (String name : clusters.names()) {
            json.add(new TreeMap<>(Map.of("name", name, "running", clusters.isRunning(name))));
        }
        return json;
    }
}
