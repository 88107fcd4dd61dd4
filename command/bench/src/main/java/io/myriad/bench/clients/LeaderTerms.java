package io.myriad.bench.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

import io.myriad.bench.local.HandoverJournal;

/** The changes of one service's leader, from its Lease, and the pauses in its work that they cause. Thread-safe. */
public final class LeaderTerms {
    /** A journal for each term of this phase, including the current one. */
    private final List<HandoverJournal> journals = new ArrayList<>();
    private String term = "";

    /** Records a version of the Lease. A leader that loses it and acquires it again begins a new term. */
    synchronized void lease(long version, String holder, String acquireTime) {
        String now = holder + " " + acquireTime;
        if (!holder.isEmpty() && !now.equals(term)) {
            journals.forEach(journal -> journal.lease(version, now));
            journals.add(new HandoverJournal(now));
            term = now;
        }
    }

    synchronized void write(String pod, long version, long nanos) {
        journals.forEach(journal -> journal.write(pod, version, nanos));
    }

    /** Returns the number of changes in this phase; empty if the service has no Lease. */
    public synchronized OptionalLong changes() {
        return journals.isEmpty() ? OptionalLong.empty() : OptionalLong.of(journals.size() - 1L);
    }

    /** Returns the times from an old leader's last write to the next one's first, as far as they are known. */
    public synchronized List<Long> pausesNanos() {
        return journals.stream().flatMapToLong(journal -> journal.gapNanos().stream()).boxed().toList();
    }

    /** Forgets the terms that have ended. */
    public synchronized void startPhase() {
        journals.subList(0, Math.max(0, journals.size() - 1)).clear();
    }
}
