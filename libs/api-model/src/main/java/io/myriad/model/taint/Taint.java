package io.myriad.model.taint;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectView;

/**
 * Repels pods from a node, or requests from a device, unless they tolerate it.
 *
 * @param value empty if there is none
 * @param timeAdded when the taint was added, or null if that is not recorded
 */
public record Taint(String key, String value, Effect effect, @Nullable Instant timeAdded) {
    /** The taint that {@code spec.unschedulable} of a node stands for. */
    public static final Taint UNSCHEDULABLE = new Taint("node.kubernetes.io/unschedulable", "", Effect.NO_SCHEDULE);

    /** What a taint does to a pod that does not tolerate it. */
    public enum Effect {
        NO_SCHEDULE("NoSchedule"),
        PREFER_NO_SCHEDULE("PreferNoSchedule"),
        /** Like {@link #NO_SCHEDULE}, and running pods are evicted. */
        NO_EXECUTE("NoExecute"),
        /** Only for devices: the taint is informational. */
        NONE("None"),
        /** An effect of a later Kubernetes version. It is treated as no effect. */
        UNKNOWN("");

        private static final List<Effect> ALL = List.of(values());

        private final String text;

        Effect(String text) {
            this.text = text;
        }

        /** The effect with this name in the API. */
        public static Effect of(String text) {
            for (Effect effect : ALL) {
                if (effect.text.equals(text)) {
                    return effect;
                }
            }
            return UNKNOWN;
        }

        /** Its name in the API. */
        public String text() {
            return text;
        }
    }

    /** A taint without a time. */
    public Taint(String key, String value, Effect effect) {
        this(key, value, effect, null);
    }

    /** Reads a {@code Taint} or a {@code DeviceTaint}. */
    public static Taint of(ObjectView taint) {
        return new Taint(taint.at("key").text(), taint.at("value").text(), Effect.of(taint.at("effect").text()),
                timeAdded(taint));
    }

    private static @Nullable Instant timeAdded(ObjectView taint) {
        try {
            return taint.at("timeAdded").time();
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Whether both have the same key and effect, which identify a taint on a node. */
    public boolean matches(Taint other) {
        return key.equals(other.key) && effect == other.effect;
    }

    /** Whether a pod that does not tolerate the taint must not be scheduled. */
    public boolean preventsScheduling() {
        return effect == Effect.NO_SCHEDULE || effect == Effect.NO_EXECUTE;
    }
}
