package io.myriad.analysis;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Pods of one workload that do not start for the same reasons.
 *
 * @param reasons the sorted reasons, without numbers of nodes
 * @param cause the reasons of one of the pods, that of the most nodes first
 */
public record PendingGroup(Workload workload, long pods, List<String> reasons, String cause) {
    public static final String STUCK = "the old pod stays Terminating until its node recovers or is deleted";
    private static final Pattern DIAGNOSIS = Pattern.compile("0/\\d+ nodes are available: (.*?)\\.(?: |$)");
    private static final Pattern BETWEEN_REASONS = Pattern.compile(", (?=\\d+ )");
    private static final Pattern NODES = Pattern.compile("^(\\d{1,9}) ");
    /** Messages name single pods and claims in quotes. */
    private static final Pattern NAME = Pattern.compile("(?<=pods|claim) \"[^\"]*\"");

    /** Groups the pods that are pending, or that their controllers have not created. Large groups come first. */
    public static List<PendingGroup> of(ClusterSnapshot cluster) {
        Stream<PendingGroup> existing = cluster.pods().stream().flatMap(
                pod -> message(cluster, pod).map(message -> Map.entry(cluster.workload(pod), message)).stream())
                .collect(Collectors.groupingBy(key -> key, LinkedHashMap::new, Collectors.counting())).entrySet()
                .stream()
                .map(same -> group(same.getKey().getKey(), same.getValue(), same.getKey().getValue()));
        Map<Workload, String> awaited = cluster.pods().stream()
                .filter(pod -> pod.owner().kind().equals("StatefulSet") && !cluster.isServing(pod))
                .collect(Collectors.toMap(PodInfo::owner, pod -> pod.key().name(),
                        BinaryOperator.minBy(Comparator.<String>naturalOrder())));
        Stream<PendingGroup> missing = cluster.controllers().values().stream().filter(one -> one.missing() > 0)
                .map(one -> group(one.workload(), one.missing(),
                        "not created: " + whyNotCreated(one, awaited.get(one.id()))));
        return Stream.concat(existing, missing)
                .collect(Collectors.toMap(group -> Map.entry(group.workload, group.reasons), group -> group,
                        (one, other) -> new PendingGroup(one.workload, one.pods + other.pods, one.reasons, one.cause)))
                .values().stream().sorted(Comparator.comparingLong(PendingGroup::pods).reversed()
                        .thenComparing(PendingGroup::workload).thenComparing(PendingGroup::cause))
                .toList();
    }

    private static String whyNotCreated(ControllerInfo controller, @Nullable String awaitedPod) {
        if (!controller.failure().isEmpty()) {
            return controller.failure();
        }
        return awaitedPod == null
                ? "its controller has not acted yet, or reports the cause in a FailedCreate event"
                : "the StatefulSet waits for pod " + awaitedPod + " to be ready";
    }

    /** Whether the scheduler has found no node for these pods. */
    public boolean lacksNode() {
        return NODES.matcher(cause).find() || cause.startsWith("no nodes available");
    }

    public static long total(List<PendingGroup> groups) {
        return groups.stream().mapToLong(PendingGroup::pods).sum();
    }

    private static Optional<String> message(ClusterSnapshot cluster, PodInfo pod) {
        boolean stranded = !pod.node().isEmpty() && !cluster.isOnReadyNode(pod);
        if (pod.terminating() && stranded && pod.management() == PodInfo.Management.BUILTIN
                && pod.owner().kind().equals("StatefulSet")) {
            return Optional.of(STUCK);
        }
        if (pod.terminating() || pod.phase() != PodInfo.Phase.PENDING
                || (stranded && pod.management() == PodInfo.Management.NODE)) {
            return Optional.empty();
        }
        if (stranded || !pod.waiting().isEmpty()) {
            return Optional.of(stranded ? "its node is not ready" : pod.waiting());
        }
        PodInfo.Placement placement = pod.placement();
        return Optional.of(placement == null
                ? "waiting for its kubelet"
                : "waiting for the scheduler '" + placement.scheduler() + "'");
    }

    /** Reduces a scheduler's message to its reasons, that of the most nodes first. Other messages are unchanged. */
    public static String summary(String message) {
        return String.join(", ", parts(message));
    }

    private static List<String> parts(String message) {
        Matcher diagnosis = DIAGNOSIS.matcher(message);
        return diagnosis.lookingAt()
                ? BETWEEN_REASONS.splitAsStream(diagnosis.group(1))
                        .sorted(Comparator.comparingInt(part -> -nodes(part))).toList()
                : List.of(message);
    }

    private static PendingGroup group(Workload workload, long pods, String message) {
        List<String> parts = parts(message);
        return new PendingGroup(workload, pods,
                parts.stream().map(part -> NAME.matcher(NODES.matcher(part).replaceFirst("")).replaceAll("")).sorted()
                        .toList(),
                String.join(", ", parts));
    }

    private static int nodes(String reason) {
        Matcher count = NODES.matcher(reason);
        return count.find() ? Integer.parseInt(count.group(1)) : 0;
    }
}
