package io.myriad.control.election;

import java.time.Instant;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The leader election record in a Lease.
 *
 * @param holder the leader's identity, or empty if the lease was released
 * @param durationSeconds how long the lease is valid after its last observed change
 * @param acquireTime when the holder became leader, by its wall clock; informational
 * @param renewTime when it last renewed, by its wall clock; informational, and makes each renewal a change
 * @param transitions the number of leader transitions, which is the holder's term
 * @param written in a released lease, the highest resource version that its last holder wrote, by resource
 * @param resourceVersion the Lease's resource version; empty if it is not stored yet
 */
public record LeaseRecord(String holder, int durationSeconds, @Nullable Instant acquireTime,
        @Nullable Instant renewTime, int transitions, Map<String, Long> written, String resourceVersion) {
    /**
     * Whether this record was stored after {@code other}. A watch may deliver known or older records, and resource
     * versions are increasing numbers.
     */
    boolean newerThan(@Nullable LeaseRecord other) {
        if (other == null) {
            return true;
        }
        try {
            return Long.parseLong(resourceVersion) > Long.parseLong(other.resourceVersion);
        } catch (NumberFormatException e) {
            return !resourceVersion.equals(other.resourceVersion);
        }
    }
}
