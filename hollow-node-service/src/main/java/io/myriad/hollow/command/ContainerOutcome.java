package io.myriad.hollow.command;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;

/**
 * The simulated behavior of one run of a container. Everything is computed in advance, so all methods are cheap. Times
 * are in milliseconds since the start of the run. Immutable.
 *
 * @param ending how the container ends if nothing stops it
 * @param assumption what was not understood, as a clause for an event; empty if the ending is certain. If the ending is
 *     known nevertheless, it rests on the assumption that unknown programs succeed at once.
 * @param termination how the container reacts to SIGTERM
 * @param handlers the results of each exec handler, by the time from which they apply
 */
public record ContainerOutcome(Ending ending, String assumption, Termination termination,
        Map<Handler, NavigableMap<Long, Ending>> handlers) {
    private static final Ending NO_COMMAND = new Ending.Unknown("");
    /** The outcome of a container that runs its image's entrypoint and has no exec handlers. */
    public static final ContainerOutcome ENTRYPOINT = new ContainerOutcome(NO_COMMAND, "", millis -> NO_COMMAND,
            Map.of());

    /** A probe or lifecycle hook. */
    public enum Handler {
        STARTUP("/startupProbe"),
        LIVENESS("/livenessProbe"),
        READINESS("/readinessProbe"),
        POST_START("/lifecycle/postStart"),
        PRE_STOP("/lifecycle/preStop");

        /** The JSON pointer to the handler in a container's spec. */
        final String pointer;

        Handler(String pointer) {
            this.pointer = pointer;
        }
    }

    /** A container's reaction to SIGTERM. */
    public interface Termination {
        /**
         * Returns the reaction to a signal at the given time: an {@link Ending.Exit} whose time counts from the signal,
         * {@link Ending#NEVER} if the signal does not change how the container ends, or {@link Ending.Unknown}.
         */
        Ending at(long millis);
    }

    /**
     * Returns the result of an exec handler that starts at the given time: an {@link Ending.Exit} whose time counts from
     * then, {@link Ending#NEVER} if it hangs, or {@link Ending.Unknown}, also if the container has no such exec handler.
     */
    public Ending exec(Handler handler, long millis) {
        Map.Entry<Long, Ending> result = results(handler).floorEntry(millis);
        return result == null ? NO_COMMAND : result.getValue();
    }

    /** Returns the first time after the given one at which a handler's result changes, or {@link Long#MAX_VALUE}. */
    public long nextChange(Handler handler, long millis) {
        Long next = results(handler).higherKey(millis);
        return next == null ? Long.MAX_VALUE : next;
    }

    private NavigableMap<Long, Ending> results(Handler handler) {
        return handlers.getOrDefault(handler, Collections.emptyNavigableMap());
    }
}
