package io.myriad.apiserver.authentication.oidc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import static io.myriad.apiserver.authentication.oidc.InvalidTokenException.require;

/** Reads the values of claims as Go's JSON decoder does: no type is converted, and null is the zero value. */
final class Claims {
    /** Larger timestamps overflow in Go, and are treated as the distant past. */
    private static final double MAX_SECONDS = 9.223371974e18;

    private Claims() {}

    /** Returns a registered claim. As in Go, names match case-insensitively and the last match wins. */
    static JsonNode registered(JsonNode claims, String name) {
        JsonNode found = MissingNode.getInstance();
        for (Map.Entry<String, JsonNode> claim : claims.properties()) {
            if (claim.getKey().equalsIgnoreCase(name)) {
                found = claim.getValue();
            }
        }
        return found;
    }

    static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    /** Reads a string claim; empty if it is absent. */
    static String text(JsonNode value, String name) throws InvalidTokenException {
        require(isAbsent(value) || value.isString(), "claim " + name + " is not a string");
        return value.stringValue("");
    }

    /** Reads a required string claim. */
    static String required(JsonNode claims, String name) throws InvalidTokenException {
        require(claims.has(name), "claim " + name + " is not present");
        return text(claims.path(name), name);
    }

    /** Reads a claim that is a string or a list of strings; empty if it is absent. */
    static List<String> texts(JsonNode value, String name) throws InvalidTokenException {
        List<String> texts = new ArrayList<>();
        for (JsonNode one : value.isArray() || isAbsent(value) ? value : List.of(value)) {
            texts.add(text(one, name));
        }
        return texts;
    }

    /** Reads an object claim; an absent one has no fields. */
    static JsonNode object(JsonNode value, String name) throws InvalidTokenException {
        require(isAbsent(value) || value.isObject(), "claim " + name + " is not an object");
        return value;
    }

    /** Parses a NumericDate: seconds since the epoch, which may be quoted. */
    static long seconds(JsonNode value, String name) throws InvalidTokenException {
        String number = value.isNumber() ? value.asString() : value.stringValue("");
        require(number.matches("-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][-+]?[0-9]++)?"),
                "claim " + name + " is not a number");
        double seconds = Double.parseDouble(number);
        require(Double.isFinite(seconds), "claim " + name + " is out of range");
        return seconds > MAX_SECONDS ? Long.MIN_VALUE : (long) seconds;
    }
}
