package io.myriad.controller.storageversionmigrator;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.Conditions;

/**
 * Runs StorageVersionMigrations: an empty patch makes the API server rewrite an object with the current storage version
 * and encryption key. Objects written since the start are skipped, so a new leader resumes where the previous one
 * stopped.
 */
public final class StorageVersionMigrator implements LoopController {
    public static final GroupVersionResource MIGRATIONS = new GroupVersionResource("storagemigration.k8s.io", "v1",
            "storageversionmigrations");
    private static final Set<String> VERBS = Set.of("update", "patch", "list");
    private static final Set<StatusReason> TRANSIENT = Set.of(StatusReason.SERVER_TIMEOUT, StatusReason.TIMEOUT,
            StatusReason.TOO_MANY_REQUESTS, StatusReason.SERVICE_UNAVAILABLE, StatusReason.INTERNAL_ERROR);
    /** How long to wait for a resource to appear in discovery, since a new custom resource may not be served yet. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofMinutes(1);
    private static final int WORKERS = 5;
    private static final int PAGE = 500;

    private final ControllerContext context;
    private final Discovery discovery;
    private final Informer<Migration> migrations;
    private final ControlLoop<ObjectKey> loop;

    public StorageVersionMigrator(Discovery discovery, ControllerContext context) {
        this.context = context;
        this.discovery = discovery;
        this.migrations = context.informers()
                .own(InformerSpec.of(MIGRATIONS, object -> Migration.of(object.tree())));
        this.loop = ControlLoop.over(migrations, context, WORKERS, this::reconcile);
        migrations.addHandler(InformerHandler.ofKey(changed -> migrations.keys().forEach(loop::enqueue)));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        Migration migration = migrations.get(key);
        if (migration == null || migration.over() && !migration.running() || !migration.isNext(migrations.values())) {
            return Requeue.NONE;
        }
        boolean[] again = new boolean[1];
        ApiErrors.ignoreNotFound(() -> again[0] = !advance(key.name()));
        return again[0] ? Requeue.RETRY : Requeue.NONE;
    }

    /** Performs the next step of a migration. Returns false if it must wait. */
    private boolean advance(String name) {
        ApiPath path = ApiPath.of(MIGRATIONS).named(name);
        ObjectNode object = context.client().get(path);
        Migration migration = Migration.of(object);
        ObjectNode status = object.withObject("status");
        if (migration.over()) {
            finishDefinition(migration, Conditions.isTrue(status, "Succeeded"));
            put(status, "Running", "False", "MigrationCompleted", "Migration completed");
        } else if (!migration.running()) {
            markDefinition(migration);
            put(status, "Running", "True", "MigrationRunning", "The migration is running");
        } else {
            discovery.since(context.nanoTime().getAsLong() - DISCOVERY_TIMEOUT.toNanos());
            Optional<Discovery.ApiResource> resource = discovery.known().preferred().stream()
                    .filter(one -> one.name().group().equals(migration.group())
                            && one.name().resource().equals(migration.resource()))
                    .findFirst();
            if (resource.isEmpty() && context.clock().instant().isBefore(migration.created().plus(DISCOVERY_TIMEOUT))) {
                discovery.since(context.nanoTime().getAsLong());
                return false;
            }
            if (resource.isEmpty()) {
                put(status, "Failed", "True", "StorageVersionMigrationFailed",
                        "resource does not exist in discovery");
            } else if (!resource.get().verbs().containsAll(VERBS)) {
                put(status, "Failed", "True", "StorageVersionMigrationFailed",
                        "resource \"" + resource.get().name() + "\" does not support discovery operations: "
                                + "[update patch list]");
            } else if (migration.version() == 0) {
                status.put("resourceVersion",
                        context.client().list(ApiPath.of(resource.get().name()), Selection.METADATA, 1, "")
                                .resourceVersion());
            } else {
                migrate(resource.get(), migration.version(), status);
            }
        }
        context.client().update(path.sub("status"), object);
        return true;
    }

    private void migrate(Discovery.ApiResource resource, long version, ObjectNode status) {
        int total = 0;
        String next = "";
        do {
            ListPage page = context.client().list(ApiPath.of(resource.name()), Selection.METADATA, PAGE, next);
            for (ApiObject object : page.items()) {
                total++;
                StatusException failure = Long.parseLong(object.resourceVersion()) > version
                        ? null
                        : rewrite(resource, object);
                if (failure != null) {
                    put(status, "Failed", "True", "StorageVersionMigrationFailed",
                            "migration encountered unhandled error: " + failure.getMessage());
                    return;
                }
            }
            next = page.continueToken();
        } while (!next.isEmpty());
        put(status, "Running", "True", "MigrationRunning",
                "The migration is running" + (total > 0 ? ", " + total + " objects verified migrated" : ""));
        put(status, "Succeeded", "True", "StorageVersionMigrationSucceeded", "Migration completed");
    }

    /** Rewrites one object. Returns the error if that fails permanently, otherwise null. */
    private @Nullable StatusException rewrite(Discovery.ApiResource resource, ApiObject object) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode().put("apiVersion", resource.name().apiVersion())
                .put("kind", resource.kind().kind());
        patch.putObject("metadata").put("resourceVersion", object.resourceVersion());
        try {
            context.client().patch(ApiPath.of(resource.name()).in(object.namespace()).named(object.name()),
                    PatchType.MERGE, patch);
            return null;
        } catch (StatusException e) {
            StatusReason reason = e.status().reason();
            if (TRANSIENT.contains(reason)) {
                throw e;
            }
            // On Conflict or NotFound, a later write has migrated or deleted the object. A 404 without its name is
            // for the resource.
            Status.Details details = e.status().details();
            boolean deleted = reason == StatusReason.NOT_FOUND && details != null && !details.name().isEmpty();
            return reason == StatusReason.CONFLICT || deleted ? null : e;
        }
    }

    private void put(ObjectNode status, String type, String value, String reason, String message) {
        Conditions.put(status, condition(type, value, reason, message));
    }

    private ObjectNode condition(String type, String value, String reason, String message) {
        return JsonNodes.FACTORY.objectNode().put("type", type).put("status", value)
                .put("lastTransitionTime", Timestamps.format(context.clock().instant())).put("reason", reason)
                .put("message", message);
    }

    /** Returns the resource's CustomResourceDefinition, or null for a built-in resource. */
    private @Nullable ObjectNode definition(Migration migration) {
        return context.client().find(definitionPath(migration));
    }

    private static ApiPath definitionPath(Migration migration) {
        return ApiPath.of(Resources.CUSTOM_RESOURCE_DEFINITIONS)
                .named(migration.resource() + "." + migration.group());
    }

    private void markDefinition(Migration migration) {
        ObjectNode definition = definition(migration);
        if (definition != null) {
            applyDefinition(migration, definition, condition("StorageMigrating", "True", "MigrationRunning",
                    "Migration " + migration.name() + " is running"), false);
        }
    }

    /**
     * Updates the CRD's status after a migration. Old {@code storedVersions} are dropped unless the CRD changed
     * meanwhile.
     */
    private void finishDefinition(Migration migration, boolean succeeded) {
        ObjectNode definition = definition(migration);
        if (definition == null) {
            return;
        }
        JsonNode begun = Conditions.find(definition.path("status"), "StorageMigrating");
        boolean same = begun != null && begun.path("observedGeneration").asLong(0) == definition.path("metadata")
                .path("generation").asLong(0);
        String message = !succeeded
                ? "The migration has failed"
                : "The migration has succeeded" + (same
                        ? " and the stored versions have been updated"
                        : " but the stored versions have not been updated due to a generation mismatch");
        applyDefinition(migration, definition, condition("StorageMigrating", "False",
                succeeded ? "MigrationSucceeded" : "MigrationFailed", message), same && succeeded);
    }

    private void applyDefinition(Migration migration, ObjectNode definition, ObjectNode condition, boolean migrated) {
        JsonNode metadata = definition.path("metadata");
        ObjectNode applied = JsonNodes.FACTORY.objectNode()
                .put("apiVersion", Resources.CUSTOM_RESOURCE_DEFINITIONS.apiVersion())
                .put("kind", "CustomResourceDefinition");
        applied.putObject("metadata").put("name", metadata.path("name").asString("")).put("resourceVersion",
                metadata.path("resourceVersion").asString(""));
        ObjectNode status = applied.putObject("status");
        status.putArray("conditions").add(condition.put("observedGeneration", metadata.path("generation").asLong(0)));
        if (migrated) {
            definition.path("spec").path("versions").valueStream()
                    .filter(version -> version.path("storage").asBoolean(false)).findFirst()
                    .ifPresent(version -> status.putArray("storedVersions").add(version.path("name")));
        }
        context.client().apply(definitionPath(migration).sub("status"), "migration-runner-controller", true, applied);
    }
}
