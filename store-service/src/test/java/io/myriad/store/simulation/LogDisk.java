package io.myriad.store.simulation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What a member's log keeps on disk: term, vote, entries, the newest snapshot. Forced at once: what a crash leaves of the log itself is tested with the log. */
final class LogDisk {

    /** An entry with either bytes or voters. The voters are a member ID for each machine, or 0 if it has no vote. */
    record Entry(long term, byte[] bytes, List<Long> voters) {}

    final long clusterId;
    final long memberId;
    /** The voters before the first entry; null for a member that has joined. */
    private final List<Long> initialVoters;

    private final List<Entry> entries = new ArrayList<>();
    private long term;
    private long snapshotIndex;
    private long snapshotTerm;
    private Path snapshot;

    LogDisk(long clusterId, long memberId, List<Long> initialVoters) {
        this.clusterId = clusterId;
        this.memberId = memberId;
        this.initialVoters = initialVoters;
    }

    /** Returns the latest voters, committed or not; null if they are unknown. */
    List<Long> voters(CommittedLog committed) {
        for (Entry entry : entries.reversed()) {
            if (entry.voters != null) {
                return entry.voters;
            }
        }
        return snapshotIndex > 0 ? committed.votersAt(snapshotIndex) : initialVoters;
    }

    long term() {
        return term;
    }

    /** Begins a term; the caller votes. */
    void term(long newTerm) {
        term = newTerm;
    }

    long snapshotIndex() {
        return snapshotIndex;
    }

    long snapshotTerm() {
        return snapshotTerm;
    }

    /** Directory of the newest snapshot; null if there is none. */
    Path snapshot() {
        return snapshot;
    }

    long lastIndex() {
        return snapshotIndex + entries.size();
    }

    /** Term of an entry, -1 if it is not here. */
    long termAt(long index) {
        if (index == snapshotIndex) {
            return snapshotTerm;
        }
        return index < snapshotIndex || index > lastIndex() ? -1 : entry(index).term;
    }

    Entry entry(long index) {
        return entries.get((int) (index - snapshotIndex - 1));
    }

    /** Entries from one on, at most so many. */
    List<Entry> entriesFrom(long index, int max) {
        int from = (int) (index - snapshotIndex - 1);
        return List.copyOf(entries.subList(from, Math.min(entries.size(), from + max)));
    }

    void append(Entry entry) {
        entries.add(entry);
    }

    /** Drops everything from an entry on. */
    void truncateFrom(long index) {
        entries.subList((int) (index - snapshotIndex - 1), entries.size()).clear();
    }

    /** A snapshot is the beginning of the log now. What follows stays if it is its continuation. */
    void begin(Path directory, long index, long atTerm) {
        if (termAt(index) == atTerm) {
            entries.subList(0, (int) (index - snapshotIndex)).clear();
        } else {
            entries.clear();
        }
        snapshot = directory;
        snapshotIndex = index;
        snapshotTerm = atTerm;
    }
}
