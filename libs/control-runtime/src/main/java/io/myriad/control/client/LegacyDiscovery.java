package io.myriad.control.client;

import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;

/** Discovery with one request per group version, for servers and gateways without aggregated discovery. */
final class LegacyDiscovery {
    private LegacyDiscovery() {}

    /** Converts the response of {@code /api} or {@code /apis} to an APIGroupDiscoveryList. */
    static ObjectNode aggregate(ApiClient client, ObjectNode index) {
        ObjectNode list = index.objectNode();
        ArrayNode groups = list.putArray("items");
        if (index.has("versions")) {
            addGroup(client, groups, "", index.path("versions").valueStream());
        } else if (index.has("groups")) {
            for (JsonNode group : index.path("groups")) {
                addGroup(client, groups, group.path("name").asString(""),
                        Stream.concat(Stream.of(group.path("preferredVersion")), group.path("versions").valueStream())
                                .map(version -> version.path("version")));
            }
        } else {
            throw new TransportException("the response is not a discovery document", true, null);
        }
        return list;
    }

    private static void addGroup(ApiClient client, ArrayNode groups, String name, Stream<JsonNode> versions) {
        ObjectNode group = groups.addObject();
        group.putObject("metadata").put("name", name);
        versions.map(version -> version.asString("")).filter(version -> !version.isEmpty()).distinct()
                .forEach(version -> addResources(client, (name.isEmpty() ? "/api/" : "/apis/" + name + "/") + version,
                        group.withArrayProperty("versions").addObject().put("version", version)));
    }

    private static void addResources(ApiClient client, String path, ObjectNode version) {
        try {
            for (JsonNode resource : client.send(ApiRequest.of("GET", path)).tree().path("resources")) {
                String name = resource.path("name").asString("");
                if (!name.contains("/")) {
                    ObjectNode added = version.withArrayProperty("resources").addObject().put("resource", name)
                            .put("scope", resource.path("namespaced").asBoolean(false) ? "Namespaced" : "Cluster");
                    added.putObject("responseKind").put("kind", resource.path("kind").asString(""));
                    added.set("verbs", resource.path("verbs"));
                }
            }
        } catch (StatusException e) {
            version.put("freshness", "Stale");
        }
    }
}
