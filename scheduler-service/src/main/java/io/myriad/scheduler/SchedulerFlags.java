package io.myriad.scheduler;

import io.myriad.flags.FlagTable;
import io.myriad.starter.flags.ServiceFlags;

/** The flags in {@code flags.txt}, which set the properties below {@code myriad.scheduler}. */
public final class SchedulerFlags extends ServiceFlags {
    static final FlagTable TABLE = FlagTable.of(SchedulerFlags.class, "kube-scheduler",
            "Assigns pending pods to nodes.");

    public SchedulerFlags() {
        super("scheduler", TABLE);
    }
}
