package io.myriad.control.serving;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.api.zpages.DebugPages;
import io.myriad.metrics.HealthMetrics;
import io.myriad.metrics.MetricsText;

/**
 * The endpoints that every component serves: {@code /healthz}, {@code /livez}, {@code /readyz} and {@code /metrics},
 * and with {@link DebugPages} also {@code /statusz} and {@code /flagz}. The health endpoints need no authentication,
 * and support {@code ?verbose} for all checks and {@code /readyz/NAME} for one. The others require
 * {@link ClientAuthorizer}.
 */
public final class ComponentPages {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String BEARER = "Bearer ";
    private static final List<String> PATHS = List.of("/flagz", "/healthz", "/livez", "/metrics", "/readyz",
            "/statusz");

    private final Map<String, Map<String, BooleanSupplier>> checks;
    private final Map<String, Supplier<String>> metrics = new HashMap<>();
    private final HealthMetrics health = new HealthMetrics();
    private final ClientAuthorizer readers;
    private final @Nullable DebugPages debugging;

    /**
     * A complete HTTP response.
     *
     * @param warning the {@code Warning} header, or empty
     */
    public record Page(int code, String type, String text, String warning) {
        /** Creates a response without a warning. */
        public Page(int code, String type, String text) {
            this(code, type, text, "");
        }

        /** Creates a plain text response. */
        public static Page text(int code, String text) {
            return new Page(code, TEXT, text);
        }
    }

    /**
     * The parts of an HTTP request that these endpoints use.
     *
     * @param query the query string without its question mark, or null
     * @param certificate the verified client certificate, or null
     * @param authorization the Authorization header, or null
     * @param accept the Accept header, or empty
     */
    public record Request(String method, String path, @Nullable String query, @Nullable X509Certificate certificate,
            @Nullable String authorization, String accept) {
        /** Returns the bearer token, or null. */
        public @Nullable String token() {
            return authorization != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                    ? authorization.substring(BEARER.length()).strip()
                    : null;
        }
    }

    /**
     * @param checks the readiness checks by name, evaluated on each request
     * @param metrics renders {@code /metrics}
     * @param readers authorizes its clients
     */
    public ComponentPages(Map<String, BooleanSupplier> checks, Supplier<String> metrics, ClientAuthorizer readers) {
        this(checks, metrics, readers, null);
    }

    /** @param component the component's name in {@code /statusz} and {@code /flagz} */
    public ComponentPages(Map<String, BooleanSupplier> checks, Supplier<String> metrics, ClientAuthorizer readers,
            String component, Serving serving) {
        this(checks, metrics, readers,
                DebugPages.ofProcess(component, serving.features(), serving.flags(), () -> PATHS));
    }

    private ComponentPages(Map<String, BooleanSupplier> checks, Supplier<String> metrics, ClientAuthorizer readers,
            @Nullable DebugPages debugging) {
        this.checks = Map.of("healthz", withPing(checks), "readyz", withPing(checks), "livez", withPing(Map.of()));
        this.metrics.put("/metrics", metrics);
        this.metrics.put(HealthMetrics.PATH, health);
        this.readers = readers;
        this.debugging = debugging;
    }

    /** Adds metrics endpoints by path. Must be called before serving. */
    public ComponentPages with(Map<String, Supplier<String>> more) {
        metrics.putAll(more);
        return this;
    }

    /**
     * Adds a check to {@code /readyz} only, since liveness probes may use {@code /healthz}. Must be called before
     * serving.
     */
    public ComponentPages withReadiness(String name, BooleanSupplier check) {
        Objects.requireNonNull(checks.get("readyz")).put(name, check);
        return this;
    }

    /** Adds a check to {@code /livez}, {@code /healthz} and {@code /readyz}. Must be called before serving. */
    public ComponentPages withLiveness(String name, BooleanSupplier check) {
        checks.values().forEach(ofPath -> ofPath.put(name, check));
        return this;
    }

    private static Map<String, BooleanSupplier> withPing(Map<String, BooleanSupplier> checks) {
        Map<String, BooleanSupplier> all = new TreeMap<>(checks);
        all.put("ping", () -> true);
        return all;
    }

    /** Returns the response to a request, or null if its path is not served here. May block on the API server. */
    public @Nullable Page find(Request request) {
        String[] parts = request.path.split("/", 3);
        String name = parts.length > 1 ? parts[1] : "";
        Map<String, BooleanSupplier> wanted = checks.get(name);
        boolean debug = debugging != null && debugging.enabledPaths().contains(request.path);
        if (wanted == null && !debug && !metrics.containsKey(request.path)) {
            return null;
        }
        if (!request.method.equals("GET")) {
            return Page.text(405, "Method Not Allowed");
        }
        if (wanted == null) {
            return restricted(request);
        }
        String one = parts.length > 2 ? parts[2] : "";
        return one.isEmpty() ? all(name, wanted, request.query) : one(one, wanted.get(one));
    }

    /**
     * Returns the metrics at a path for a client that the caller has already authorized, or null if the path has none.
     */
    public @Nullable Page metrics(String path) {
        Supplier<String> figures = metrics.get(path);
        return figures == null ? null : new Page(200, MetricsText.TYPE, figures.get());
    }

    private Page restricted(Request request) {
        Supplier<String> figures = metrics.get(request.path);
        return switch (readers.authorize(request.certificate, request.token(),
                ClientAuthorizer.Access.toRead(request.path))) {
            case YES -> figures != null
                    ? new Page(200, MetricsText.TYPE, figures.get())
                    : debug(Objects.requireNonNull(debugging), request);
            case UNKNOWN_CLIENT -> Page.text(401, "Unauthorized");
            case NO -> Page.text(403, "Forbidden");
            case NOT_ANSWERED -> Page.text(503, "Service Unavailable");
        };
    }

    private static Page debug(DebugPages pages, Request request) {
        try {
            DebugPages.Page page = pages.find(request.path, request.accept);
            return new Page(200, page.type(), page.text(), page.warning());
        } catch (StatusException e) {
            return Page.text(e.status().code(), e.status().message() + "\n");
        }
    }

    private static Page one(String name, @Nullable BooleanSupplier check) {
        if (check == null) {
            return Page.text(404, "404 page not found\n");
        }
        return check.getAsBoolean()
                ? Page.text(200, "ok")
                : Page.text(500, "internal server error: " + name + " is not ready\n");
    }

    private Page all(String what, Map<String, BooleanSupplier> checks, @Nullable String query) {
        List<String> lines = new ArrayList<>();
        boolean failed = false;
        for (Map.Entry<String, BooleanSupplier> check : checks.entrySet()) {
            boolean passes = check.getValue().getAsBoolean();
            health.answered(what, check.getKey(), passes);
            failed |= !passes;
            lines.add(passes ? "[+]" + check.getKey() + " ok" : "[-]" + check.getKey() + " failed: reason withheld");
        }
        if (failed) {
            return Page.text(500, String.join("\n", lines) + "\n" + what + " check failed\n");
        }
        return Page.text(200, query != null && query.startsWith("verbose")
                ? String.join("\n", lines) + "\n" + what + " check passed\n"
                : "ok");
    }
}
