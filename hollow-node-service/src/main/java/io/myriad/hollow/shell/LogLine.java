package io.myriad.hollow.shell;

import java.time.Instant;

/** A line of a container's log, without its terminator. */
public record LogLine(Instant time, String text) {}
