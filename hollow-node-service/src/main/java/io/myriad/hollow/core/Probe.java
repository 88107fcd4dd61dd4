package io.myriad.hollow.core;

import tools.jackson.databind.JsonNode;

/**
 * A container probe, used to simulate when and how it fails.
 *
 * @param handler the probe as given in the container's spec
 * @param port the port that it connects to, if any
 * @param delayMillis the initial delay after the container's start
 * @param failureThreshold the number of consecutive failures after which the kubelet acts
 */
record Probe(Kind kind, JsonNode handler, int port, long delayMillis, long periodMillis, int failureThreshold) {
    private static final int PERIOD_SECONDS = 10;
    private static final int FAILURES = 3;

    /** The probe type. */
    enum Kind {
        STARTUP("startupProbe", "Startup"),
        LIVENESS("livenessProbe", "Liveness"),
        READINESS("readinessProbe", "Readiness");

        /** The field name in a container's spec. */
        final String field;
        /** The name in event messages. */
        final String text;

        Kind(String field, String text) {
            this.field = field;
            this.text = text;
        }
    }

    /** Reads a probe from a container's spec, using defaults if it has none. */
    static Probe of(Kind kind, JsonNode container) {
        JsonNode probe = container.path(kind.field);
        return new Probe(kind, probe, port(probe.path("tcpSocket").path("port"), container.path("ports")),
                probe.path("initialDelaySeconds").asInt(0) * 1_000L,
                Math.max(1, probe.path("periodSeconds").asInt(PERIOD_SECONDS)) * 1_000L,
                Math.max(1, probe.path("failureThreshold").asInt(FAILURES)));
    }

    private static int port(JsonNode port, JsonNode ports) {
        if (port.isString()) {
            for (JsonNode one : ports) {
                if (one.path("name").asString("").equals(port.asString())) {
                    return one.path("containerPort").asInt(0);
                }
            }
        }
        return port.asInt(0);
    }

    /** Returns the time of the first probe after {@code millis}. Times are relative to the container's start. */
    long after(long millis) {
        return millis < delayMillis
                ? delayMillis
                : delayMillis + ((millis - delayMillis) / periodMillis + 1) * periodMillis;
    }

    /** Returns the kubelet's failure message for a pod with the given IP. */
    String failure(String address) {
        String output = "HTTP probe failed with statuscode: 503";
        if (handler.has("tcpSocket")) {
            String host = handler.path("tcpSocket").path("host").asString(address);
            output = "dial tcp " + host + ":" + port + ": connect: connection refused";
        } else if (handler.has("grpc")) {
            output = "service unhealthy (responded with \"NOT_SERVING\")";
        } else if (handler.has("exec")) {
            output = ""; // an exec probe's output
        }
        return kind.text + " probe failed: " + output;
    }
}
