package io.myriad.store.server.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

import io.myriad.store.raft.Member;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.Membership;

/**
 * The identity and initial cluster configuration of a member, determined before it starts.
 *
 * @param clusterId the cluster ID
 * @param group name of the Raft group, the same on all members; unique within the process
 * @param self this member
 * @param joined whether this member joined an existing cluster; otherwise a log without entries starts with the voters
 *         of {@code known}
 * @param known the last known membership before the log is opened
 * @param clientUrls the advertised client URLs
 * @param raftDirectory the directory for the log, the vote and the snapshots
 * @param usableBytes supplies the free disk space for {@code raftDirectory}; negative if unknown
 * @param format the format of the data directory
 */
public record Bootstrap(long clusterId, String group, Member self, boolean joined, Membership known,
        List<String> clientUrls, Path raftDirectory, LongSupplier usableBytes, DataFormat format) {

    /** Returns the voters of a log that has no entries yet. */
    public List<Long> initialVoters() {
        return joined ? List.of() : known.voters().stream().map(io.myriad.store.api.Member::getID).toList();
    }

    /** Returns a supplier of the smallest free disk space among the directories. */
    public static LongSupplier diskOf(Path... directories) {
        return DiskSpace.of(directories);
    }
}
