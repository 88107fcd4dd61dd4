package io.myriad.whatif.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.NodeLabels;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Refusals;
import io.myriad.whatif.source.ServiceInfo;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Problem;

/** Gives each problem of a deployment its cause. Those that may be due to the default target alone become unknowns. */
final class Problems {
    /** What the Event of a controller has before the API server's message. */
    private static final Pattern EVENT_PREFIX = Pattern
            .compile("(\\(combined from similar events\\): )?Error creating: ");
    private static final String IMMUTABLE = "; " + Refusals.KEEP_OR_RECREATE;

    private final Deployment deployment;
    private final Findings findings;
    private final Subjects subjects;
    /** The workloads that wait for something that the default target lacks. */
    private final Set<Workload> lacking;

    /** @param defaultNodes whether the user has not described the nodes */
    Problems(Deployment deployment, Subjects subjects, boolean defaultNodes) {
        this.deployment = deployment;
        this.findings = deployment.findings();
        this.subjects = subjects;
        ClusterSnapshot after = deployment.outcome().after();
        this.lacking = after.pods().stream()
                .filter(pod -> defaultNodes && pod.isActive() && needsOtherTarget(after, pod)).map(after::workload)
                .collect(Collectors.toSet());
    }

    /** Whether the scheduler has rejected a pod that a node, a volume or a device of another kind might help. */
    private boolean needsOtherTarget(ClusterSnapshot cluster, PodInfo pod) {
        PodInfo.Placement placement = pod.placement();
        if (placement == null || !placement.rejected()) {
            return false;
        }
        List<NodeInfo> selected = cluster.nodes().values().stream()
                .filter(node -> placement.nodes().matches(node.name(), node.labels())).toList();
        Map<String, Amounts> requested = cluster.requestsByNode(_ -> true);
        List<NodeInfo> roomy = selected.stream().filter(node -> pod.requests()
                .fitsInto(node.allocatable().minus(requested.getOrDefault(node.name(), Amounts.NONE)))).toList();
        // Only the other pods can be in the way of a pod that needs nothing but a node to itself.
        return roomy.isEmpty() || (placement.constrained() && !placement.onePerNode())
                || (pod.management() != PodInfo.Management.NODE && selected.size() < cluster.nodes().size());
    }

    Stream<Finding> findings() {
        // The target's own problems are no findings.
        return Stream.concat(findings.problems().stream()
                .filter(problem -> !problem.preexisting()
                        || subjects.manifest(Subjects.name(problem.object())).isPresent())
                .flatMap(this::of), standing());
    }

    private Stream<Finding> of(Problem problem) {
        Workload object = problem.object();
        Function<String, Finding> finding = cause -> subjects.finding(Finding.Severity.PROBLEM,
                Code.of(problem.state()),
                Subjects.name(object), cause);
        if (lacking.contains(object)) {
            return Stream
                    .of(subjects
                            .finding(Finding.Severity.UNKNOWN, Code.TARGET, Subjects.name(object),
                                    waiting(object) + selection(object))
                            .signed(reasons(object)));
        }
        return switch (problem.state()) {
            case REFUSED -> deployment.outcome().review().with(ObjectChange.Result.REFUSED)
                    .filter(change -> change.object().equals(object)).map(change -> finding.apply(change.cause()))
                    .map(Problems::withWayOut);
            case PENDING -> Stream.of(finding.apply(waiting(object)).signed(reasons(object)));
            case DOWN, DEGRADED -> Stream.of(finding.apply(Stream.concat(
                    findings.workloads().stream().filter(loss -> loss.workload().equals(object))
                            .map(loss -> loss.readyAfter() + " of " + loss.readyBefore() + " ready pods are left"),
                    Stream.of(waiting(object)).filter(text -> !text.isEmpty())).collect(Collectors.joining("; "))));
            case NO_ENDPOINTS, NO_BACKEND -> findings.unserved().stream()
                    .filter(one -> one.object().equals(object) && !waitsForTarget(one.service()))
                    .map(one -> finding.apply(one.cause())
                            .signed(unmatchedSelector(one.service()).orElse(one.cause())));
            default -> findings.broken().stream()
                    .filter(one -> one.object().equals(object) && code(one) == Code.of(problem.state()))
                    .map(one -> finding.apply(one.cause()));
        };
    }

    /** Names the labels that a workload requires of nodes, which the scheduler's message does not. */
    private String selection(Workload workload) {
        return subjects.manifest(Subjects.name(workload)).map(manifest -> NodeLabels.requiredBy(manifest.object()))
                .filter(labels -> !labels.isEmpty())
                .map(labels -> "; it selects nodes with " + ServiceInfo.text(labels))
                .orElse("");
    }

    /** Returns the selector of a Service that selects nothing. Its cause also names labels that may change. */
    private Optional<String> unmatchedSelector(String service) {
        return deployment.outcome().review().breakages().stream()
                .filter(one -> one.kind() == Breakage.Kind.SELECTS_NOTHING
                        && service.equals(one.object().namespace() + "/" + one.object().name()))
                .map(Breakage::subject).findFirst();
    }

    private static Finding withWayOut(Finding refused) {
        return refused.cause().contains(IMMUTABLE)
                ? refused.explained(refused.cause().replace(IMMUTABLE, ""),
                        "Keep the old value, or delete the object before the deployment.")
                : refused;
    }

    /** Returns warnings of what the old revision has broken, and the new one leaves so. */
    private Stream<Finding> standing() {
        Set<String> assumed = deployment.dependencies().assumed().stream().map(need -> Subjects.name(need.from()))
                .collect(Collectors.toSet());
        return deployment.outcome().review().standing().stream()
                .filter(one -> subjects.manifest(Subjects.name(one.object())).isPresent()
                        && !(one.kind() == Breakage.Kind.NO_SERVICE && assumed.contains(Subjects.name(one.object())))
                        && !(one.kind() == Breakage.Kind.SELECTS_NOTHING
                                && deployment.outcome().review().hasCustomResources()))
                .map(one -> Comparison.asOld(subjects.finding(Finding.Severity.PROBLEM, code(one),
                        Subjects.name(one.object()), one.cause())
                        .signed(one.kind() == Breakage.Kind.SELECTS_NOTHING ? one.subject() : one.cause())));
    }

    private static Code code(Breakage breakage) {
        return Code.of(Problem.State.of(breakage.kind()));
    }

    private Stream<PendingGroup> groups(Workload workload) {
        return findings.pending().stream().filter(group -> group.workload().equals(workload));
    }

    private String waiting(Workload workload) {
        return groups(workload).map(group -> (group.pods() == 1 ? "1 pod" : group.pods() + " pods") + ": "
                + (group.lacksNode() ? "no node fits: " : "") + EVENT_PREFIX.matcher(group.cause()).replaceFirst(""))
                .collect(Collectors.joining("; "));
    }

    /** Returns why pods wait, apart from those that a controller holds back without a failure, as a StatefulSet does. */
    private String reasons(Workload workload) {
        ClusterSnapshot after = deployment.outcome().after();
        Map<Workload, ControllerInfo> controllers = new HashMap<>(after.controllers());
        controllers.replaceAll((_, one) -> one.failure().isEmpty() ? one.with(0, "") : one);
        return PendingGroup.of(new ClusterSnapshot(after.pods(), after.nodes(), controllers)).stream()
                .filter(group -> group.workload().equals(workload)).flatMap(group -> group.reasons().stream())
                .map(reason -> EVENT_PREFIX.matcher(reason).replaceFirst("")).distinct().sorted()
                .collect(Collectors.joining("; "));
    }

    /** Whether a Service selects a pod that waits for something that the default target lacks. */
    private boolean waitsForTarget(String service) {
        ClusterSnapshot after = deployment.outcome().after();
        return deployment.outcome().services().values().stream().filter(one -> one.key().toString().equals(service))
                .anyMatch(one -> after.pods().stream()
                        .anyMatch(pod -> one.selects(pod) && lacking.contains(after.workload(pod))));
    }
}
