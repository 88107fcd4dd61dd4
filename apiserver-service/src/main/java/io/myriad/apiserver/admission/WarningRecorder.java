package io.myriad.apiserver.admission;

import java.util.function.Consumer;

/** Collects the side outputs of admission: warnings for the client, audit annotations, and webhook latency. */
@FunctionalInterface
public interface WarningRecorder extends Consumer<String> {
    /** Adds a warning to the response. */
    @Override
    void accept(String warning);

    /** Adds an audit annotation, if the request is audited. */
    default void annotate(String key, String value) {}

    /** Records the time spent waiting for webhooks. */
    default void waited(long nanos) {}
}
