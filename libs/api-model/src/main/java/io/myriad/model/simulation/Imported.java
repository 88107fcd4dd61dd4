package io.myriad.model.simulation;

/** The labels and annotations of objects that were imported from another cluster. */
public final class Imported {
    /** The label, with the value {@code true}, of paused autoscalers and of CronJobs that the import has suspended. */
    public static final String PAUSED_LABEL = "myriad.io/paused";
    /** The label, with the value {@code true}, of objects that replace missing or confidential ones. */
    public static final String PLACEHOLDER_LABEL = "myriad.io/placeholder";
    /** The annotation with the {@code KIND/NAME} of a controlling owner that was not imported. */
    public static final String MISSING_OWNER = "myriad.io/missing-owner";

    private Imported() {}
}
