package io.myriad.model.taint;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Timestamps;

/**
 * Allows a pod to be scheduled onto nodes or devices with matching taints.
 *
 * @param key the taint's key, or empty for any
 * @param operator how the values are compared
 * @param value compared with the taint's value
 * @param effect the taint's effect, or null for any
 * @param seconds how long a {@code NoExecute} taint is tolerated, or {@link #FOREVER}
 */
public record Toleration(String key, Operator operator, String value, Taint.@Nullable Effect effect, long seconds) {
    /** The {@link #seconds} of a toleration without {@code tolerationSeconds}. */
    public static final long FOREVER = -1;

    /** How a toleration's value is compared. */
    public enum Operator {
        EQUAL,
        EXISTS,
        /** An operator of a later Kubernetes version. It tolerates nothing. */
        UNKNOWN
    }

    /** A toleration without a time limit. */
    public Toleration(String key, Operator operator, String value, Taint.@Nullable Effect effect) {
        this(key, operator, value, effect, FOREVER);
    }

    /** Reads a {@code Toleration} or a {@code DeviceToleration}. */
    public static Toleration of(ObjectView toleration) {
        Operator operator = switch (toleration.at("operator").text()) {
            case "", "Equal" -> Operator.EQUAL;
            case "Exists" -> Operator.EXISTS;
            default -> Operator.UNKNOWN;
        };
        String effect = toleration.at("effect").text();
        ObjectView seconds = toleration.at("tolerationSeconds");
        return new Toleration(toleration.at("key").text(), operator, toleration.at("value").text(),
                effect.isEmpty() ? null : Taint.Effect.of(effect),
                seconds.isPresent() ? Math.max(0, Timestamps.boundedSeconds(seconds.integer())) : FOREVER);
    }

    /** Reads a list of tolerations. */
    public static List<Toleration> allOf(ObjectView list) {
        List<Toleration> tolerations = new ArrayList<>();
        list.forEach(toleration -> tolerations.add(of(toleration)));
        return List.copyOf(tolerations);
    }

    /** Whether this toleration matches the taint, as upstream's {@code ToleratesTaint}. */
    public boolean tolerates(Taint taint) {
        if ((effect != null && effect != taint.effect()) || (!key.isEmpty() && !key.equals(taint.key()))) {
            return false;
        }
        return switch (operator) {
            case EQUAL -> value.equals(taint.value());
            case EXISTS -> true;
            case UNKNOWN -> false;
        };
    }

    /** Whether one of the tolerations matches the taint. */
    public static boolean tolerated(List<Toleration> tolerations, Taint taint) {
        for (int i = 0; i < tolerations.size(); i++) {
            if (tolerations.get(i).tolerates(taint)) {
                return true;
            }
        }
        return false;
    }

    /** Whether all taints that prevent scheduling are tolerated. */
    public static boolean allowsScheduling(List<Toleration> tolerations, List<Taint> taints) {
        for (int i = 0; i < taints.size(); i++) {
            if (taints.get(i).preventsScheduling() && !tolerated(tolerations, taints.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Counts the {@code PreferNoSchedule} taints that are not tolerated. */
    public static int countIntolerablePreferNoSchedule(List<Toleration> tolerations, List<Taint> taints) {
        int count = 0;
        for (int i = 0; i < taints.size(); i++) {
            if (taints.get(i).effect() == Taint.Effect.PREFER_NO_SCHEDULE && !tolerated(tolerations, taints.get(i))) {
                count++;
            }
        }
        return count;
    }
}
