package io.myriad.apiserver.openapi;

import java.util.List;
import java.util.Map;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Resource;
import io.myriad.api.tree.JsonNodes;

/**
 * Generates the entries of the operations table for a custom resource, which supports neither protobuf nor strategic
 * merge patch.
 */
final class CustomOperations {
    private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1.";
    private static final String SCALE = "io.k8s.api.autoscaling.v1.Scale";
    private static final Map<String, List<String>> MEDIA = Map.of(
            "custom", List.of("application/json", "application/yaml"),
            "custom-patch", List.of("application/json-patch+json", "application/merge-patch+json",
                    "application/apply-patch+yaml"));
    private static final Map<String, List<String>> QUERIES = Map.of(
            "custom-get", List.of("pretty", "resourceVersion"),
            "custom-create", List.of("dryRun", "fieldManager", "fieldValidation", "pretty"),
            "custom-patch", List.of("dryRun", "fieldManager", "fieldValidation", "force", "pretty"),
            "custom-delete", List.of("dryRun", "gracePeriodSeconds", "ignoreStoreReadErrorWithClusterBreakingPotential",
                    "orphanDependents", "pretty", "propagationPolicy"),
            "custom-list", List.of("allowWatchBookmarks", "continue", "fieldSelector", "labelSelector", "limit",
                    "pretty", "resourceVersion", "resourceVersionMatch", "sendInitialEvents", "shardSelector",
                    "timeoutSeconds", "watch"));

    private final Resource resource;
    private final String type;

    private CustomOperations(Resource resource) {
        this.resource = resource;
        this.type = resource.type().name();
    }

    /** Adds the operations of a resource and of its subresources to the table. */
    static void add(Resource resource, ObjectNode table) {
        MEDIA.forEach((name, types) -> types.forEach(table.withObjectProperty("media").putArray(name)::add));
        QUERIES.forEach((name, names) -> names.forEach(table.withObjectProperty("queries").putArray(name)::add));
        new CustomOperations(resource).add(table.withObjectProperty("operations"));
    }

    private void add(ObjectNode operations) {
        String name = resource.name().apiVersion() + "/" + resource.name().resource();
        String root = "/apis/" + resource.name().apiVersion() + "/";
        String all = root + (resource.namespaced() ? "namespaces/{namespace}/" : "") + resource.name().resource();
        String one = all + "/{name}";
        ObjectNode paths = operations.putObject(name);
        if (resource.namespaced()) {
            list(paths.putObject(root + resource.name().resource()));
        }
        ObjectNode collection = paths.putObject(all);
        list(collection);
        responses(body(operation(collection, "POST", "post", "custom-create"), type), type, "200", "201", "202");
        responses(operation(collection, "DELETE", "deletecollection", "custom-list"), META + "Status", "200");
        ObjectNode object = paths.putObject(one);
        readAndWrite(object, type);
        responses(operation(object, "DELETE", "delete", "custom-delete").put("body", META + "DeleteOptions"),
                META + "Status", "200", "202");
        for (Resource.Subresource subresource : resource.subresources()) {
            readAndWrite(operations.putObject(name + "/" + subresource.name())
                    .putObject(one + "/" + subresource.name()), subresource.name().equals("scale") ? SCALE : type);
        }
    }

    private void list(ObjectNode methods) {
        responses(operation(methods, "GET", "list", "custom-list"), type + "List", "200");
    }

    private void readAndWrite(ObjectNode methods, String of) {
        responses(operation(methods, "GET", "get", "custom-get"), of, "200");
        responses(body(operation(methods, "PUT", "put", "custom-create"), of), of, "200", "201");
        responses(body(operation(methods, "PATCH", "patch", "custom-patch"), META + "Patch")
                .put("consumes", "custom-patch"), of, "200");
        if (of.equals(SCALE)) {
            methods.forEach(facts -> ((ObjectNode) facts).put("kind", "autoscaling/v1/Scale"));
        }
    }

    private ObjectNode operation(ObjectNode methods, String method, String action, String query) {
        return methods.putObject(method).put("action", action).put("query", query).put("consumes", "custom")
                .put("produces", "custom").put("kind", resource.name().apiVersion() + "/" + resource.kind().kind());
    }

    private static ObjectNode body(ObjectNode facts, String of) {
        return facts.put("body", of).put("bodyRequired", true);
    }

    private static void responses(ObjectNode facts, String of, String... codes) {
        ObjectNode responses = JsonNodes.FACTORY.objectNode();
        for (String code : codes) {
            responses.put(code, of);
        }
        facts.set("responses", responses.put("401", "none"));
    }
}
