package io.myriad.bench;

/** The service level objectives. Those for latency are upstream's SLOs for a cluster, at the 99th percentile. */
public enum ServiceLevel {
    /** The latency of mutating API calls. */
    WRITE(1_000, "1 s"),
    /** The latency of list calls. */
    LIST(30_000, "30 s"),
    /** The pod startup latency, excluding image pulls. */
    POD_START(5_000, "5 s"),
    /** The growth of a server's resource usage under constant load. */
    GROWTH(10, "10 %");

    private final long limit;
    private final String text;

    ServiceLevel(long limit, String text) {
        this.limit = limit;
        this.text = text;
    }

    /** Returns the limit, in the unit of the result. */
    long limit() {
        return limit;
    }

    @Override
    public String toString() {
        return "<= " + text;
    }
}
