package io.myriad.model.simulation;

/** What a simulated kubelet assumes about a pod instead of interpreting it: the values of {@link #ANNOTATION}. */
public enum Assumption {
    /** Commands, probes and hooks are interpreted. */
    NONE(""),
    /** The containers start at once, are ready, and run until they are stopped. */
    HEALTHY("healthy"),
    /** Like {@link #HEALTHY}, but the containers wait for the ConfigMaps, Secrets and keys that they refer to. */
    PROGRAMS_HEALTHY("programs-healthy"),
    /** The containers stay as the pod's status reports them. Once the pod changes, they are {@link #HEALTHY}. */
    UNCHANGED("unchanged");

    public static final String ANNOTATION = "myriad.io/assume";
    private static final Assumption[] ALL = values();

    private final String text;

    Assumption(String text) {
        this.text = text;
    }

    /** Returns the assumption with this annotation value; {@link #NONE} for an unknown one. */
    public static Assumption of(String text) {
        for (Assumption assumption : ALL) {
            if (assumption.text.equals(text)) {
                return assumption;
            }
        }
        return NONE;
    }

    public String text() {
        return text;
    }
}
