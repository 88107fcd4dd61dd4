package io.myriad.importer.source;

import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.importer.copy.Coverage;
import io.myriad.importer.copy.Key;

/** What the Backup object of a Velero backup says about its contents. */
record VeleroBackup(JsonNode backup) {
    private static final String ALL = "*";

    void describe(Coverage coverage) {
        JsonNode spec = backup.path("spec");
        if (!isUnrestricted("includedNamespaces")) {
            coverage.limit("The backup has only the namespaces " + String.join(", ", list("includedNamespaces")) + ".");
        }
        if (!list("excludedNamespaces").isEmpty()) {
            coverage.limit("The backup lacks the namespaces " + String.join(", ", list("excludedNamespaces")) + ".");
        }
        if (!spec.path("labelSelector").isEmpty() || !spec.path("orLabelSelectors").isEmpty()) {
            coverage.limit("The backup has only the objects that match its label selector.");
        }
        if (backup.path("status").path("phase").stringValue("").endsWith("Failed")) {
            coverage.limit("The backup did not complete without errors.");
        }
        if (spec.isObject()) {
            Schema.builtin().resources().stream().filter(this::includes)
                    .forEach(resource -> coverage.read(Key.kindName(resource.kind())));
        }
    }

    private boolean includes(Resource resource) {
        if (!passes("Resources", resource)) {
            return false;
        }
        if (resource.namespaced()) {
            return passes("NamespaceScopedResources", resource);
        }
        // With any of the newer filters, cluster-scoped resources have to be asked for.
        if (Stream.of("includedClusterScopedResources", "excludedClusterScopedResources",
                "includedNamespaceScopedResources", "excludedNamespaceScopedResources")
                .anyMatch(filter -> !list(filter).isEmpty())) {
            return names("includedClusterScopedResources", resource) && passes("ClusterScopedResources", resource);
        }
        return backup.path("spec").path("includeClusterResources")
                .booleanValue(isUnrestricted("includedNamespaces") && list("excludedNamespaces").isEmpty());
    }

    private boolean passes(String filter, Resource resource) {
        return (isUnrestricted("included" + filter) || names("included" + filter, resource))
                && !names("excluded" + filter, resource);
    }

    private boolean isUnrestricted(String field) {
        return list(field).isEmpty() || list(field).contains(ALL);
    }

    private boolean names(String field, Resource resource) {
        String kind = Key.kindName(resource.kind());
        return list(field).stream().anyMatch(name -> name.equals(ALL) || new PathHint(name, "").kind().equals(kind));
    }

    private List<String> list(String field) {
        return backup.path("spec").path(field).valueStream().map(value -> value.stringValue("")).toList();
    }
}
