package io.myriad.local.client;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;

/**
 * The number of nodes and of ready nodes. They are read as a Table, a twentieth of the size of the Node objects, which
 * would take a short-lived process seconds to decode for 10,000 nodes. The list is unpaginated, so it is consistent and
 * no continue token can expire.
 *
 * @param total the number of nodes
 * @param ready the number whose Ready condition is true
 */
public record NodeCount(int total, int ready) {
    private static final ApiRequest TABLE = ApiRequest.of("GET", "/api/v1/nodes").withQuery("includeObject=None")
            .withAccept(ApiRequest.TABLE);
    private static final JsonFactory JSON = new JsonFactory();

    /** The name and readiness of a node. */
    public record NodeSummary(String name, boolean ready) {}

    /** Counts the nodes. */
    public static NodeCount of(ApiClient client) {
        List<NodeSummary> nodes = list(client);
        return new NodeCount(nodes.size(), (int) nodes.stream().filter(NodeSummary::ready).count());
    }

    /** Returns the names of all nodes. */
    public static List<String> names(ApiClient client) {
        return list(client).stream().map(NodeSummary::name).toList();
    }

    static List<NodeSummary> list(ApiClient client) {
        return read(client.send(TABLE).body());
    }

    /**
     * Parses a Table of nodes, whose first two columns are the name and the status, such as
     * {@code Ready,SchedulingDisabled}.
     */
    static List<NodeSummary> read(byte[] body) {
        List<NodeSummary> nodes = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body)) {
            for (JsonToken next = parser.nextToken(); next != null; next = parser.nextToken()) {
                if (next == JsonToken.PROPERTY_NAME && parser.currentName().equals("cells")) {
                    parser.nextToken(); // Skip the start of the array.
                    String name = parser.nextStringValue();
                    String status = parser.nextStringValue();
                    nodes.add(new NodeSummary(name, status.equals("Ready") || status.startsWith("Ready,")));
                }
            }
        }
        return nodes;
    }
}
