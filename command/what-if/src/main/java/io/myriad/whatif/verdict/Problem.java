package io.myriad.whatif.verdict;

import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.analysis.Workload;

/**
 * An object that is in a bad state after the change.
 *
 * @param preexisting whether it was no better off before
 */
public record Problem(State state, Workload object, boolean preexisting) {
    /** The bad states, the worst first. */
    public enum State {
        /** A component of the control plane has too few members left. */
        NO_QUORUM,
        /** The Service of a fail-closed webhook or of an APIService has no endpoints. */
        NO_BACKEND,
        DOWN,
        NO_ENDPOINTS,
        DEGRADED,
        PENDING,
        /** A budget keeps a drain from finishing. */
        BLOCKED;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
