package io.myriad.apiserver.custom;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.registry.WriteHooks;

/** Keeps a deleted CustomResourceDefinition until its instances are gone. */
public final class DefinitionHooks implements WriteHooks {
    private final InstantSource clock;

    /** @param clock for the transition time of the Terminating condition */
    public DefinitionHooks(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public boolean canBeRemoved(ObjectNode definition) {
        return new Definition(definition).isTrue(Definition.TERMINATING);
    }

    @Override
    public void adjustMarked(ObjectNode definition) {
        Definition read = new Definition(definition);
        ObjectNode metadata = definition.withObjectProperty("metadata");
        metadata.remove("deletionGracePeriodSeconds");
        if (read.isTrue(Definition.TERMINATING)) {
            return;
        }
        // Undo the increment on deletion: a CRD's generation only counts changes to its spec.
        metadata.put("generation", metadata.path("generation").longValue(1) - 1);
        if (!read.hasCleanupFinalizer()) {
            JsonNode finalizers = metadata.get("finalizers");
            ArrayNode list = finalizers instanceof ArrayNode present ? present : metadata.putArray("finalizers");
            list.add(Definition.CLEANUP_FINALIZER);
        }
        Conditions.set(definition,
                new NameAcceptance.Condition(Definition.TERMINATING, "True", "InstanceDeletionPending",
                        "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"),
                Timestamps.format(clock.instant().truncatedTo(ChronoUnit.SECONDS)));
    }
}
