package io.myriad.whatif.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
import io.myriad.whatif.verdict.Allocation;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Impact;

/** Formats findings as short tables. */
public final class FindingsText {
    private static final int ROWS_MAX = 20;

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
        parts.add(lines(findings.warnings().stream().map(warning -> "Warning: " + warning)));
        parts.add(lines(Conclusion.unknowns(findings).stream()));
        parts.add(lines(Stream.of(Conclusion.verdict(findings))));
        parts.removeIf(String::isEmpty);
        return ControlCharacters.escapeWithinLines(String.join("\n", parts));
    }

    private static String lines(Stream<String> lines) {
        return lines.filter(line -> !line.isEmpty()).map(line -> line + "\n").collect(Collectors.joining());
    }

    /** Returns the tables that have rows. */
    static List<Table> tables(Findings findings) {
        Upgrade.Result upgrade = findings.upgrade();
        return Stream.of(
                section("Damage of each loss, the worst first", findings.ranking(),
                        rank -> List.of(rank.name(), rank.outages(), rank.down(), rank.degraded(), rank.services(),
                                rank.lostPods() + " of " + rank.displacedPods(),
                                rank.confirmed() ? "full copy" : "screening"),
                        "LOST", "OUTAGES", "DOWN", "DEGRADED", "SERVICES", "UNREPLACED PODS", "BY"),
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
                                one.preexisting() ? "before the change" : "the change"),
                        "OBJECT", "SERVICE", "SINCE"),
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
                pods("Pods that were replaced by stand-ins", findings.standIns()), allocation(findings.allocation()))
                .filter(one -> !one.rows.isEmpty()).toList();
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
                + course(findings.upgrade());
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
