package io.myriad.process;

import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** Markers for the log messages of services. */
public final class LogMarkers {
    /**
     * Marks a message that can occur thousands of times at once, for example after a restart. Such messages are
     * rate-limited.
     */
    public static final Marker MAY_FLOOD = MarkerFactory.getMarker("may-flood");

    private LogMarkers() {}
}
