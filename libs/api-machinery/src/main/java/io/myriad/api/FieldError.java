package io.myriad.api;

import java.util.SequencedCollection;
import java.util.Set;
import java.util.TreeSet;

/**
 * A validation error for one field; a cause in a 422 response.
 *
 * @param type the kind of error, which determines the reason of the cause
 * @param field the path in upstream's notation: {@code spec.containers[0].ports[1].name}, {@code
 *        metadata.labels[a/b]}
 * @param detail the message, without the path
 */
public record FieldError(Type type, String field, String detail) {
    /** The types of field errors and their reasons, as in apimachinery's {@code field.ErrorType}. */
    public enum Type {
        NOT_FOUND("FieldValueNotFound"),
        REQUIRED("FieldValueRequired"),
        DUPLICATE("FieldValueDuplicate"),
        INVALID("FieldValueInvalid"),
        NOT_SUPPORTED("FieldValueNotSupported"),
        FORBIDDEN("FieldValueForbidden"),
        TOO_LONG("FieldValueTooLong"),
        TOO_MANY("FieldValueTooMany"),
        INTERNAL("InternalError"),
        TYPE_INVALID("FieldValueTypeInvalid");

        private final String reason;

        Type(String reason) {
            this.reason = reason;
        }

        /** Returns the reason for {@code details.causes} of a Status. */
        public String reason() {
            return reason;
        }
    }

    public static FieldError required(String field, String detail) {
        return new FieldError(Type.REQUIRED, field, detail.isEmpty() ? "Required value" : "Required value: " + detail);
    }

    /** @param value the invalid value; strings are quoted in the message */
    public static FieldError invalid(String field, Object value, String detail) {
        return new FieldError(Type.INVALID, field, "Invalid value: " + shown(value) + ": " + detail);
    }

    public static FieldError typeInvalid(String field, Object value, String detail) {
        return new FieldError(Type.TYPE_INVALID, field, "Invalid value: " + shown(value) + ": " + detail);
    }

    public static FieldError duplicate(String field, Object value) {
        return new FieldError(Type.DUPLICATE, field, "Duplicate value: " + shown(value));
    }

    public static FieldError notFound(String field, Object value) {
        return new FieldError(Type.NOT_FOUND, field, "Not found: " + shown(value));
    }

    public static FieldError forbidden(String field, String detail) {
        return new FieldError(Type.FORBIDDEN, field, "Forbidden: " + detail);
    }

    /** @param supported the supported values; listed in their own order if they have one, otherwise sorted */
    public static FieldError notSupported(String field, Object value, Iterable<String> supported) {
        StringBuilder list = new StringBuilder();
        boolean unordered = supported instanceof Set && !(supported instanceof SequencedCollection);
        for (String one : unordered ? new TreeSet<>((Set<String>) supported) : supported) {
            list.append(list.isEmpty() ? "" : ", ").append('"').append(one).append('"');
        }
        return new FieldError(Type.NOT_SUPPORTED, field,
                "Unsupported value: " + shown(value) + ": supported values: " + list);
    }

    public static FieldError tooLong(String field, int maxLength) {
        return new FieldError(Type.TOO_LONG, field, "Too long: may not be more than " + maxLength + " bytes");
    }

    public static FieldError tooMany(String field, int actual, int max) {
        return new FieldError(Type.TOO_MANY, field, "Too many: " + actual + ": must have at most " + max + " items");
    }

    public static FieldError internal(String field, String detail) {
        return new FieldError(Type.INTERNAL, field, "Internal error: " + detail);
    }

    /** Formats a value for a message: strings quoted and escaped, numbers as they are, and structures as JSON. */
    private static String shown(Object value) {
        if (!(value instanceof CharSequence text)) {
            return value.toString();
        }
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> quoted.append('\\').append(c);
                case '\n' -> quoted.append("\\n");
                case '\t' -> quoted.append("\\t");
                case '\r' -> quoted.append("\\r");
                default -> quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
