package io.myriad.bench.local;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The writes of the leaders of one service, as watches report them. Their resource versions tell whether the old or the
 * new leader has made them, because the watch on the Lease may be ahead or behind. Thread-safe.
 */
public final class HandoverJournal {
    private record Write(long version, long nanos) {}

    private final String oldLeader;
    private final Map<String, Write> writes = new HashMap<>();
    private long newTermVersion = Long.MAX_VALUE;

    public HandoverJournal(String oldLeader) {
        this.oldLeader = oldLeader;
    }

    /** Records a version of the Lease, whose holder is empty after it has been released. */
    public synchronized void lease(long version, String holder) {
        if (!holder.isEmpty() && !holder.equals(oldLeader)) {
            newTermVersion = Math.min(newTermVersion, version);
        }
    }

    /** Records the write of a leader to a pod, unless one is known. */
    public synchronized void write(String pod, long version, long nanos) {
        writes.putIfAbsent(pod, new Write(version, nanos));
    }

    synchronized int writes() {
        return writes.size();
    }

    /** Returns the time from the old leader's last write to the new leader's first; empty until both are known. */
    public synchronized OptionalLong gapNanos() {
        OptionalLong last = writes.values().stream().filter(write -> write.version < newTermVersion)
                .mapToLong(Write::nanos).max();
        OptionalLong first = firstOfNewLeaderNanos();
        return last.isPresent() && first.isPresent()
                ? OptionalLong.of(first.getAsLong() - last.getAsLong())
                : OptionalLong.empty();
    }

    synchronized OptionalLong firstOfNewLeaderNanos() {
        return writes.values().stream().filter(write -> write.version > newTermVersion).mapToLong(Write::nanos).min();
    }
}
