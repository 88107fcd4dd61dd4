package io.myriad.whatif.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.files.ControlCharacters;
import io.myriad.terminal.TextTable;
import io.myriad.whatif.change.Availability;
import io.myriad.whatif.change.Upgrade;
import io.myriad.whatif.manifest.ObjectChange;
import io.myriad.whatif.manifest.Trials;
import io.myriad.whatif.verdict.Allocation;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Impact;
import io.myriad.whatif.verdict.Remark;

/** Formats findings as short tables. */
public final class FindingsText {
    private static final int ROWS_MAX = 20;
    private static final int DAMAGED_MAX = 3;

    private FindingsText() {}

    /** One kind of findings. */
    record Table(String title, List<String> headings, List<List<Object>> rows) {
        /** Returns a line about the rows beyond a limit, or nothing. */
        String omitted(int limit) {
            return rows.size() > limit ? "  ... and " + (rows.size() - limit) + " more; --output json has all\n" : "";
        }
    }

    public static String of(Findings findings) {
        List<String> parts = new ArrayList<>(List.of(summary(findings)));
        tables(findings).forEach(one -> parts.add(one.title + ":\n"
                + table(one.rows.stream().limit(ROWS_MAX), one.headings.toArray(String[]::new)).indent(2)
                + one.omitted(ROWS_MAX)));
        parts.add(lines(Stream.of(Conclusion.capacity(findings))));
        parts.add(lines(Conclusion.warnings(findings).stream().flatMap(FindingsText::lines)));
        parts.add(lines(Conclusion.unknowns(findings).stream().flatMap(FindingsText::lines)));
        parts.add(lines(Stream.of(Conclusion.verdict(findings))));
        parts.removeIf(String::isEmpty);
        return ControlCharacters.escapeWithinLines(String.join("\n", parts));
    }

    private static String lines(Stream<String> lines) {
        return lines.filter(line -> !line.isEmpty()).map(line -> line + "\n").collect(Collectors.joining());
    }

    private static Stream<String> lines(Conclusion.Note note) {
        int more = note.subjects().size() - Remark.SHOWN_MAX;
        return Stream.of(Stream.of(note.text() + (note.subjects().isEmpty() ? "" : ":")),
                note.subjects().stream().limit(Remark.SHOWN_MAX).map(subject -> "    " + subject),
                Stream.of(more > 0 ? "    ... and " + more + " more" : "",
                        note.advice().isEmpty() ? "" : "  " + note.advice()))
                .flatMap(some -> some);
    }

    /** Returns the tables that have rows. */
    static List<Table> tables(Findings findings) {
        Upgrade.Result upgrade = findings.upgrade();
        return Stream.of(
                changes(findings),
                section("Objects that the API server refuses", findings.changes().stream()
                        .filter(change -> change.result() == ObjectChange.Result.REFUSED).toList(),
                        change -> List.of(change.object().namespace(), change.object().reference(), change.cause()),
                        "NAMESPACE", "OBJECT", "CAUSE"),
                section("Damage of each loss, the worst first (OUTAGES are failed components of the control plane, webhooks and"
                        + " APIServices; a screening is an estimate that no full copy has confirmed)",
                        findings.ranking(),
                        rank -> List.of(rank.name(), rank.outages(), rank.down(), rank.degraded(), rank.services(),
                                rank.lostPods() + " of " + rank.displacedPods(),
                                rank.confirmed() ? "full copy" : "screening", damaged(rank)),
                        "LOST", "OUTAGES", "DOWN", "DEGRADED", "SERVICES", "UNREPLACED PODS", "RESULT OF", "WORKLOADS"),
                section("The control plane fails, so nothing below happens until it is restored",
                        findings.controlPlane(),
                        loss -> List.of(loss.component(), change(loss.members(), loss.remaining()),
                                loss.needed() > 1
                                        ? "no quorum: it needs " + loss.needed() + " members"
                                        : "no member is left"),
                        "COMPONENT", "MEMBERS", "STATE"),
                section("Workloads that lost replicas", findings.workloads(),
                        loss -> row(loss.workload(), change(loss.readyBefore(), loss.readyAfter()),
                                loss.down() ? "down" : "degraded"),
                        "NAMESPACE", "WORKLOAD", "READY", "STATE"),
                section("Services, fail-closed webhooks and APIServices without endpoints", findings.unserved(),
                        one -> List.of(one.object().reference(), one.service(),
                                one.preexisting() ? "before the change" : "the change", one.cause()),
                        "OBJECT", "SERVICE", "SINCE", "CAUSE"),
                section("Services and Ingresses without a backend port, and workloads whose next pod would fail",
                        findings.broken(),
                        one -> List.of(one.object().namespace(), one.object().reference(), one.cause()),
                        "NAMESPACE", "OBJECT", "CAUSE"),
                section("Pods that stay pending", findings.pending(),
                        group -> row(group.workload(), group.pods(), group.cause()),
                        "NAMESPACE", "WORKLOAD", "PODS", "CAUSE"),
                pods("Pods that were not ready before the change", findings.unready()),
                pods("Pods that nothing recreates here", findings.notRecreated()),
                section("Budgets that block the drain", findings.blockingBudgets(),
                        budget -> List.of(budget.namespace(), budget.name(), budget.pods(), budget.nodes().size(),
                                budget.cause()),
                        "NAMESPACE", "BUDGET", "PODS", "NODES", "CAUSE"),
                section("Pods that are pending during the upgrade", upgrade == null ? List.of() : upgrade.waiting(),
                        (Upgrade.Waiting pods) -> List.of(pods.workload().namespace(), pods.workload().reference(),
                                pods.pods(),
                                pods.wave(), pods.cause()),
                        "NAMESPACE", "WORKLOAD", "PODS", "WAVE", "CAUSE"),
                section("Lowest availability during the upgrade",
                        upgrade == null ? List.of() : upgrade.lowestAvailability(),
                        (Availability.Low low) -> row(low.workload(), low.lowest() + " of " + low.readyBefore(),
                                low.wave() == 0 ? "-" : String.valueOf(low.wave())),
                        "NAMESPACE", "WORKLOAD", "READY", "WAVE"),
                pods("Preempted pods", findings.preempted()),
                pods("Pods that were replaced by stand-ins", findings.standIns()),
                allocation(showsNodes(findings) ? findings.allocation() : List.of()))
                .filter(one -> !one.rows.isEmpty()).toList();
    }

    /** Whether the utilization of the nodes helps to understand the findings. */
    static boolean showsNodes(Findings findings) {
        return findings.changes().isEmpty() || !findings.nodes().areUntouched() || !findings.preempted().isEmpty()
                || findings.pending().stream().anyMatch(PendingGroup::lacksNode);
    }

    private static Table changes(Findings findings) {
        Map<String, String> problems = findings.problems().stream().collect(Collectors.groupingBy(
                problem -> problem.place() + Trials.origin(problem.object()).reference(),
                Collectors.mapping(problem -> problem.state().text(), Collectors.joining(", "))));
        Function<ObjectChange, String> problem = change -> problems
                .getOrDefault(change.place() + change.object().reference(), "");
        return section("Applied objects", findings.changes().stream()
                .filter(change -> change.result() != ObjectChange.Result.UNCHANGED || !problem.apply(change).isEmpty())
                .sorted(Comparator.comparing(change -> problem.apply(change).isEmpty())).toList(),
                change -> List.of(change.object().namespace(), change.object().reference(), change.result().text(),
                        problem.apply(change).isEmpty() ? "-" : problem.apply(change), change.place()),
                "NAMESPACE", "OBJECT", "RESULT", "PROBLEM", "MANIFEST");
    }

    private static String damaged(Findings.Rank rank) {
        int more = rank.damaged().size() - DAMAGED_MAX;
        return rank.damaged().isEmpty()
                ? "-"
                : rank.damaged().stream().limit(DAMAGED_MAX).map(one -> one.namespace() + "/" + one.name())
                        .collect(Collectors.joining(", ")) + (more > 0 ? " and " + more + " more" : "");
    }

    private static String objects(List<ObjectChange> changes) {
        return changes.isEmpty()
                ? ""
                : changes.stream()
                        .collect(Collectors.groupingBy(ObjectChange::result, TreeMap::new, Collectors.counting()))
                        .entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey().text().replace('-', ' '))
                        .collect(Collectors.joining(", ", "Objects: ", ".\n"));
    }

    static String summary(Findings findings) {
        Findings.Nodes nodes = findings.nodes();
        return (findings.ranking().isEmpty()
                ? ""
                : "The worst loss is that of " + findings.ranking().getFirst().name() + ".\n")
                + "Nodes: " + nodes.before() + unlessZero(nodes.lost(), " lost")
                + unlessZero(nodes.removed(), " removed")
                + unlessZero(nodes.drained(), " to drain") + unlessZero(nodes.upgraded(), " to upgrade")
                + unlessZero(nodes.added(), " added") + ". Pods: " + findings.displacedPods() + " displaced, "
                + PendingGroup.total(findings.pending()) + " pending"
                + unlessZero(findings.pendingBefore(), " pending before the change") + ".\n"
                + objects(findings.changes()) + course(findings.upgrade());
    }

    private static String course(Upgrade.@Nullable Result upgrade) {
        if (upgrade == null) {
            return "";
        }
        Upgrade.Stall stall = upgrade.stalled();
        return stall == null
                ? "The upgrade completes " + upgrade.completedWaves() + " of "
                        + Conclusion.count(upgrade.waves(), "wave") + ".\n"
                : "The upgrade stalls in wave " + stall.wave() + " of " + upgrade.waves() + ", at "
                        + (stall.nodes().size() == 1
                                ? stall.nodes().getFirst()
                                : Conclusion.count(stall.nodes().size(), "node"))
                        + ": " + stall.cause() + ".\n";
    }

    private static String unlessZero(long count, String what) {
        return count == 0 ? "" : ", " + count + what;
    }

    private static Table pods(String title, List<Impact.Pods> groups) {
        return section(title, groups, group -> row(group.workload(), group.pods(), group.cause()),
                "NAMESPACE", "WORKLOAD", "PODS", "CAUSE");
    }

    private static Table allocation(List<Allocation> groups) {
        boolean gpus = groups.stream()
                .anyMatch(one -> one.before().gpus().allocatable() + one.after().gpus().allocatable() > 0);
        Map<String, Function<Allocation.Totals, Object>> columns = new LinkedHashMap<>();
        columns.put("NODES", Allocation.Totals::nodes);
        columns.put("CPU", totals -> percent(totals.cpuMillis()));
        columns.put("MEMORY", totals -> percent(totals.memoryBytes()));
        columns.put("PODS", totals -> totals.pods().requested());
        if (gpus) {
            columns.put("GPUS",
                    totals -> totals.gpus().allocatable() == 0
                            ? "-"
                            : totals.gpus().requested() + "/" + totals.gpus().allocatable());
            columns.put("STRANDED", Allocation.Totals::strandedGpus);
        }
        return section("Requests on schedulable nodes", groups,
                group -> Stream.<Object>concat(Stream.of(group.pool(), group.zone().isEmpty() ? "-" : group.zone()),
                        columns.values().stream()
                                .map(column -> change(column.apply(group.before()), column.apply(group.after()))))
                        .toList(),
                Stream.concat(Stream.of("POOL", "ZONE"), columns.keySet().stream()).toArray(String[]::new));
    }

    private static String percent(Allocation.Share share) {
        return share.allocatable() == 0 ? "-" : Math.round(100.0 * share.requested() / share.allocatable()) + "%";
    }

    private static String change(Object before, Object after) {
        return before.equals(after) ? before.toString() : before + " → " + after;
    }

    private static List<Object> row(Workload workload, Object amount, String remark) {
        return List.of(workload.namespace(), workload.reference(), amount, remark);
    }

    private static <T> Table section(String title, List<T> items, Function<T, List<Object>> row, String... headings) {
        return new Table(title, List.of(headings), items.stream().map(row).toList());
    }

    private static String table(Stream<List<Object>> rows, String... headings) {
        TextTable table = new TextTable(headings);
        rows.forEachOrdered(row -> table.row(row.stream().map(String::valueOf).toArray(String[]::new)));
        return table.toString();
    }
}
