package io.myriad.store.server.member;

import java.io.IOException;
import java.nio.file.Path;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.lease.LeaseClock;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.raft.ForceNewClusterLog;
import io.myriad.store.raft.Member;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.state.StoreMachine;

/** Implements {@code --force-new-cluster}: makes a member the only one of its cluster, with all its data. */
public final class ForceNewCluster {

    private static final Logger log = LoggerFactory.getLogger(ForceNewCluster.class);

    private ForceNewCluster() {}

    /**
     * Makes a stopped member the only one of its cluster. It keeps its member ID and cluster ID, and becomes a voter if
     * it was a learner.
     */
    public static void apply(Path raftDirectory, Member self) throws IOException {
        StoreMachine machine = new StoreMachine(new ResponseHeader(0, 0), new LeaseClock(), System::nanoTime);
        try (StateCheckpoint checkpoint = new StateCheckpoint(raftDirectory.resolve(StoreMember.PAGE_FILE), machine,
                InitialState.NO_VALUES, null)) {
            MemberSnapshots snapshots = new MemberSnapshots(checkpoint, new DiskSpace(raftDirectory, () -> -1));
            byte[] member = self.unstarted().toByteArray();
            ForceNewClusterLog.append(self.id(), raftDirectory, snapshots::appliedIndex, Command.FORCE_NEW_CLUSTER,
                    member);
        }
        log.warn("Forced a new cluster with member {} as its only member",
                Long.toHexString(self.id()));
    }
}
