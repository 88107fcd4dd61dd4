package io.myriad.dashboard.feed;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import io.myriad.analysis.Workload;
import io.myriad.api.selector.LabelSelector;
import io.myriad.dashboard.cluster.Cause;
import io.myriad.dashboard.cluster.Diagnosis;
import io.myriad.dashboard.cluster.NodeState;
import io.myriad.dashboard.cluster.Overview;
import io.myriad.dashboard.cluster.PodState;
import io.myriad.dashboard.cluster.WorkloadRow;

/** The tests that the text in the search field stands for. */
record Criteria(Predicate<NodeState> node, Predicate<WorkloadRow> workload, Predicate<PodState> pod) {
    private static final Pattern SELECTOR = Pattern.compile("[=!(]");
    /** A shorter text is taken only for a part of a name. */
    private static final int STATUS_LENGTH_MIN = 3;

    /**
     * The text is a label selector, a whole {@code namespace/kind/name}, a part of that or of a pod's or node's name,
     * or the beginning of a status or of a cause's reason.
     */
    static Criteria parse(String text, Overview overview) {
        if (SELECTOR.matcher(text).find()) {
            LabelSelector selector = LabelSelector.parse(text);
            return new Criteria(node -> selector.matches(node.info().selectableLabels()), _ -> false,
                    pod -> selector.matches(pod.info().labels()));
        }
        String part = text.toLowerCase(Locale.ROOT);
        boolean whole = part.matches("[^/]+/[^/]+/[^/]+");
        Predicate<Workload> named = workload -> {
            String path = workload.namespace() + "/" + workload.reference();
            return whole ? path.equals(part) : path.contains(part);
        };
        Predicate<Workload> owner = cached(one -> named.test(one) || named.test(overview.ownerOf(one)));
        String word = normalized(text);
        Predicate<String> status = cached(one -> word.length() >= STATUS_LENGTH_MIN
                && (normalized(one).startsWith(word) || normalized(one).startsWith("init:" + word)));
        return new Criteria(node -> node.info().name().contains(part) || status.test(node.health().name()),
                row -> named.test(row.workload()) || status.test(row.health().name())
                        || row.causes().stream().map(Cause::reason).anyMatch(status),
                pod -> pod.info().key().name().contains(part) || owner.test(pod.info().owner())
                        || status.test(pod.status())
                        || (!pod.isHealthy() && matches(overview.diagnosis().apply(pod), status)));
    }

    private static boolean matches(Diagnosis diagnosis, Predicate<String> status) {
        Cause cause = diagnosis.cause();
        return status.test(diagnosis.standing().name()) || status.test(diagnosis.pod().group().name())
                || (cause != null && status.test(cause.reason()));
    }

    /** Makes "not ready", "NotReady" and "NOT_READY" equal. */
    private static String normalized(String status) {
        return status.toLowerCase(Locale.ROOT).replace("_", "").replace(" ", "");
    }

    /** Many pods share an owner or a status. The results are kept for one search. */
    private static <T> Predicate<T> cached(Predicate<T> test) {
        Map<T, Boolean> results = new HashMap<>();
        Function<T, Boolean> compute = test::test;
        return value -> results.computeIfAbsent(value, compute);
    }
}
