package io.myriad.dashboard.cluster;

import io.myriad.analysis.Amounts;

/** Amounts of the resources that the node map shows. */
public record Usage(long cpuMillis, long memoryBytes, long gpus, long pods) {
    public static final Usage NONE = new Usage(0, 0, 0, 0);

    public static Usage of(Amounts amounts) {
        return new Usage(amounts.amount("cpu"), amounts.amount("memory"), amounts.gpus(), amounts.amount("pods"));
    }

    Usage plus(Usage other) {
        return new Usage(cpuMillis + other.cpuMillis, memoryBytes + other.memoryBytes, gpus + other.gpus,
                pods + other.pods);
    }

    Usage times(int factor) {
        return new Usage(cpuMillis * factor, memoryBytes * factor, gpus * factor, pods * factor);
    }
}
