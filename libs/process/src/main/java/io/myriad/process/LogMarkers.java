package io.myriad.process;

import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/** What services say about their log messages. */
public final class LogMarkers {
    /**
     * Thousands of such messages may come at once, as after a restart: the log has a few of them, and how many were left
     * out.
     */
    public static final Marker MAY_FLOOD = MarkerFactory.getMarker("may-flood");

    private LogMarkers() {}
}
