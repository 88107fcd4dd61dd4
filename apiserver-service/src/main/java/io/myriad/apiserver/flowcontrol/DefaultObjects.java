package io.myriad.apiserver.flowcontrol;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.isolation.RacingWrite;
import io.myriad.apiserver.isolation.ReconcileLoop;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Maintains the mandatory and suggested FlowSchemas and PriorityLevelConfigurations: recreates deleted ones, and resets
 * their specs unless the annotation {@code apf.kubernetes.io/autoupdate-spec} is false. Defaults of earlier versions
 * are deleted.
 */
public final class DefaultObjects implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DefaultObjects.class);
    private static final String AUTO_UPDATE = "apf.kubernetes.io/autoupdate-spec";
    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final ObjectLookup lookup;
    private final ObjectWriter writer;
    private final ReconcileLoop loop = ReconcileLoop.every(INTERVAL, "restore default FlowSchemas", this::restore);

    public DefaultObjects(ObjectLookup lookup, ObjectWriter writer) {
        this.lookup = lookup;
        this.writer = writer;
    }

    /** Starts the periodic reconciliation in the background. */
    public void start() {
        loop.start();
    }

    void restore() {
        Set<String> schemas = new HashSet<>();
        Set<String> levels = new HashSet<>();
        for (ObjectNode wanted : BootstrapTable.objects(FlowConfiguration.GROUP)) {
            boolean isSchema = wanted.path("kind").asString("").equals("FlowSchema");
            (isSchema ? schemas : levels).add(FlowConfiguration.name(wanted));
            Isolated.run(log, "restore " + wanted.path("kind").asString("") + " " + FlowConfiguration.name(wanted),
                    () -> restore(isSchema ? FlowConfigController.SCHEMAS : FlowConfigController.LEVELS, wanted));
        }
        deleteOthers(FlowConfigController.SCHEMAS, schemas);
        deleteOthers(FlowConfigController.LEVELS, levels);
    }

    private void restore(GroupVersionResource resource, ObjectNode wanted) {
        String name = FlowConfiguration.name(wanted);
        ObjectNode current = lookup.cached(resource, "", name);
        if (current == null) {
            RacingWrite.attempt(() -> writer.create(resource, "", wanted), StatusReason.ALREADY_EXISTS);
            return;
        }
        JsonNode annotation = current.path("metadata").path("annotations").path(AUTO_UPDATE);
        boolean updated = FlowConfiguration.MANDATORY.contains(name) || isAutoUpdated(current);
        ObjectNode spec = (ObjectNode) wanted.path("spec");
        if (current.path("spec").path("exempt").isObject()) {
            spec.set("exempt", current.path("spec").path("exempt")); // the only part of a mandatory object that users may change
        }
        boolean isMarked = (updated ? TRUE : FALSE).contains(annotation.asString(""));
        if (isMarked && (!updated || current.path("spec").equals(spec))) {
            return;
        }
        if (updated) {
            current.set("spec", spec);
        }
        current.withObjectProperty("metadata").withObjectProperty("annotations").put(AUTO_UPDATE,
                Boolean.toString(updated));
        RacingWrite.attempt(() -> writer.update(resource, "", current), StatusReason.CONFLICT);
    }

    /** Whether the spec is auto-updated. Without a valid annotation, it is if the object was never modified. */
    private static boolean isAutoUpdated(ObjectNode object) {
        String annotation = object.path("metadata").path("annotations").path(AUTO_UPDATE).asString("");
        return TRUE.contains(annotation)
                || !FALSE.contains(annotation) && object.path("metadata").path("generation").asLong(0) == 1;
    }

    private void deleteOthers(GroupVersionResource resource, Set<String> names) {
        List<ObjectNode> all = lookup.selectReadable(resource, "", "", "");
        for (ObjectNode object : all) {
            String name = FlowConfiguration.name(object);
            if (!names.contains(name) && TRUE
                    .contains(object.path("metadata").path("annotations").path(AUTO_UPDATE).asString(""))) {
                Isolated.run(log, "delete " + resource.resource() + " " + name,
                        () -> RacingWrite.attempt(() -> writer.delete(resource, "", name), StatusReason.NOT_FOUND));
            }
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
