package io.myriad.hollow.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.api.value.GoDuration;
import io.myriad.hollow.command.ContainerOutcome.Handler;
import io.myriad.hollow.command.Ending;
import io.myriad.hollow.time.Millis;

/**
 * A container probe.
 *
 * @param handler the probe as given in the container's spec
 * @param port the port that it connects to, if any
 * @param delayMillis the initial delay after the container's start
 * @param graceMillis the grace period of a container that fails the probe, or -1 for the pod's
 * @param failureThreshold the number of consecutive failures after which the kubelet acts
 */
public record Probe(Kind kind, JsonNode handler, int port, long delayMillis, long periodMillis, long timeoutMillis,
        long graceMillis, int successThreshold, int failureThreshold) {
    /** The number for a port name that the container does not declare. */
    static final int UNKNOWN_PORT = -1;
    private static final int PERIOD_SECONDS = 10;
    private static final int FAILURES = 3;
    private static final Map<Kind, Probe> DEFAULTS = Stream.of(Kind.values())
            .collect(Collectors.toUnmodifiableMap(kind -> kind, kind -> of(kind, MissingNode.getInstance())));

    /** The probe type. */
    public enum Kind {
        STARTUP("startupProbe", "Startup", Handler.STARTUP),
        LIVENESS("livenessProbe", "Liveness", Handler.LIVENESS),
        READINESS("readinessProbe", "Readiness", Handler.READINESS);

        /** The field name in a container's spec. */
        public final String field;
        /** The name in event messages. */
        public final String text;
        public final Handler handler;

        Kind(String field, String text, Handler handler) {
            this.handler = handler;
            this.field = field;
            this.text = text;
        }
    }

    /** Reads the probes in a container's spec. */
    static List<Probe> allOf(JsonNode container) {
        return Stream.of(Kind.values()).filter(kind -> container.has(kind.field)).map(kind -> of(kind, container))
                .toList();
    }

    /** Returns the probe that an annotation fails if the container has none. */
    public static Probe byDefault(Kind kind) {
        return Objects.requireNonNull(DEFAULTS.get(kind));
    }

    private static Probe of(Kind kind, JsonNode container) {
        JsonNode probe = container.path(kind.field);
        return new Probe(kind, probe, port(target(probe).path("port"), container.path("ports")),
                probe.path("initialDelaySeconds").asInt(0) * 1_000L,
                Math.max(1, probe.path("periodSeconds").asInt(PERIOD_SECONDS)) * 1_000L,
                Math.max(1, probe.path("timeoutSeconds").asInt(1)) * 1_000L,
                probe.has("terminationGracePeriodSeconds")
                        ? Millis.ofSeconds(probe.path("terminationGracePeriodSeconds").asLong(0))
                        : -1,
                Math.max(1, probe.path("successThreshold").asInt(1)),
                Math.max(1, probe.path("failureThreshold").asInt(FAILURES)));
    }

    /** Returns the action of a probe that connects to a port, otherwise a missing node. */
    private static JsonNode target(JsonNode probe) {
        return probe.path(probe.has("httpGet") ? "httpGet" : probe.has("grpc") ? "grpc" : "tcpSocket");
    }

    /** Resolves a number or a name among the ports of a container. */
    static int port(JsonNode port, JsonNode ports) {
        if (port.isString()) {
            for (JsonNode one : ports) {
                if (one.path("name").asString("").equals(port.asString())) {
                    return one.path("containerPort").asInt(0);
                }
            }
            return UNKNOWN_PORT;
        }
        return port.asInt(0);
    }

    /** Returns the time of the first probe after {@code millis}. Times are relative to the container's start. */
    public long after(long millis) {
        return millis < delayMillis
                ? delayMillis
                : delayMillis + ((millis - delayMillis) / periodMillis + 1) * periodMillis;
    }

    public boolean isExec() { return handler.has("exec"); }

    /** Returns the error for a port name that the container does not declare, or null. */
    public @Nullable String portError() {
        return port == UNKNOWN_PORT ? "port \"" + target(handler).path("port").asString("") + "\" not found" : null;
    }

    /** Whether the probe connects to a host that it names, instead of the pod. */
    public boolean hasOtherHost() {
        return !target(handler).path("host").asString("").isEmpty();
    }

    /** Returns the output of a probe at whose port nothing listens, for a pod with the given IP. */
    public String connectionError(String address) {
        return "dial tcp " + target(handler).path("host").asString(address) + ":" + port
                + ": connect: connection refused";
    }

    /** Returns the output of a probe that fails because of an annotation, for a pod with the given IP. */
    public String refusal(String address) {
        if (handler.has("tcpSocket")) {
            return connectionError(address);
        }
        if (handler.has("grpc")) {
            return "service unhealthy (responded with \"NOT_SERVING\")";
        }
        return isExec() ? "" : "HTTP probe failed with statuscode: 503";
    }

    /** Returns the output of an exec probe whose command ends as given, or null if the probe succeeds. */
    public @Nullable String failure(Ending ending) {
        if (ending instanceof Ending.Exit exit && exit.millis() <= timeoutMillis) {
            return exit.code() == 0 ? null : exit.message();
        }
        if (ending instanceof Ending.Exit || ending instanceof Ending.Never) {
            String command = handler.path("exec").path("command").valueStream().map(word -> word.asString(""))
                    .collect(Collectors.joining(" "));
            return "command timed out: \"" + command + "\" timed out after "
                    + GoDuration.format(TimeUnit.MILLISECONDS.toNanos(timeoutMillis));
        }
        return ending instanceof Ending.StartError error ? error.refusal().template() + "\n" : null;
    }
}
