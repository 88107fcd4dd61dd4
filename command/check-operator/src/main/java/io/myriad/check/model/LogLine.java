package io.myriad.check.model;

/**
 * A line of the operator's standard output or error. It may quote a Secret.
 *
 * @param millis when it was read, since the run began
 */
public record LogLine(long millis, String text) {}
