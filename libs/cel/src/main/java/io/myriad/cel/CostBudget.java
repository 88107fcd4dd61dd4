package io.myriad.cel;

/** The runtime cost budget shared by the expressions of one request, in upstream's cost units. Not thread-safe. */
public final class CostBudget {
    /** The cost limit of one evaluation (upstream's {@code PerCallLimit}). */
    static final long OF_CALL = 1_000_000;
    private static final long OF_REQUEST = 10_000_000;
    private static final long OF_MATCH_CONDITIONS = 2_500_000;

    /** Limits on {@link WorkTracker} steps, for one evaluation and for a whole request. */
    private static final long STEPS_OF_CALL = 100_000_000;
    private static final long STEPS_OF_REQUEST = 500_000_000;

    private long left;
    private long stepsLeft = STEPS_OF_REQUEST;

    private CostBudget(long left) {
        this.left = left;
    }

    /** Returns the budget for the rules of a custom resource, or for one binding of an admission policy. */
    public static CostBudget ofRequest() {
        return new CostBudget(OF_REQUEST);
    }

    /** Returns the budget for the match conditions of a webhook. */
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

    /** Thrown when an evaluation exceeds its cost limit or the remaining budget. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException() {
            super("operation cancelled: actual cost limit exceeded", null, false, false);
        }
    }
}
