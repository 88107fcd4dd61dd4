package io.myriad.check.launch;

import java.util.List;

/**
 * The part of a run that shows a finding or an unknown. The values of Secrets are masked.
 *
 * @param details further lines of the description
 * @param requests the operator's requests that led to it, with the server's messages
 * @param log the operator's output at that time
 * @param fault the fault that causes it, or {@link Fault#NONE}
 */
public record Excerpt(List<String> details, List<String> requests, List<String> log, Fault fault) {
    public static final Excerpt NONE = new Excerpt(List.of(), List.of(), List.of(), Fault.NONE);

    public Excerpt with(Fault newFault) {
        return new Excerpt(details, requests, log, newFault);
    }
}
