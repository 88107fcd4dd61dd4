package io.myriad.cel;

/** The cost budget shared by the expressions of one request, in the units of upstream. Used by one thread. */
public final class CostBudget {
    /** What one evaluation may cost. */
    static final long OF_CALL = 1_000_000;
    private static final long OF_REQUEST = 10_000_000;
    private static final long OF_MATCH_CONDITIONS = 2_500_000;

    /** Steps of {@link WorkTracker} for one evaluation, and for all of a request. */
    private static final long STEPS_OF_CALL = 100_000_000;
    private static final long STEPS_OF_REQUEST = 500_000_000;

    private long left;
    private long stepsLeft = STEPS_OF_REQUEST;

    private CostBudget(long left) {
        this.left = left;
    }

    /** For the rules of a custom resource, or for a policy's binding. */
    public static CostBudget ofRequest() {
        return new CostBudget(OF_REQUEST);
    }

    /** For the match conditions of a webhook. */
    public static CostBudget ofMatchConditions() {
        return new CostBudget(OF_MATCH_CONDITIONS);
    }

    boolean isSpent() { return left <= 0 || stepsLeft <= 0; }

    long ofNextCall() {
        return Math.min(OF_CALL, left);
    }

    long stepsOfNextCall() {
        return Math.clamp(stepsLeft, 0, STEPS_OF_CALL);
    }

    void spend(long cost, long steps) {
        stepsLeft -= steps;
        left -= cost;
    }

    /** An evaluation was stopped because it costs too much. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException() {
            super("operation cancelled: actual cost limit exceeded", null, false, false);
        }
    }
}
