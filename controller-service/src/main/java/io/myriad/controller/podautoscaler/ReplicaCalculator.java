package io.myriad.controller.podautoscaler;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes the replica count from pod usage, like upstream's ReplicaCalculator. For pods that lack a metric or are not
 * ready, it assumes a usage that dampens scaling. Has no side effects.
 */
final class ReplicaCalculator {
    private static final String CPU = "cpu";

    /** The deviation from the target, as a fraction of it, within which no scaling occurs. */
    record Tolerance(double down, double up) {
        boolean covers(double ratio) {
            return 1 - down <= ratio && ratio <= 1 + up;
        }
    }

    /**
     * A proposed replica count and the usage behind it.
     *
     * @param usageMilli the average usage per pod, or the value of the whole metric
     * @param utilization that usage as a percentage of the requests; 0 if the target is not a utilization
     */
    record Proposal(int replicas, long usageMilli, int utilization) {}

    /** Computes the ratio of usage to target. */
    private interface Ratio {
        /** Returns the usage ratio, with the average usage and the utilization. */
        Compared of(Map<String, Usage> usages) throws MetricException;
    }

    private record Compared(double ratio, long usageMilli, int utilization) {}

    private final AutoscalerOptions options;
    private final Tolerance tolerance;
    private final int current;
    private final List<ScaledPod> pods;
    private final Instant now;

    /**
     * @param current the target's {@code spec.replicas}
     * @param pods the pods that it selects
     */
    ReplicaCalculator(AutoscalerOptions options, Tolerance tolerance, int current, List<ScaledPod> pods, Instant now) {
        this.options = options;
        this.tolerance = tolerance;
        this.current = current;
        this.pods = pods;
        this.now = now;
    }

    /** Proposes replicas for a target utilization, a percentage of the pods' requests. */
    Proposal forUtilization(Map<String, Usage> usages, String resource, String container, int targetPercent)
            throws MetricException {
        Map<String, Long> requests = new HashMap<>();
        Ratio ratio = some -> {
            if (requests.isEmpty()) {
                for (ScaledPod pod : pods) {
                    requests.put(pod.name(), pod.requested(resource, container));
                }
            }
            return utilization(some, requests, targetPercent);
        };
        // When scaling down, a pod without a metric is assumed to use at least its full request.
        int assumedPercent = Math.max(100, targetPercent);
        return compare(usages, resource, ratio, pod -> requests.getOrDefault(pod, 0L) * assumedPercent / 100);
    }

    private static Compared utilization(Map<String, Usage> usages, Map<String, Long> requests, int targetPercent)
            throws MetricException {
        long used = 0;
        long requested = 0;
        int count = 0;
        for (Map.Entry<String, Usage> usage : usages.entrySet()) {
            Long request = requests.get(usage.getKey());
            if (request != null) {
                used += usage.getValue().milli();
                requested += request;
                count++;
            }
        }
        if (requested == 0) {
            throw new MetricException("no metrics returned matched known pods");
        }
        int percent = (int) (used * 100 / requested);
        return new Compared((double) percent / targetPercent, used / count, percent);
    }

    /** Proposes replicas for a target average usage per pod. */
    Proposal forAverage(Map<String, Usage> usages, String resource, long targetMilli) throws MetricException {
        return compare(usages, resource, some -> {
            long average = some.values().stream().mapToLong(Usage::milli).sum() / some.size();
            return new Compared((double) average / targetMilli, average, 0);
        }, pod -> targetMilli);
    }

    /** Proposes replicas for an Object or External metric with a target value. */
    Proposal forValue(long usageMilli, long targetMilli) throws MetricException {
        double ratio = (double) usageMilli / targetMilli;
        if (current == 0) {
            return new Proposal(bounded(Math.ceil(ratio)), usageMilli, 0);
        }
        if (tolerance.covers(ratio)) {
            return new Proposal(current, usageMilli, 0);
        }
        requirePods();
        long ready = pods.stream().filter(ScaledPod::isReady).count();
        return new Proposal(bounded(Math.ceil(ratio * ready)), usageMilli, 0);
    }

    /**
     * Proposes replicas for an Object or External metric with a target average value per pod.
     *
     * @param observed the target's {@code status.replicas}
     */
    Proposal forValuePerPod(long usageMilli, long targetMilli, int observed) {
        double ratio = usageMilli / ((double) targetMilli * observed);
        int replicas = tolerance.covers(ratio) ? observed : bounded(Math.ceil((double) usageMilli / targetMilli));
        return new Proposal(replicas, (long) Math.ceil((double) usageMilli / observed), 0);
    }

    private static int bounded(double replicas) {
        return replicas > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) replicas;
    }

    private void requirePods() throws MetricException {
        if (pods.isEmpty()) {
            throw new MetricException("no pods returned by selector while calculating replica count");
        }
    }

    private interface Assumption {
        long milli(String pod);
    }

    private Proposal compare(Map<String, Usage> all, String resource, Ratio target, Assumption whenScalingDown)
            throws MetricException {
        requirePods();
        Map<String, Usage> usages = new HashMap<>(all);
        Set<String> missing = new HashSet<>();
        Set<String> unready = new HashSet<>();
        int ready = 0;
        for (ScaledPod pod : pods) {
            Usage usage = usages.get(pod.name());
            if (pod.terminating() || pod.phase().equals("Failed")) {
                usages.remove(pod.name());
            } else if (pod.phase().equals("Pending")) {
                unready.add(pod.name());
            } else if (usage == null) {
                missing.add(pod.name());
            } else if (resource.equals(CPU) && isStarting(pod, usage)) {
                unready.add(pod.name());
            } else {
                ready++;
            }
        }
        usages.keySet().removeAll(unready);
        if (usages.isEmpty()) {
            throw new MetricException("did not receive metrics for targeted pods (pods might be unready)");
        }
        Compared measured = target.of(usages);
        double ratio = measured.ratio;
        boolean unreadyMatter = !unready.isEmpty() && ratio > 1;
        if (!unreadyMatter && missing.isEmpty()) {
            return proposal(tolerance.covers(ratio) ? current : bounded(Math.ceil(ratio * ready)), measured);
        }
        if (ratio != 1) {
            for (String pod : missing) {
                usages.put(pod, Usage.assumed(ratio < 1 ? whenScalingDown.milli(pod) : 0));
            }
        }
        if (unreadyMatter) {
            unready.forEach(pod -> usages.put(pod, Usage.assumed(0)));
        }
        double assumed = target.of(usages).ratio;
        boolean turned = ratio < 1 && assumed > 1 || ratio > 1 && assumed < 1;
        int replicas = bounded(Math.ceil(assumed * usages.size()));
        boolean wrongWay = assumed < 1 && replicas > current || assumed > 1 && replicas < current;
        return proposal(tolerance.covers(assumed) || turned || wrongWay ? current : replicas, measured);
    }

    private static Proposal proposal(int replicas, Compared measured) {
        return new Proposal(replicas, measured.usageMilli, measured.utilization);
    }

    /** Whether a pod's CPU sample may still reflect its startup. */
    private boolean isStarting(ScaledPod pod, Usage usage) {
        ScaledPod.Readiness readiness = pod.readiness();
        Instant start = pod.startTime();
        if (readiness == null || start == null) {
            return true;
        }
        // As upstream, the sample of a pod whose readiness is Unknown counts.
        boolean unready = readiness.status().equals("False");
        if (start.plus(options.cpuInitialization()).isAfter(now)) {
            return unready || usage.time().isBefore(readiness.since().plus(usage.window()));
        }
        return unready && start.plus(options.initialReadinessDelay()).isAfter(readiness.since());
    }
}
