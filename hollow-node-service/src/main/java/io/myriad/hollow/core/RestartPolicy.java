package io.myriad.hollow.core;

/** A pod's {@code restartPolicy}. */
enum RestartPolicy {
    ALWAYS, ON_FAILURE, NEVER;

    static RestartPolicy of(String text) {
        return switch (text) {
            case "OnFailure" -> ON_FAILURE;
            case "Never" -> NEVER;
            default -> ALWAYS;
        };
    }

    boolean restartsAfter(int exitCode) {
        return this == ALWAYS || this == ON_FAILURE && exitCode != 0;
    }
}
