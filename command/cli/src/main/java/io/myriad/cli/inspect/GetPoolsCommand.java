package io.myriad.cli.inspect;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.lifecycle.Session;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.model.pool.NodeSizes;
import io.myriad.model.pool.NodeTemplate;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;

/** {@code get pools}. */
public final class GetPoolsCommand implements Action {
    public static CommandSpec spec() {
        return named(command(new GetPoolsCommand(), "List the node pools of a cluster.")).addOption(outputOption());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        Cluster cluster = session.clusters().load(Arguments.clusterName(arguments, session)).cluster();
        switch (Arguments.output(arguments)) {
            case json -> session.terminal().out().println(Json.of(json(cluster.size().pools())));
            case text -> session.terminal().out().print(table(cluster));
        }
    }

    static TextTable table(Cluster cluster) {
        TextTable table = new TextTable("POOL", "NODES", "NAMES", "ZONES", "RESOURCES");
        for (NodePool pool : cluster.size().pools().all()) {
            NodeTemplate template = pool.template();
            Stream<String> resources = Stream.concat(
                    NodeSizes.resources(pool, cluster.defaultNodeResources()).entrySet().stream()
                            .map(entry -> entry.getKey() + "=" + entry.getValue()),
                    template.devices().stream().map(devices -> devices.driver() + "=" + devices.count()));
            table.row(pool.name(), Integer.toString(pool.count()), pool.namePattern().toString(),
                    list(template.zones().stream()), list(resources));
        }
        return table;
    }

    private static String list(Stream<String> items) {
        String text = items.collect(Collectors.joining(","));
        return text.isEmpty() ? "-" : text;
    }

    /** Returns the pools in the format of the cluster's file. */
    static List<Map<String, Object>> json(NodePools pools) {
        return pools.all().stream().<Map<String, Object>>map(pool -> {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", pool.name());
            json.put("count", pool.count());
            json.putAll(pool.definition());
            return json;
        }).toList();
    }
}
