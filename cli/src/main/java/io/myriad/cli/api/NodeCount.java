package io.myriad.cli.api;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;

/**
 * How many nodes there are and how many are ready. The server sends a table, a twentieth of the nodes themselves: a short-lived process would take seconds to read ten
 * thousand of those. All of it is one answer, so it is of one moment, and no page of it can expire.
 *
 * @param total
 *            all nodes
 * @param ready
 *            those whose condition Ready is true
 */
public record NodeCount(int total, int ready) {
    private static final ApiRequest TABLE = ApiRequest.of("GET", "/api/v1/nodes").withQuery("includeObject=None")
            .withAccept(ApiRequest.JSON + ";as=Table;v=v1;g=meta.k8s.io");
    private static final JsonFactory JSON = new JsonFactory();

    /**
     * One node.
     *
     * @param name
     *            its name
     * @param ready
     *            whether its condition Ready is true
     */
    public record NodeSummary(String name, boolean ready) {}

    /** Counts the nodes. */
    public static NodeCount of(ApiClient client) {
        List<NodeSummary> nodes = read(client.send(TABLE).body());
        return new NodeCount(nodes.size(), (int) nodes.stream().filter(NodeSummary::ready).count());
    }

    /** The names of all nodes. */
    public static List<String> names(ApiClient client) {
        return read(client.send(TABLE).body()).stream().map(NodeSummary::name).toList();
    }

    /** The nodes of a table, whose first columns are the name and the status, such as {@code Ready,SchedulingDisabled}. */
    static List<NodeSummary> read(byte[] body) {
        List<NodeSummary> nodes = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body)) {
            for (JsonToken next = parser.nextToken(); next != null; next = parser.nextToken()) {
                if (next == JsonToken.PROPERTY_NAME && parser.currentName().equals("cells")) {
                    parser.nextToken(); // The array begins.
                    String name = parser.nextStringValue();
                    String status = parser.nextStringValue();
                    nodes.add(new NodeSummary(name, status.equals("Ready") || status.startsWith("Ready,")));
                }
            }
        }
        return nodes;
    }
}
