package io.myriad.whatif.check;

import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.FailureEvent;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Refusals;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Problem;

/** Gives each problem of a deployment its cause. Those that may be due to the default target alone become unknowns. */
final class Problems {
    /** The reasons of the scheduler for which a node, a volume or a device of another kind would help. */
    private static final Pattern LACKING = Pattern.compile("node affinity|Insufficient |missing required label|unbound"
            + "|available persistent volumes|device|resourceclaim|cannot allocate", Pattern.CASE_INSENSITIVE);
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
        this.lacking = findings.pending().stream()
                .filter(group -> defaultNodes && !group.cause().startsWith("not created: ")
                        && !group.cause().contains("Error: ")
                        && !group.cause().startsWith(FailureEvent.FAILED_MOUNT) && lacks(group))
                .map(PendingGroup::workload).collect(Collectors.toSet());
    }

    /** A pod of a DaemonSet has an affinity to its node, which the other nodes fail to match. */
    private static boolean lacks(PendingGroup group) {
        return group.reasons().stream()
                .filter(reason -> !group.workload().kind().equals("DaemonSet") || !reason.contains("node affinity"))
                .anyMatch(reason -> LACKING.matcher(reason).find());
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
                    .of(subjects.finding(Finding.Severity.UNKNOWN, Code.TARGET, Subjects.name(object), waiting(object))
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
                            .signed(one.cause().replaceFirst("; the nearest has .*", "")));
            default -> findings.broken().stream()
                    .filter(one -> one.object().equals(object) && code(one) == Code.of(problem.state()))
                    .map(one -> finding.apply(one.cause()));
        };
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
                        Subjects.name(one.object()), one.cause())));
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

    private String reasons(Workload workload) {
        return groups(workload).flatMap(group -> group.reasons().stream())
                .map(reason -> EVENT_PREFIX.matcher(reason).replaceFirst(""))
                .filter(reason -> !reason.contains("the StatefulSet waits for pod")).distinct().sorted()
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
