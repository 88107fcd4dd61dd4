package io.myriad.apiserver.http.endpoint;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The checks behind {@code /livez}, {@code /readyz} and {@code /healthz}, with the names of kube-apiserver where
 * monitoring relies on them.
 */
public final class HealthChecks {
    /** The health endpoints that include a check. */
    public enum Scope {
        EVERYWHERE, ONLY_READY, NOT_LIVE
    }

    private record Check(Scope scope, BooleanSupplier passes) {}

    private final Map<String, Check> checks = new ConcurrentHashMap<>();
    private final List<String> order;

    /** @param order the names of all checks, in the order in which they are shown */
    public HealthChecks(List<String> order) {
        this.order = List.copyOf(order);
    }

    /** Registers a check. A check fails until it is registered. */
    public HealthChecks set(String name, Scope where, BooleanSupplier good) {
        if (!order.contains(name)) {
            throw new IllegalArgumentException("unknown check: " + name);
        }
        checks.put(name, new Check(where, good));
        return this;
    }

    /** Returns the names of an endpoint's checks: {@code livez}, {@code readyz}, {@code healthz}. */
    List<String> names(String endpoint) {
        return order.stream().filter(name -> counts(checks.get(name), endpoint)).toList();
    }

    boolean passes(String name) {
        Check check = checks.get(name);
        return check != null && check.passes().getAsBoolean();
    }

    private static boolean counts(@Nullable Check check, String endpoint) {
        return switch (check == null ? Scope.ONLY_READY : check.scope()) {
            case EVERYWHERE -> true;
            case ONLY_READY -> endpoint.equals("readyz");
            case NOT_LIVE -> !endpoint.equals("livez");
        };
    }

    /** Whether all readiness checks pass. */
    public boolean ready() {
        return names("readyz").stream().allMatch(this::passes);
    }
}
