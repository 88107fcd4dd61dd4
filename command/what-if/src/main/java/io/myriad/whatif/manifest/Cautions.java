package io.myriad.whatif.manifest;

import java.util.Optional;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.importer.copy.Key;

/** Finds the changes of single objects that are valid, but often not intended or not simulated. */
public final class Cautions {
    private Cautions() {}

    /**
     * Returns what the user should know about a changed object, as a sentence about all such objects.
     *
     * @param before null if it is new
     */
    public static Optional<String> of(ObjectNode manifest, @Nullable ObjectNode before, ObjectNode after) {
        JsonNode spec = after.path("spec");
        return switch (Key.of(after).kind()) {
            case Key.DEPLOYMENT, Key.STATEFUL_SET -> Optional
                    .of("without the field replicas, these workloads drop to one pod, until an autoscaler scales them up")
                    .filter(text -> before != null && !manifest.path("spec").hasNonNull("replicas")
                            && spec.path("replicas").asInt(0) < before.path("spec").path("replicas").asInt(0));
            case "PodDisruptionBudget.policy" -> Optional.of("these budgets allow no eviction, and block every drain")
                    .filter(text -> spec.path("maxUnavailable").asString("").matches("0%?")
                            || spec.path("minAvailable").asString("").equals("100%"));
            case "NetworkPolicy.networking.k8s.io" -> Optional
                    .of("the network is not simulated, so it is unknown which traffic these policies block");
            default -> Optional.empty();
        };
    }
}
