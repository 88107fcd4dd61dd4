package io.myriad.whatif.manifest;

import java.util.Optional;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.importer.copy.Key;

/** A change of a single object that is valid, but often not intended or not simulated. */
public enum Caution {
    REPLICAS_REMOVED("without the field replicas, these workloads drop to one pod, until an autoscaler scales them up",
            "without the field replicas it drops to one pod, until an autoscaler scales it up"),
    NO_EVICTION("these budgets allow no eviction, and block every drain",
            "it allows no eviction, and blocks every drain"),
    NETWORK_POLICY("the network is not simulated, so it is unknown which traffic these policies block",
            "the network is not simulated, so it is unknown which traffic it blocks");

    private final String text;
    private final String effect;

    Caution(String text, String effect) {
        this.text = text;
        this.effect = effect;
    }

    /** Returns a sentence about all objects with this caution. */
    public String text() {
        return text;
    }

    /** Returns a sentence about one of them. */
    public String effect() {
        return effect;
    }

    /**
     * Returns what the user should know about a changed object.
     *
     * @param before null if it is new
     */
    public static Optional<Caution> of(ObjectNode manifest, @Nullable ObjectNode before, ObjectNode after) {
        JsonNode spec = after.path("spec");
        return switch (Key.of(after).kind()) {
            case Key.DEPLOYMENT, Key.STATEFUL_SET -> Optional.of(REPLICAS_REMOVED)
                    .filter(_ -> before != null && !manifest.path("spec").hasNonNull("replicas")
                            && spec.path("replicas").asInt(0) < before.path("spec").path("replicas").asInt(0));
            case "PodDisruptionBudget.policy" -> Optional.of(NO_EVICTION)
                    .filter(_ -> spec.path("maxUnavailable").asString("").matches("0%?")
                            || spec.path("minAvailable").asString("").equals("100%"));
            case "NetworkPolicy.networking.k8s.io" -> Optional.of(NETWORK_POLICY)
                    .filter(_ -> before == null || !before.path("spec").equals(spec));
            default -> Optional.empty();
        };
    }
}
