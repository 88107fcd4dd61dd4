package io.myriad.store.server.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

import io.myriad.store.raft.Member;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.Membership;

/**
 * What a member finds out before it runs: who it is, and who belongs to its cluster.
 *
 * @param clusterId the cluster's number
 * @param group name of the replication group, the same on all members; unique within the process
 * @param self this member
 * @param members who the cluster was made of; empty in a member that joined it later
 * @param known the members as far as they are known before the log is open
 * @param clientUrls where clients reach this member
 * @param raftDirectory where log, votes and snapshots are kept
 * @param usableBytes how many bytes the disk of {@code raftDirectory} has left, negative when that is not known
 */
public record Bootstrap(long clusterId, String group, Member self, List<Member> members, Membership known,
        List<String> clientUrls, Path raftDirectory, LongSupplier usableBytes) {

    /** The usual: the disks are asked themselves; the one that has least counts. */
    public static LongSupplier diskOf(Path... directories) {
        return DiskSpace.of(directories);
    }
}
