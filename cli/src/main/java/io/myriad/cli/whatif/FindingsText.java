package io.myriad.cli.whatif;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.Allocation;
import io.myriad.analysis.Impact;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.cli.terminal.TextTable;
import io.myriad.files.ControlCharacters;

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
        parts.add(capacity(findings));
        parts.add(findings.warnings().stream().map(warning -> "Warning: " + warning + "\n")
                .collect(Collectors.joining()));
        parts.removeIf(String::isEmpty);
        return ControlCharacters.escapeWithinLines(String.join("\n", parts));
    }

    /** Returns the tables that have rows. */
    static List<Table> tables(Findings findings) {
        return Stream.of(
                section("Workloads that lost replicas", findings.workloads(),
                        loss -> row(loss.workload(), change(loss.readyBefore(), loss.readyAfter()),
                                loss.down() ? "down" : "degraded"),
                        "NAMESPACE", "WORKLOAD", "READY", "STATE"),
                section("Pods that stay pending", findings.pending(), FindingsText::row, "NAMESPACE", "WORKLOAD",
                        "PODS", "CAUSE"),
                pods("Pods that nothing recreates here", findings.notRecreated()),
                section("Budgets that block the drain", findings.blockingBudgets(),
                        budget -> List.of(budget.namespace(), budget.name(), budget.pods(), budget.nodes().size(),
                                budget.cause()),
                        "NAMESPACE", "BUDGET", "PODS", "NODES", "CAUSE"),
                pods("Preempted pods", findings.preempted()), allocation(findings.allocation()))
                .filter(one -> !one.rows.isEmpty()).toList();
    }

    /** Formats all groups of pending pods. */
    public static String pending(List<PendingGroup> groups) {
        return table(groups.stream().map(FindingsText::row), "NAMESPACE", "WORKLOAD", "PODS", "CAUSE");
    }

    static String summary(Findings findings) {
        Findings.Nodes nodes = findings.nodes();
        return "Nodes: " + nodes.before() + unlessZero(nodes.lost(), " lost") + unlessZero(nodes.removed(), " removed")
                + unlessZero(nodes.drained(), " to drain") + unlessZero(nodes.added(), " added") + ". Pods: "
                + findings.displacedPods() + " displaced, " + PendingGroup.total(findings.pending()) + " pending"
                + unlessZero(findings.pendingBefore(), " pending before the change") + ".\n";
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

    static String capacity(Findings findings) {
        if (!findings.hasPendingOrBlocked()) {
            return "Nothing stays pending or blocked.\n";
        }
        Findings.Capacity capacity = findings.capacity();
        String limit = capacity.complete() ? "" : " The search for more nodes has stopped at its limit.";
        if (capacity.nodes().isEmpty()) {
            return capacity.complete() ? "More nodes of the available pools would not help.\n" : limit.strip() + "\n";
        }
        String nodes = capacity.nodes().stream()
                .map(pool -> pool.count() + (pool.count() == 1 ? " more node" : " more nodes") + " of pool "
                        + pool.pool())
                .collect(Collectors.joining(" and "));
        long left = capacity.stillPending() + capacity.stillBlocked();
        if (left == 0) {
            return "Everything fits with " + nodes + ".\n";
        }
        return "With " + nodes + ", " + (left == 1 ? "1 pod stays" : left + " pods stay") + " pending or blocked."
                + (capacity.complete() ? " Further nodes would not help." : limit) + "\n";
    }

    private static String percent(Allocation.Share share) {
        return share.allocatable() == 0 ? "-" : Math.round(100.0 * share.requested() / share.allocatable()) + "%";
    }

    private static String change(Object before, Object after) {
        return before.equals(after) ? before.toString() : before + " → " + after;
    }

    private static List<Object> row(PendingGroup group) {
        return row(group.workload(), group.pods(), group.cause());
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
