package io.myriad.apiserver.http.endpoint;

import java.util.Set;
import java.util.TreeSet;

import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.metrics.HealthMetrics;

/** Serves the health endpoints in kube-apiserver's text format. */
final class HealthEndpoint {

    private final HealthChecks checks;
    private final HealthMetrics metrics = new HealthMetrics();

    HealthEndpoint(HealthChecks checks) {
        this.checks = checks;
    }

    /** Whether the path is a health endpoint. */
    static boolean serves(String path) {
        for (String root : RequestInfo.HEALTH_PATHS) {
            if (path.equals(root) || path.startsWith(root + "/")) {
                return true;
            }
        }
        return false;
    }

    /** Returns the metrics of the health check results. */
    HealthMetrics metrics() {
        return metrics;
    }

    void serve(HttpCall call) {
        String path = call.path();
        int slash = path.indexOf('/', 1);
        String endpoint = slash < 0 ? path.substring(1) : path.substring(1, slash);
        String single = slash < 0 ? "" : path.substring(slash + 1);
        if (slash < 0) {
            all(call, endpoint);
            return;
        }
        if (!checks.names(endpoint).contains(single)) {
            PlainText.notFound(call);
        } else if (checks.passes(single)) {
            PlainText.respond(call, 200, "ok", false);
        } else {
            PlainText.respond(call, 500, "internal server error: " + single + " failed\n", true);
        }
    }

    private void all(HttpCall call, String endpoint) {
        Set<String> unknown = new TreeSet<>(call.query().all("exclude"));
        Set<String> excluded = Set.copyOf(unknown);
        boolean good = true;
        StringBuilder text = new StringBuilder();
        for (String name : checks.names(endpoint)) {
            if (excluded.contains(name)) {
                unknown.remove(name);
                text.append("[+]").append(name).append(" excluded: ok\n");
                continue;
            }
            boolean passed = checks.passes(name);
            metrics.answered(endpoint, name, passed);
            good &= passed;
            text.append(passed ? "[+]" : "[-]").append(name).append(passed ? " ok\n" : " failed: reason withheld\n");
        }
        if (!unknown.isEmpty()) {
            text.append("warn: some health checks cannot be excluded: no matches for \"")
                    .append(String.join("\",\"", unknown)).append("\"\n");
        }
        if (!good) {
            PlainText.respond(call, 500, text.append(endpoint).append(" check failed\n").toString(), true);
        } else if (call.query().has("verbose")) {
            PlainText.respond(call, 200, text.append(endpoint).append(" check passed\n").toString(), true);
        } else {
            PlainText.respond(call, 200, "ok", true);
        }
    }
}
