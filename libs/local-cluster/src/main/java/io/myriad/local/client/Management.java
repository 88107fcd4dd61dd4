package io.myriad.local.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

import io.myriad.files.TextFile;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.Port;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A client for a service's Actuator, over plain HTTP on the loopback interface. */
public final class Management {
    private static final int TIMEOUT_MILLIS = 2_000;
    /** An overloaded service takes long for its metrics or a thread dump. */
    private static final int PAGE_TIMEOUT_MILLIS = 20_000;
    private static final String WARNINGS = "warnings";

    private static final String PROGRESS = "progress";

    private final int port;
    private final Path tokenFile;

    Management(int port, Path tokenFile) {
        this.port = port;
        this.tokenFile = tokenFile;
    }

    /** Returns the client for an instance of a cluster. */
    public static Management of(Cluster cluster, Component component) {
        return new Management(cluster.port(component, Port.MANAGEMENT), cluster.directory().managementToken());
    }

    /** Whether the service reports that it is ready. A service that does not respond is not. */
    public boolean isReady() {
        return problem().isEmpty();
    }

    /** Returns the service's reason for not being ready, or empty if it is ready. */
    public Optional<String> problem() {
        return health().problem();
    }

    /**
     * @param problem why the service is not ready; empty if it is
     * @param warnings failures that affect only part of its work
     * @param progress a number that changes while the service is catching up
     */
    public record Health(Optional<String> problem, List<String> warnings, long progress) {
        /** Parses the body of {@code /actuator/health/readiness}. */
        public static Health parse(boolean ready, String body) {
            return ready
                    ? new Health(Optional.empty(), Management.warnings(body), 0)
                    : new Health(Optional.of(describe(body)), Management.warnings(body), progressIn(body));
        }

        /** Returns the health of a service that cannot be asked. */
        public static Health unknown(String cause) {
            return new Health(Optional.of(cause), List.of(), 0);
        }
    }

    private static long progressIn(String body) {
        try {
            return problems(body).filter(detail -> PROGRESS.equals(detail.getKey()))
                    .mapToLong(detail -> detail.getValue() instanceof Number done ? done.longValue() : 0).sum();
        } catch (YAMLException e) {
            return 0;
        }
    }

    public Health health() {
        try {
            HttpURLConnection connection = open("/actuator/health/readiness");
            boolean ready = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            InputStream answer = ready ? connection.getInputStream() : connection.getErrorStream();
            try (InputStream body = answer == null ? InputStream.nullInputStream() : answer) {
                return Health.parse(ready, new String(body.readAllBytes(), UTF_8));
            }
        } catch (IOException e) {
            return Health.unknown("does not answer at port " + port);
        }
    }

    private static List<String> warnings(String text) {
        if (!text.contains(WARNINGS)) {
            return List.of();
        }
        try {
            return map(parse(text).get("components")).values().stream()
                    .flatMap(part -> map(map(part).get("details")).get(WARNINGS) instanceof List<?> lines
                            ? lines.stream().map(String::valueOf)
                            : Stream.empty())
                    .toList();
        } catch (YAMLException e) {
            return List.of("its health has warnings that cannot be parsed; see its log");
        }
    }

    /** Returns the details of the health components that are not UP. */
    private static Stream<Map.Entry<?, ?>> problems(String text) {
        return map(parse(text).get("components")).values().stream()
                .filter(part -> !"UP".equals(map(part).get("status")))
                .flatMap(part -> map(map(part).get("details")).entrySet().stream());
    }

    /** Returns the problems as text, such as {@code leader: none}. */
    private static String describe(String text) {
        try {
            String details = problems(text).filter(detail -> !PROGRESS.equals(detail.getKey()))
                    .map(detail -> detail.getKey() + ": " + detail.getValue())
                    .collect(Collectors.joining(", "));
            return details.isEmpty() ? "is starting or stopping" : details;
        } catch (YAMLException e) {
            return "answers with something else at its management port";
        }
    }

    private static Map<?, ?> parse(String json) {
        return map(new Yaml(new SafeConstructor(new LoaderOptions())).load(json)); // JSON is a subset of YAML
    }

    private static Map<?, ?> map(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    /** Whether any series of the named gauge has the value 1. Returns false if the metrics cannot be read. */
    public boolean isGaugeSet(String name) {
        try {
            return readGauge(name);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether any series of the named gauge has the value 1. */
    public boolean readGauge(String name) throws IOException {
        try {
            return series(name).stream()
                    .anyMatch(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)) == 1);
        } catch (NumberFormatException e) {
            throw new IOException("the value of " + name + " is not a number", e);
        }
    }

    private List<String> series(String name) throws IOException {
        try (InputStream metrics = open("/actuator/prometheus").getInputStream()) {
            return new String(metrics.readAllBytes(), UTF_8).lines()
                    .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " ")).toList();
        }
    }

    /**
     * Returns the body of an endpoint's response.
     *
     * @throws ErrorResponseException if the response is not successful
     */
    public byte[] read(String endpoint, String mediaType) throws IOException {
        HttpURLConnection connection = open("/actuator/" + endpoint);
        connection.setReadTimeout(PAGE_TIMEOUT_MILLIS);
        connection.setRequestProperty("Accept", mediaType);
        boolean successful = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (InputStream in = successful ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readAllBytes();
            if (!successful) {
                throw new ErrorResponseException("HTTP status " + connection.getResponseCode(),
                        new String(body, UTF_8));
            }
            return body;
        }
    }

    /** An Actuator's response with another status than 200. */
    public static final class ErrorResponseException extends IOException {
        private static final long serialVersionUID = 1L;

        private final String body;

        public ErrorResponseException(String status, String body) {
            super(status + ": " + body);
            this.body = body;
        }

        /** Returns the health that the response reports. */
        public Health health() {
            return Health.parse(false, body);
        }

        /** Whether the response is a health report in which a component that is not UP has the named detail. */
        public boolean reports(String detail) {
            try {
                return problems(body).anyMatch(problem -> detail.equals(problem.getKey()));
            } catch (YAMLException e) {
                return false;
            }
        }
    }

    private HttpURLConnection open(String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL()
                .openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        // Health is asked of stopped services too, whose port another user may have taken.
        if (!path.startsWith("/actuator/health") && Files.exists(tokenFile)) {
            connection.setRequestProperty("Authorization", "Bearer " + TextFile.read(tokenFile).strip());
        }
        return connection;
    }
}
