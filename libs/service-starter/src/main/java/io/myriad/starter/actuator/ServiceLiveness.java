package io.myriad.starter.actuator;

/** Whether the services of this process work, or have failed in a way that requires a restart. */
@FunctionalInterface
public interface ServiceLiveness {
    /** Must not block. */
    boolean isLive();
}
