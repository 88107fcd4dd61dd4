package io.myriad.hollow.command;

import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;

/** Resolves downward API values: {@code fieldRef} and {@code resourceFieldRef}. */
public final class PodFields {
    private PodFields() {}

    /** Returns the value for an environment variable or file; empty if the pod does not have the field. */
    public static String value(JsonNode pod, JsonNode container, JsonNode source) {
        return source.has("fieldRef")
                ? field(pod, source.path("fieldRef").path("fieldPath").asString(""))
                : resource(container, source.path("resourceFieldRef"));
    }

    /** Returns the value of a {@code fieldRef}. */
    public static String field(JsonNode pod, String path) {
        int bracket = path.indexOf("['");
        if (bracket > 0 && path.endsWith("']")) { // metadata.labels['NAME'] and metadata.annotations['NAME']
            return at(pod, path.substring(0, bracket)).path(path.substring(bracket + 2, path.length() - 2))
                    .asString("");
        }
        JsonNode value = at(pod, path);
        if (value.isArray()) { // status.podIPs and status.hostIPs
            return value.valueStream().map(one -> one.path("ip").asString("")).collect(Collectors.joining(","));
        }
        if (value.isObject()) {
            StringBuilder lines = new StringBuilder();
            value.forEachEntry((name, one) -> lines.append(name).append("=\"").append(one.asString("")).append("\"\n"));
            return lines.toString();
        }
        return value.asString("");
    }

    private static JsonNode at(JsonNode pod, String path) {
        JsonNode value = pod;
        for (String part : path.split("\\.")) {
            value = value.path(part);
        }
        return value;
    }

    private static String resource(JsonNode container, JsonNode source) {
        Quantity amount = quantity(at(container.path("resources"), source.path("resource").asString("")), "0");
        Quantity unit = quantity(source.path("divisor"), "1");
        long divisor = Math.max(1, unit.milliValue());
        return Long.toString(Math.ceilDiv(amount.milliValue(), divisor));
    }

    private static Quantity quantity(JsonNode text, String fallback) {
        String given = text.asString("");
        return Quantity.parse(given.isEmpty() || given.equals("0") ? fallback : given);
    }
}
