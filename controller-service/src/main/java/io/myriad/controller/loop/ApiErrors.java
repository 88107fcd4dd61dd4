package io.myriad.controller.loop;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;

/** Recognizes API errors that controllers expect. */
public final class ApiErrors {
    private static final String NAMESPACE_TERMINATING = "NamespaceTerminating";

    private ApiErrors() {}

    /** Whether a create was rejected because the namespace is terminating. */
    public static boolean isNamespaceTerminating(RuntimeException e) {
        return e instanceof StatusException refused && refused.status().details() != null
                && refused.status().details().causes().stream()
                        .anyMatch(cause -> cause.reason().equals(NAMESPACE_TERMINATING));
    }

    /** Runs a write, ignoring errors that mean that its object was deleted or recreated with another UID. */
    public static void ignoreNotFound(Runnable write) {
        try {
            write.run();
        } catch (StatusException e) {
            boolean other = (e.status().reason() == StatusReason.CONFLICT
                    || e.status().reason() == StatusReason.INVALID)
                    && aboutUid(e);
            if (e.status().reason() != StatusReason.NOT_FOUND && !other) {
                throw e;
            }
        }
    }

    /** Whether the failed precondition is on the UID rather than the resource version. */
    private static boolean aboutUid(StatusException e) {
        return e.status().message().contains("UID") || e.status().message().contains("metadata.uid");
    }
}
