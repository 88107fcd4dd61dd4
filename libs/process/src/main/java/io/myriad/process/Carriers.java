package io.myriad.process;

import java.lang.management.ManagementFactory;

import jdk.management.VirtualThreadSchedulerMXBean;

/** The platform threads that run this process's virtual threads. */
public final class Carriers {
    static final VirtualThreadSchedulerMXBean SCHEDULER = ManagementFactory
            .getPlatformMXBean(VirtualThreadSchedulerMXBean.class);

    private Carriers() {}

    /** Returns the number of virtual threads that wait for a carrier. */
    public static long backlog() {
        return SCHEDULER.getQueuedVirtualThreadCount();
    }
}
