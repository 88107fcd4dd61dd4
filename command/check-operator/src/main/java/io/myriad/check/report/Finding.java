package io.myriad.check.report;

import java.util.List;

import io.myriad.check.model.Fault;

/**
 * A bug that a check has seen.
 *
 * @param subject identifies it across runs
 * @param details further lines of the description
 * @param requests the operator's requests that led to it, with the server's messages
 * @param log the operator's output at that time
 * @param fault the fault that causes it, or {@link Fault#NONE}
 */
public record Finding(String subject, String message, List<String> details, List<String> requests, List<String> log,
        Fault fault) {}
