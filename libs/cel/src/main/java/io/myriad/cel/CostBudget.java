package io.myriad.cel;

/** The runtime cost budget shared by the expressions of one request, in upstream's cost units. Not thread-safe. */
public final class CostBudget {
    /** The cost limit of one evaluation (upstream's {@code PerCallLimit}). */
    static final long PER_CALL_LIMIT = 1_000_000;
    private static final long REQUEST_BUDGET = 10_000_000;
    private static final long MATCH_CONDITIONS_BUDGET = 2_500_000;

    /** Limits on {@link WorkTracker} steps, for one evaluation and for a whole request. */
    private static final long PER_CALL_STEP_LIMIT = 100_000_000;
    private static final long REQUEST_STEP_BUDGET = 500_000_000;

    private long left;
    private long stepsLeft = REQUEST_STEP_BUDGET;

    private CostBudget(long left) {
        this.left = left;
    }

    /** Returns the budget for the rules of a custom resource, or for one binding of an admission policy. */
    public static CostBudget ofRequest() {
        return new CostBudget(REQUEST_BUDGET);
    }

    /** Returns the budget for the match conditions of a webhook. */
    public static CostBudget ofMatchConditions() {
        return new CostBudget(MATCH_CONDITIONS_BUDGET);
    }

    public boolean isSpent() { return left <= 0 || stepsLeft <= 0; }

    long nextCallLimit() {
        return Math.min(PER_CALL_LIMIT, left);
    }

    long nextCallStepLimit() {
        return Math.clamp(stepsLeft, 0, PER_CALL_STEP_LIMIT);
    }

    void spend(long cost, long steps) {
        stepsLeft -= steps;
        left -= cost;
    }

    /** Thrown when an evaluation exceeds its cost limit or the remaining budget. */
    public static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException() {
            super("operation cancelled: actual cost limit exceeded", null, false, false);
        }
    }
}
