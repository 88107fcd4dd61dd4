package io.myriad.apiserver.discovery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.aggregation.Extension;
import io.myriad.apiserver.aggregation.Extensions;
import io.myriad.apiserver.registry.ResourceCatalog;

/** Builds the discovery entries of aggregated APIs. */
final class ExtensionGroups {
    /** A group with its versions, the preferred one first. */
    record Group(String name, List<Extension> versions) {
        void describe(ObjectNode into) {
            into.put("name", name);
            ArrayNode list = into.putArray("versions");
            versions.forEach(version -> version(version, list.addObject()));
            version(versions.getFirst(), into.putObject("preferredVersion"));
        }

        private static void version(Extension version, ObjectNode into) {
            into.put("groupVersion", version.api().group() + "/" + version.api().version()).put("version",
                    version.api().version());
        }

        void aggregate(ObjectNode into) {
            into.putObject("metadata").put("name", name);
            ArrayNode list = into.putArray("versions");
            for (Extension version : versions) {
                ObjectNode one = list.addObject().put("version", version.api().version());
                nest(version, one.putArray("resources"));
                one.put("freshness", version.available() ? "Current" : "Stale");
            }
        }
    }

    private ExtensionGroups() {}

    /** Returns the groups that only extension APIs have. Clients warn about empty ones, so simulated ones need resources. */
    static List<Group> of(Extensions extensions, ResourceCatalog.State catalog) {
        Map<String, Group> groups = new LinkedHashMap<>();
        for (Extension extension : extensions.all()) {
            String name = extension.api().group();
            if (catalog.group(name) == null && !(extension.isSimulated() && extension.resources().isEmpty())) {
                groups.computeIfAbsent(name, any -> new Group(name, new ArrayList<>())).versions.add(extension);
            }
        }
        return List.copyOf(groups.values());
    }

    /** Returns the APIResourceList of a group version. */
    static ObjectNode resources(Extension extension) {
        ObjectNode document = JsonNodes.FACTORY.objectNode().put("kind", "APIResourceList")
                .put("apiVersion", "v1")
                .put("groupVersion", extension.api().group() + "/" + extension.api().version());
        ArrayNode resources = document.putArray("resources");
        extension.resources().forEach(resources::add);
        return document;
    }

    /** Converts the flat entries of an APIResourceList to resources with nested subresources. */
    private static void nest(Extension extension, ArrayNode into) {
        Map<String, ObjectNode> byName = new LinkedHashMap<>();
        for (JsonNode resource : extension.resources()) {
            String[] name = resource.path("name").asString("").split("/", 2);
            ObjectNode whole = byName.computeIfAbsent(name[0], any -> into.addObject().put("resource", name[0])
                    .put("scope", resource.path("namespaced").booleanValue(false) ? "Namespaced" : "Cluster"));
            ObjectNode described = name.length == 1
                    ? whole.put("singularResource", resource.path("singularName").asString(""))
                    : whole.withArrayProperty("subresources").addObject().put("subresource", name[1]);
            described.putObject("responseKind").put("group", resource.path("group").asString(""))
                    .put("version", resource.path("version").asString(""))
                    .put("kind", resource.path("kind").asString(""));
            for (String list : List.of("verbs", "shortNames", "categories")) {
                if (resource.path(list).isArray()) {
                    described.set(list, resource.get(list));
                }
            }
        }
    }
}
