package io.myriad.controller.storageversionmigrator;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;
import io.myriad.controller.model.Conditions;

/**
 * The cached fields of a StorageVersionMigration.
 *
 * @param group the API group of the migrated resource
 * @param resource the resource's plural name
 * @param running whether its Running condition is true
 * @param over whether it has succeeded or failed
 * @param version the resource version at its start, or 0 if not yet set; objects written since need no migration
 */
record Migration(String name, Instant created, String group, String resource, boolean running, boolean over,
        long version) {
    static Migration of(JsonNode object) {
        JsonNode status = object.path("status");
        JsonNode resource = object.path("spec").path("resource");
        String version = status.path("resourceVersion").asString("");
        return new Migration(object.path("metadata").path("name").asString(""),
                Timestamps.parse(object.path("metadata").path("creationTimestamp").asString("")),
                resource.path("group").asString(""), resource.path("resource").asString(""),
                Conditions.isTrue(status, "Running"),
                Conditions.isTrue(status, "Succeeded") || Conditions.isTrue(status, "Failed"),
                version.isEmpty() ? 0 : Long.parseLong(version));
    }

    boolean isOfSameResource(Migration other) {
        return group.equals(other.group) && resource.equals(other.resource);
    }

    /** Whether this migration may start. Migrations of one resource run one at a time, oldest first. */
    boolean isNext(Collection<Migration> all) {
        return all.stream().filter(other -> other.isOfSameResource(this) && !(other.over && !other.running))
                .min(Comparator.comparing((Migration one) -> !one.running).thenComparing(Migration::created)
                        .thenComparing(Migration::name))
                .filter(first -> first.name.equals(name)).isPresent();
    }
}
