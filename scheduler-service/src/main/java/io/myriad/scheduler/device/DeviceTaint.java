package io.myriad.scheduler.device;

import java.util.List;

import tools.jackson.databind.JsonNode;

/** A taint of a device. */
record DeviceTaint(String key, String value, String effect) {
    /** A toleration in a device request. */
    record Toleration(String key, String operator, String value, String effect) {
        static List<Toleration> all(JsonNode list) {
            return list.valueStream()
                    .map(one -> new Toleration(one.path("key").asString(""), one.path("operator").asString(""),
                            one.path("value").asString(""), one.path("effect").asString("")))
                    .toList();
        }

        private boolean tolerates(DeviceTaint taint) {
            if (!effect.isEmpty() && !effect.equals(taint.effect) || !key.isEmpty() && !key.equals(taint.key)) {
                return false;
            }
            return switch (operator) {
                case "", "Equal" -> value.equals(taint.value);
                case "Exists" -> true;
                default -> false;
            };
        }
    }

    static DeviceTaint of(JsonNode taint) {
        return new DeviceTaint(taint.path("key").asString(""), taint.path("value").asString(""),
                taint.path("effect").asString(""));
    }

    /** Whether the taint prevents allocation for a request with these tolerations. */
    boolean prevents(List<Toleration> tolerations) {
        return (effect.equals("NoSchedule") || effect.equals("NoExecute"))
                && tolerations.stream().noneMatch(toleration -> toleration.tolerates(this));
    }
}
