package io.myriad.whatif.manifest;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.api.Status;

/** Explains why the API server has refused a manifest. */
public final class Refusals {
    /** The advice that follows the name of an immutable field. */
    public static final String KEEP_OR_RECREATE = "keep the old value, or delete the object and create it again";

    /** The status codes that concern the object, rather than the state of the server. */
    private static final Set<Integer> CODES = Set.of(400, 403, 404, 409, 413, 422);
    /** A longer message of a field quotes a whole structure. */
    private static final int MESSAGE_LENGTH_MAX = 200;
    private static final int FIELDS_MAX = 5;

    private Refusals() {}

    public static boolean isRefusal(Status status) {
        return CODES.contains(status.code());
    }

    /**
     * Returns the cause in one line.
     *
     * @param differences the paths of the fields that the manifest changes
     */
    public static String explain(Status status, List<String> differences) {
        Status.Details details = status.details();
        List<Status.Cause> causes = details == null ? List.of() : details.causes();
        if (causes.isEmpty() || causes.stream().anyMatch(cause -> cause.field().isEmpty())) {
            return status.message();
        }
        return causes.stream().map(cause -> explain(cause, differences)).distinct().collect(Collectors.joining("; "));
    }

    private static String explain(Status.Cause cause, List<String> differences) {
        String message = cause.message();
        if (!message.contains("immutable") && !message.contains("updates to") && !message.contains("updates may not")) {
            return cause.field() + ": "
                    + (message.length() > MESSAGE_LENGTH_MAX && message.startsWith("Invalid value: {")
                            ? message.substring(message.lastIndexOf("}: ") + 1).replaceFirst("^: ", "")
                            : message);
        }
        // The message for a StatefulSet quotes the fields that may change.
        List<String> changed = differences.stream()
                .filter(path -> path.equals(cause.field()) || path.startsWith(cause.field() + ".")
                        || path.startsWith(cause.field() + "["))
                .filter(path -> !message.contains("'" + path.replaceFirst("^spec\\.(\\w+).*", "$1") + "'"))
                .limit(FIELDS_MAX).toList();
        return (changed.isEmpty() ? cause.field() : String.join(", ", changed))
                + ": field is immutable; " + KEEP_OR_RECREATE;
    }
}
