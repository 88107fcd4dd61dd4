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
import io.myriad.flags.DebugPages;
import io.myriad.metrics.HealthMetrics;
import io.myriad.metrics.MetricsText;

/**
 * What every component answers at {@code /healthz}, {@code /livez}, {@code /readyz} and {@code /metrics}, and those with
 * {@link DebugPages} at {@code /statusz} and {@code /flagz}. Health is open to everybody, with {@code ?verbose} for all
 * checks and {@code /readyz/NAME} for one; the rest requires {@link ClientAuthorizer}.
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
     * An answer as a whole.
     *
     * @param warning the header {@code Warning}, or empty
     */
    public record Page(int code, String type, String text, String warning) {
        /** A page without a warning. */
        public Page(int code, String type, String text) {
            this(code, type, text, "");
        }

        /** A page of plain text. */
        public static Page text(int code, String text) {
            return new Page(code, TEXT, text);
        }
    }

    /**
     * A request as far as it matters here.
     *
     * @param query with its leading question mark left out, or null
     * @param certificate the client's, verified; or null
     * @param authorization the header of this name, or null
     * @param accept the header of this name, or empty
     */
    public record Request(String method, String path, @Nullable String query, @Nullable X509Certificate certificate,
            @Nullable String authorization, String accept) {
        /** The bearer token, or null. */
        public @Nullable String token() {
            return authorization != null && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length())
                    ? authorization.substring(BEARER.length()).strip()
                    : null;
        }
    }

    /**
     * @param checks what must be true to be ready, by name; asked for each request
     * @param metrics the text of {@code /metrics}
     * @param readers who may read it
     */
    public ComponentPages(Map<String, BooleanSupplier> checks, Supplier<String> metrics, ClientAuthorizer readers) {
        this(checks, metrics, readers, null, Map::of);
    }

    /**
     * @param component the component's name at {@code /statusz} and {@code /flagz}; null: there are no such pages
     * @param flags the values of its flags
     */
    public ComponentPages(Map<String, BooleanSupplier> checks, Supplier<String> metrics, ClientAuthorizer readers,
            @Nullable String component, Supplier<Map<String, String>> flags) {
        this.checks = Map.of("healthz", withPing(checks), "readyz", withPing(checks), "livez", withPing(Map.of()));
        this.metrics.put("/metrics", metrics);
        this.metrics.put(HealthMetrics.PATH, health);
        this.readers = readers;
        this.debugging = component == null ? null : DebugPages.ofProcess(component, flags, () -> PATHS);
    }

    /** Adds pages of metrics, by path. To be called before requests come. */
    public ComponentPages with(Map<String, Supplier<String>> more) {
        metrics.putAll(more);
        return this;
    }

    /** Adds a check to {@code /readyz} only, since liveness probes may use {@code /healthz}. To be called before requests come. */
    public ComponentPages withReadiness(String name, BooleanSupplier check) {
        Objects.requireNonNull(checks.get("readyz")).put(name, check);
        return this;
    }

    /** Adds a check to {@code /livez} and the other two. To be called before requests come. */
    public ComponentPages withLiveness(String name, BooleanSupplier check) {
        checks.values().forEach(ofPath -> ofPath.put(name, check));
        return this;
    }

    private static Map<String, BooleanSupplier> withPing(Map<String, BooleanSupplier> checks) {
        Map<String, BooleanSupplier> all = new TreeMap<>(checks);
        all.put("ping", () -> true);
        return all;
    }

    /** The page at a path, or null if there is none. May wait for the API server. */
    public @Nullable Page find(Request request) {
        String[] parts = request.path.split("/", 3);
        String name = parts.length > 1 ? parts[1] : "";
        Map<String, BooleanSupplier> wanted = checks.get(name);
        boolean debug = debugging != null && DebugPages.PATHS.contains(request.path);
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

    /** The metrics at a path, for a client that the caller has authorized itself; null if there are none. */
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
        } catch (StatusException notAcceptable) {
            return Page.text(notAcceptable.status().code(), notAcceptable.status().message() + "\n");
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
