package io.myriad.controller.podautoscaler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * The recent recommendations and scale events of one autoscaler. Stabilizes and rate-limits the next step, according to
 * the autoscaler's {@code behavior} or the default rules. Not thread-safe.
 */
final class ScalingHistory {
    /**
     * Without a behavior, one scale-up is limited to this factor or to {@link #FREE_REPLICAS}, whichever gives more.
     */
    private static final int GROWTH_FACTOR = 2;
    private static final int FREE_REPLICAS = 4;
    private static final Duration PERIOD_MAX = Duration.ofHours(1);

    /** An autoscaler's minimum, maximum and current replicas. */
    record Range(int min, int max, int current) {}

    /** The reason and message of a condition. */
    record Reason(String reason, String message) {}

    /**
     * The normalized replica count.
     *
     * @param able the reason for the AbleToScale condition
     * @param limited whether the recommendation was limited
     * @param limit the reason for the ScalingLimited condition
     */
    record Decision(int replicas, Reason able, boolean limited, Reason limit) {}

    private record Timed(int replicas, Instant time) {}

    private static final Reason READY = new Reason("ReadyForNewScale", "recommended size matches current size");
    private static final Reason STABILIZED_DOWN = new Reason("ScaleDownStabilized",
            "recent recommendations were higher than current one, applying the highest recent recommendation");
    private static final Reason STABILIZED_UP = new Reason("ScaleUpStabilized",
            "recent recommendations were lower than current one, applying the lowest recent recommendation");
    private static final Reason IN_RANGE = new Reason("DesiredWithinRange",
            "the desired count is within the acceptable range");
    private static final Reason TOO_FEW = new Reason("TooFewReplicas",
            "the desired replica count is less than the minimum replica count");
    private static final Reason TOO_MANY = new Reason("TooManyReplicas",
            "the desired replica count is more than the maximum replica count");
    private static final Reason TOO_FAST_UP = new Reason("ScaleUpLimit",
            "the desired replica count is increasing faster than the maximum scale rate");
    private static final Reason TOO_FAST_DOWN = new Reason("ScaleDownLimit",
            "the desired replica count is decreasing faster than the maximum scale rate");

    private final List<Timed> recommendations = new ArrayList<>();
    private final List<Timed> added = new ArrayList<>();
    private final List<Timed> removed = new ArrayList<>();

    /**
     * Starts with the current replica count as a recommendation, so that a new leader does not scale down immediately.
     */
    ScalingHistory(int current, Instant now) {
        recommendations.add(new Timed(current, now));
    }

    /** Records a scale event. */
    void scaled(int from, int to, Instant now) {
        List<Timed> changes = to > from ? added : removed;
        changes.removeIf(change -> change.time.isBefore(now.minus(PERIOD_MAX)));
        changes.add(new Timed(Math.abs(to - from), now));
    }

    /** Normalizes the desired replicas of an autoscaler without a behavior. */
    Decision decide(int desired, Range range, Duration downscaleStabilization, Instant now) {
        Instant since = now.minus(downscaleStabilization);
        recommendations.removeIf(one -> one.time.isBefore(since));
        int stable = Math.max(desired, recommendations.stream().mapToInt(Timed::replicas).max().orElse(desired));
        recommendations.add(new Timed(desired, now));
        int growth = Math.max(GROWTH_FACTOR * range.current, FREE_REPLICAS);
        int ceiling = Math.min(range.max, growth);
        int replicas = stable;
        Reason limit = IN_RANGE;
        if (stable < range.min) {
            replicas = range.min;
            limit = TOO_FEW;
        } else if (stable > ceiling) {
            replicas = ceiling;
            limit = range.max > growth ? TOO_FAST_UP : TOO_MANY;
        }
        return new Decision(replicas, stable == desired ? READY : STABILIZED_DOWN, replicas != stable, limit);
    }

    /**
     * Normalizes the desired replicas of an autoscaler with a behavior.
     *
     * @param behavior its {@code spec.behavior}, with defaults applied
     */
    Decision decide(int desired, Range range, JsonNode behavior, Duration downscaleStabilization, Instant now) {
        JsonNode up = behavior.path("scaleUp");
        JsonNode down = behavior.path("scaleDown");
        Instant upSince = now.minusSeconds(up.path("stabilizationWindowSeconds").asInt(0));
        Instant downSince = now.minusSeconds(
                down.path("stabilizationWindowSeconds").asInt((int) downscaleStabilization.toSeconds()));
        int lowest = desired;
        int highest = desired;
        for (Timed one : recommendations) {
            lowest = one.time.isAfter(upSince) ? Math.min(one.replicas, lowest) : lowest;
            highest = one.time.isAfter(downSince) ? Math.max(one.replicas, highest) : highest;
        }
        recommendations.removeIf(one -> one.time.isBefore(upSince) && one.time.isBefore(downSince));
        recommendations.add(new Timed(desired, now));
        int stable = Math.min(Math.max(range.current, lowest), highest);
        Reason able = stable == desired ? READY : desired >= range.current ? STABILIZED_UP : STABILIZED_DOWN;
        int replicas = stable;
        Reason limit = IN_RANGE;
        if (stable > range.current) {
            int growth = Math.max(range.current, limit(range.current, up, true, now));
            if (stable > Math.min(range.max, growth)) {
                replicas = Math.min(range.max, growth);
                limit = range.max > growth ? TOO_FAST_UP : TOO_MANY;
            }
        } else if (stable < range.current) {
            int floor = Math.min(range.current, limit(range.current, down, false, now));
            if (stable < Math.max(range.min, floor)) {
                replicas = Math.max(range.min, floor);
                limit = range.min < floor ? TOO_FAST_DOWN : TOO_FEW;
            }
        }
        return new Decision(replicas, able, replicas != stable, limit);
    }

    /** Returns the replica limit that the scaling policies of one direction impose now. */
    private int limit(int current, JsonNode rules, boolean up, Instant now) {
        String select = rules.path("selectPolicy").asString("Max");
        if (select.equals("Disabled")) {
            return current;
        }
        boolean highest = up == select.equals("Max");
        int limit = highest ? Integer.MIN_VALUE : Integer.MAX_VALUE;
        for (JsonNode policy : rules.path("policies")) {
            Instant since = now.minusSeconds(policy.path("periodSeconds").asInt(0));
            int before = current - since(added, since) + since(removed, since);
            int value = policy.path("value").asInt(0);
            int proposed = policy.path("type").asString("").equals("Pods")
                    ? before + (up ? value : -value)
                    : up ? (int) Math.ceil(before * (1 + value / 100d)) : (int) (before * (1 - value / 100d));
            limit = highest ? Math.max(limit, proposed) : Math.min(limit, proposed);
        }
        return limit;
    }

    private static int since(List<Timed> changes, Instant since) {
        return changes.stream().filter(change -> change.time.isAfter(since)).mapToInt(Timed::replicas).sum();
    }
}
