package io.myriad.store.server.endpoint;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

/** The checks of {@code /livez} and {@code /readyz}, run one after the other. Names and texts are those of etcd. */
final class HealthChecks {

    /** A health check. It reports its error, or null on success, possibly asynchronously. */
    @FunctionalInterface
    interface Check {
        void run(Consumer<@Nullable String> problem);
    }

    /**
     * The result of running checks.
     *
     * @param details one line per check
     */
    record Outcome(boolean healthy, String details) {}

    private final String kind;
    private final Map<String, Check> checks;
    private final MeterRegistry registry;

    HealthChecks(String kind, Map<String, Check> checks, MeterRegistry registry) {
        this.kind = kind;
        this.checks = checks;
        this.registry = registry;
    }

    Set<String> names() {
        return checks.keySet();
    }

    /** Runs all checks except the excluded ones. */
    void run(List<String> excluded, Consumer<Outcome> outcome) {
        next(checks.keySet().stream().filter(name -> !excluded.contains(name)).iterator(), true, new StringBuilder(),
                outcome);
    }

    /** Runs a single check. */
    void run(String name, Consumer<Outcome> outcome) {
        next(List.of(name).iterator(), true, new StringBuilder(), outcome);
    }

    private void next(Iterator<String> names, boolean healthy, StringBuilder details, Consumer<Outcome> outcome) {
        if (!names.hasNext()) {
            outcome.accept(new Outcome(healthy, details.toString()));
            return;
        }
        String name = names.next();
        Objects.requireNonNull(checks.get(name)).run(problem -> {
            registry.counter("etcd_server_healthchecks_total", "type", kind, "name", name, "status",
                    problem == null ? "success" : "error").increment();
            details.append(problem == null ? "[+]" + name + " ok\n" : "[-]" + name + " failed: " + problem + "\n");
            next(names, healthy && problem == null, details, outcome);
        });
    }
}
