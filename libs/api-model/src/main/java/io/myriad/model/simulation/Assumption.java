package io.myriad.model.simulation;

/** What a simulated kubelet assumes about a pod instead of interpreting it: the values of {@link #ANNOTATION}. */
public enum Assumption {
    /** Commands, probes and hooks are interpreted. */
    NONE(""),
    /** The containers start at once, are ready, and run until they are stopped. */
    HEALTHY("healthy"),
    /** The containers stay as the pod's status reports them. Once the pod changes, they are {@link #HEALTHY}. */
    UNCHANGED("unchanged");

    public static final String ANNOTATION = "myriad.io/assume";

    private final String text;

    Assumption(String text) {
        this.text = text;
    }

    /** Returns the assumption with this annotation value; {@link #NONE} for an unknown one. */
    public static Assumption of(String text) {
        return text.equals(HEALTHY.text) ? HEALTHY : text.equals(UNCHANGED.text) ? UNCHANGED : NONE;
    }

    public String text() {
        return text;
    }
}
