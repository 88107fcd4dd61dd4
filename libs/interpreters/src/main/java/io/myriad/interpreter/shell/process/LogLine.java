package io.myriad.interpreter.shell.process;

import java.time.Instant;

/** A line of a container's log, without its terminator. */
public record LogLine(Instant time, String text) {}
