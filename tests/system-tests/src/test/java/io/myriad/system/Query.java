package io.myriad.system;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A PromQL expression of a dashboard or a rule.
 *
 * @param source the dashboard or the rule group
 * @param name the panel, variable or rule
 * @param legend the legend format; empty unless it is the query of a panel
 */
record Query(String source, String name, String expression, String legend) {
    static final List<String> JOBS = List.of("store", "apiserver", "controller", "scheduler", "hollow-nodes");

    private static final Pattern NOT_METRICS = Pattern
            .compile("\\b(by|without|on|ignoring)\\s*\\([^)]*\\)|\"[^\"]*\"|\\[[^\\]]*\\]|, \\w+\\)$");
    private static final Pattern SELECTOR = Pattern.compile("\\b([a-z][\\w:]*+)(?!\\s*\\()(\\{[^}]*\\})?");
    private static final Set<String> OPERATORS = Set.of("or", "and", "unless", "group_left");
    private static final Pattern JOB = Pattern.compile("[{,]job(?:=\"([a-z-]+)\"|=~\"([a-z|-]+)\")");

    /** A metric with its label matchers, including their braces; they are empty if it has none. */
    record Selector(String metric, String matchers) {
        /** The jobs of its matcher; empty if it has none in a form that the chart can rewrite. */
        List<String> jobs() {
            return JOB.matcher(matchers).results()
                    .flatMap(found -> Pattern.compile("\\|").splitAsStream(found.group(found.group(1) == null ? 2 : 1)))
                    .toList();
        }
    }

    List<Selector> selectors() {
        // Blanking keeps the positions, so that the matchers can be taken from the original.
        String blanked = NOT_METRICS.matcher(expression).replaceAll(found -> " ".repeat(found.group().length()));
        return SELECTOR.matcher(blanked).results().filter(found -> !OPERATORS.contains(found.group(1)))
                .map(found -> new Selector(found.group(1), matchers(found))).toList();
    }

    private String matchers(MatchResult found) {
        return found.group(2) == null ? "" : expression.substring(found.start(2), found.end(2));
    }

    Set<String> metrics() {
        return selectors().stream().map(Selector::metric).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether a job's name is a string, or part of one, outside of the job matchers. */
    boolean namesAJobElsewhere() {
        return Pattern.compile("[\"|](" + String.join("|", JOBS) + ")[\"|]")
                .matcher(JOB.matcher(expression).replaceAll("")).find();
    }

    /** The labels in the legend format. */
    List<String> legendLabels() {
        return Pattern.compile("\\{\\{(\\w+)}}").matcher(legend).results().map(found -> found.group(1)).toList();
    }

    /** As Grafana would send it for all releases and instances, with times that suit a scrape every ten seconds. */
    String filled() {
        return expression.replace("$__rate_interval", "40s").replace("$__range", "5m").replace("$__interval", "10s")
                .replace("$instance", ".*").replace("$release", ".*");
    }

    @Override
    public String toString() {
        return source + ": " + name + ": " + expression;
    }
}
