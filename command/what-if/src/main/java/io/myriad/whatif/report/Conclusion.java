package io.myriad.whatif.report;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.myriad.whatif.change.CapacitySearch;
import io.myriad.whatif.verdict.Findings;
import io.myriad.whatif.verdict.Problem;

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

    /** Returns two lines for each unknown: what it is, and what resolves it. */
    static List<String> unknowns(Findings findings) {
        return findings.unknowns().stream().map(unknown -> (unknown.assumed() ? "Assumed (" : "Unknown (")
                + unknown.kind().text() + "): " + unknown.message() + (unknown.assumed()
                        ? ""
                        : "\n  To resolve it, " + unknown.resolution() + "; to accept it, add --assume "
                                + unknown.kind().text()))
                .toList();
    }

    /** Returns the advice about more nodes; empty if no pod needs one. */
    static String capacity(Findings findings) {
        CapacitySearch.Result capacity = findings.capacity();
        if (findings.pending().isEmpty() && findings.blockingBudgets().isEmpty()) {
            return "";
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
