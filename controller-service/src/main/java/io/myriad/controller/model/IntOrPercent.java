package io.myriad.controller.model;

import tools.jackson.databind.JsonNode;

/** Reads fields that are either a number or a percentage, such as {@code maxUnavailable}. */
public final class IntOrPercent {
    private IntOrPercent() {}

    /** Returns the number, or the percentage of {@code total} rounded up or down; 0 for an invalid value. */
    public static int scaled(JsonNode value, int total, boolean up) {
        if (value.isNumber()) {
            return value.asInt(0);
        }
        String text = value.asString("");
        if (!text.endsWith("%")) {
            return 0;
        }
        try {
            double exact = Integer.parseInt(text.substring(0, text.length() - 1)) * (double) total / 100;
            return (int) (up ? Math.ceil(exact) : Math.floor(exact));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
