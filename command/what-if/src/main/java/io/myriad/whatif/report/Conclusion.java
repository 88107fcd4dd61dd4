package io.myriad.whatif.report;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.analysis.PendingGroup;
import io.myriad.terminal.Verdict;
import io.myriad.whatif.change.CapacitySearch;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Problem;
import io.myriad.whatif.verdict.Unknown;

/** Puts the verdict, the unknowns and the search for capacity into sentences. */
final class Conclusion {
    private Conclusion() {}

    /** Returns the line that ends the report. */
    static String verdict(Findings findings) {
        long open = findings.unknowns().stream().filter(unknown -> !unknown.assumed()).count();
        String reason = switch (findings.verdict()) {
            case SAFE -> findings.ignoredProblems() > 0
                    ? "The change leaves nothing more down, degraded, pending or blocked"
                    : "Nothing is down, degraded, pending or blocked";
            case INCONCLUSIVE -> "No problem is certain, but the answer depends on " + count(open, "unknown");
            case PROBLEMS -> problems(findings.problems());
        };
        if (findings.verdict() == Verdict.SAFE && !findings.interrupted().isEmpty()) {
            reason += " in the end, but " + count(findings.interrupted().size(), "workload")
                    + (findings.interrupted().size() == 1 ? " has" : " have") + " no ready pod for a while";
        }
        long assumed = findings.unknowns().size() - open;
        return "Verdict: " + findings.verdict().text() + ". " + reason
                + (findings.ignoredProblems() == 0
                        ? ""
                        : "; " + count(findings.ignoredProblems(), "existing problem") + " ignored")
                + (assumed == 0 ? "" : "; " + count(assumed, "unknown") + " assumed") + ".";
    }

    private static String problems(List<Problem> problems) {
        String text = problems.stream()
                .collect(Collectors.groupingBy(Problem::state, TreeMap::new, Collectors.toList()))
                .entrySet().stream().map(state -> switch (state.getKey()) {
                    case NO_QUORUM -> "the control plane fails";
                    case NO_BACKEND -> state.getValue().size() == 1
                            ? "1 webhook or APIService without a backend"
                            : state.getValue().size() + " webhooks or APIServices without a backend";
                    case REFUSED -> count(state.getValue().size(), "object") + " refused";
                    case NO_PORT -> count(state.getValue().size(), "Service") + " without a port";
                    case NO_ROUTE -> state.getValue().size()
                            + (state.getValue().size() == 1 ? " Ingress" : " Ingresses") + " without a backend";
                    case NOT_REPLACEABLE -> count(state.getValue().size(), "workload") + " whose next pod would fail";
                    case DOWN -> count(state.getValue().size(), "workload") + " down";
                    case NO_ENDPOINTS -> count(state.getValue().size(), "Service") + " without endpoints";
                    case DEGRADED -> count(state.getValue().size(), "workload") + " degraded";
                    case PENDING -> count(state.getValue().size(), "workload") + " with pending pods";
                    case BLOCKED -> count(state.getValue().size(), "blocking budget");
                }).collect(Collectors.joining(", "));
        return Character.toUpperCase(text.charAt(0)) + text.substring(1)
                + (problems.stream().allMatch(Problem::preexisting)
                        ? "; all existed before the change, so --fail-on new ignores them"
                        : "");
    }

    /**
     * A warning or an unknown.
     *
     * @param advice what to do about it; may be empty
     */
    record Note(String text, List<String> subjects, String advice) {}

    static List<Note> warnings(Findings findings) {
        return findings.warnings().stream().map(remark -> new Note("Warning: " + remark.text(), remark.subjects(), ""))
                .toList();
    }

    /** Returns the unknowns. The last open one of each kind says what resolves them. */
    static List<Note> unknowns(Findings findings) {
        Map<Unknown.Kind, Unknown> last = new EnumMap<>(Unknown.Kind.class);
        findings.unknowns().stream().filter(unknown -> !unknown.assumed())
                .forEach(unknown -> last.put(unknown.kind(), unknown));
        return findings.unknowns().stream().map(unknown -> new Note(
                (unknown.assumed() ? "Assumed (" : "Unknown (") + unknown.kind().text() + "): "
                        + unknown.remark().text(),
                unknown.subjects(), unknown.equals(last.get(unknown.kind())) ? advice(unknown) : "")).toList();
    }

    private static String advice(Unknown unknown) {
        return "To resolve it, " + unknown.resolution() + "; to accept it, add --assume " + unknown.kind().text()
                + (unknown.subjects().isEmpty() ? "" : "[=NAME]");
    }

    /** Returns the advice about more nodes; empty if no pod needs one. */
    static String capacity(Findings findings) {
        CapacitySearch.Result capacity = findings.capacity();
        if (capacity.nodes().isEmpty() && findings.blockingBudgets().isEmpty()
                && findings.pending().stream().noneMatch(PendingGroup::lacksNode)) {
            return findings.pending().stream().anyMatch(group -> group.cause().equals(PendingGroup.STUCK))
                    ? "To see what happens when the lost Nodes are deleted, use --remove instead of --lose."
                    : "";
        }
        String limit = capacity.complete() ? "" : " The search for more nodes has stopped at its limit.";
        if (capacity.nodes().isEmpty()) {
            return capacity.complete() ? "More nodes of the available pools would not help." : limit.strip();
        }
        String nodes = capacity.nodes().stream()
                .map(pool -> count(pool.count(), "more node") + " of pool " + pool.pool() + zones(pool))
                .collect(Collectors.joining(" and "));
        long left = capacity.stillPending() + capacity.stillBlocked();
        if (left == 0) {
            return "Everything fits with " + nodes + ".";
        }
        return "With " + nodes + ", " + (left == 1 ? "1 pod stays" : left + " pods stay") + " pending or blocked."
                + (capacity.complete() ? " Further nodes would not help." : limit);
    }

    private static String zones(CapacitySearch.NewNodes pool) {
        return pool.zones().size() == 1 && !pool.zones().containsKey("")
                ? " in zone " + String.join("", pool.zones().keySet())
                : "";
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
