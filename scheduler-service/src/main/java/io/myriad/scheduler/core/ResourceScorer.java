package io.myriad.scheduler.core;

import java.util.List;

import io.myriad.scheduler.model.Requests;

/**
 * The general resource scores, for profiles with resources other than CPU and memory or a strategy other than
 * LeastAllocated.
 */
final class ResourceScorer {
    private ResourceScorer() {}

    /** Returns the NodeResourcesFit score, from the node's utilization including the pod. */
    static int fit(PodClass pods, NodeState node, ResourceNumbers numbers) {
        Profile.Fit fit = pods.profile.fit();
        long sum = 0;
        long weights = 0;
        for (Profile.ResourceWeight resource : fit.weights()) {
            String name = resource.name();
            long asked = scored(pods.template.requests(), name);
            long capacity = node.allocatable(name, numbers);
            if (capacity == 0 || asked == 0 && isScalar(name)) {
                continue;
            }
            long used = asked + node.scored(name, numbers);
            long score = switch (fit.strategy()) {
                case LEAST -> used > capacity ? 0 : (capacity - used) * NodeScorer.MAX_SCORE / capacity;
                case MOST -> Math.min(used, capacity) * NodeScorer.MAX_SCORE / capacity;
                case RATIO -> fit.shape().score(used, capacity);
            };
            if (score > 0 || fit.strategy() != Profile.Strategy.RATIO) {
                sum += score * resource.weight();
                weights += resource.weight();
            }
        }
        if (weights == 0) {
            return 0;
        }
        return (int) (fit.strategy() == Profile.Strategy.RATIO ? Math.round((double) sum / weights) : sum / weights);
    }

    /**
     * Returns the BalancedAllocation score for the profile's resources.
     */
    static int balance(PodClass pods, NodeState node, ResourceNumbers numbers) {
        List<String> names = pods.profile.balanced().resources();
        Requests requests = pods.template.requests();
        double[] with = new double[names.size()];
        double[] without = new double[names.size()];
        int counted = 0;
        boolean asks = false;
        for (String name : names) {
            long asked = requests.resources().of(name);
            asks |= asked != 0;
            long capacity = node.allocatable(name, numbers);
            if (capacity != 0 && (asked != 0 || !isScalar(name))) {
                long used = node.used(name, numbers);
                with[counted] = Math.min((double) (used + asked) / capacity, 1);
                without[counted++] = Math.min((double) used / capacity, 1);
            }
        }
        return asks
                ? pods.profile.balanced().score(evenness(with, counted), evenness(without, counted))
                : 0;
    }

    private static long evenness(double[] fractions, int count) {
        double deviation = 0;
        if (count == 2) {
            deviation = Math.abs((fractions[0] - fractions[1]) / 2);
        } else if (count > 2) {
            double total = 0;
            for (int i = 0; i < count; i++) {
                total += fractions[i];
            }
            double mean = total / count;
            double squares = 0;
            for (int i = 0; i < count; i++) {
                squares += (fractions[i] - mean) * (fractions[i] - mean);
            }
            deviation = Math.sqrt(squares / count);
        }
        return (long) ((1 - deviation) * NodeScorer.MAX_SCORE);
    }

    private static long scored(Requests requests, String name) {
        return switch (name) {
            case "cpu" -> requests.ownMilliCpu();
            case "memory" -> requests.ownMemoryBytes();
            default -> requests.resources().of(name);
        };
    }

    /** Whether this is a scalar resource, which is scored only for pods that request it. */
    private static boolean isScalar(String name) {
        return !name.equals("cpu") && !name.equals("memory") && !name.equals("ephemeral-storage");
    }
}
