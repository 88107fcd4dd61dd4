package io.myriad.benchmarks.store;

import java.util.Locale;
import java.util.Map;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/** Prints the results as a table or as JSON. */
final class Report {
    private final StringBuilder table = new StringBuilder(
            String.format("%-24s %-22s %12s %12s %8s%n", "load", "", "etcd", "myriad", "ratio"));
    private final ObjectNode tree = JsonNodes.FACTORY.objectNode();

    void add(Load load, Map<Metric, Double> etcd, Map<Metric, Double> myriad) {
        ObjectNode node = tree.putObject(load.name());
        String name = load.name();
        for (Metric metric : Metric.values()) {
            Double theirs = etcd.get(metric);
            Double ours = myriad.get(metric);
            if (theirs == null || ours == null) {
                continue;
            }
            double ratio = ours / theirs;
            table.append(String.format(Locale.ROOT, "%-24s %-22s %12.2f %12.2f %8.2f%n", name, metric.unit(),
                    theirs, ours, ratio));
            node.putObject(metric.name()).put("etcd", theirs).put("myriad", ours).put("ratio", ratio);
            name = "";
        }
    }

    String table() {
        return table.toString();
    }

    String json() {
        return tree.toPrettyString() + "\n";
    }
}
