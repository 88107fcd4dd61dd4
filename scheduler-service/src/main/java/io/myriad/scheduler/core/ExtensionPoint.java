package io.myriad.scheduler.core;

/** The extension points of the scheduling framework that appear in kube-scheduler's metrics. */
public enum ExtensionPoint {
    PRE_FILTER("PreFilter", "Unschedulable"),
    FILTER("Filter", "Unschedulable"),
    POST_FILTER("PostFilter", "Unschedulable"),
    SCORE("Score", "Error"),
    RESERVE("Reserve", "Error"),
    BIND("Bind", "Error");

    private final String label;
    private final String failure;

    ExtensionPoint(String label, String failure) {
        this.label = label;
        this.failure = failure;
    }

    /** Returns the value of the {@code extension_point} metric label. */
    public String label() {
        return label;
    }

    /** Returns the value of the {@code status} metric label. */
    public String status(boolean success) {
        return success ? "Success" : failure;
    }
}
