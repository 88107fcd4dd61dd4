package io.myriad.whatif.verdict;

import java.util.Locale;

import com.fasterxml.jackson.annotation.JsonValue;

import io.myriad.analysis.Workload;
import io.myriad.whatif.manifest.Breakage;

/**
 * An object that is in a bad state after the change.
 *
 * @param preexisting whether it was no better off before
 * @param place the file and line of its manifest; empty if the change has none
 */
public record Problem(State state, Workload object, boolean preexisting, String place) {
    Problem(State state, Workload object, boolean preexisting) {
        this(state, object, preexisting, "");
    }

    /** The bad states, the worst first. */
    public enum State {
        /** A component of the control plane has too few members left. */
        NO_QUORUM,
        /** The Service of a fail-closed webhook or of an APIService has no endpoints. */
        NO_BACKEND,
        /** The API server refuses a manifest. */
        REFUSED,
        DOWN,
        NO_ENDPOINTS,
        /** No endpoint of a Service has its named target port. */
        NO_PORT,
        /** An Ingress names a Service or a port that does not exist. */
        NO_ROUTE,
        DEGRADED,
        PENDING,
        /** The next pod of a workload would be refused, or would not start. */
        NOT_REPLACEABLE,
        /** A budget keeps a drain from finishing. */
        BLOCKED;

        /** Returns the state of an object with a breakage. */
        public static State of(Breakage.Kind breakage) {
            return switch (breakage) {
                case SELECTS_NOTHING -> NO_ENDPOINTS;
                case NO_PORT -> NO_PORT;
                case NO_SERVICE, NO_SERVICE_PORT -> NO_ROUTE;
                case NOT_REPLACEABLE -> NOT_REPLACEABLE;
            };
        }

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
