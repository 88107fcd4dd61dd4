package io.myriad.store.server.member;

import java.io.IOException;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.MemberListResponse;
import io.myriad.store.api.Revisions;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.raft.LogRecovery;
import io.myriad.store.raft.Member;
import io.myriad.store.raft.ReplicatedState;
import io.myriad.store.server.cluster.MembersFile;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.state.DataFormat;
import io.myriad.store.state.RevisionBump;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.state.StoreMachine;
import io.myriad.store.value.ExternalValues;

/**
 * Continues a cluster that has lost its quorum from one stopped member. Unlike {@code --force-new-cluster}, it accepts
 * a damaged log, and raises the revision: the member may lack writes that clients have seen, and they must not take
 * other writes with the same revisions for those.
 */
public final class Recovery implements LogRecovery.State {

    private static final Logger log = LoggerFactory.getLogger(Recovery.class);

    private final Member self;
    private final StoreMachine machine;
    private final StateCheckpoint checkpoint;
    private final MemberSnapshots snapshots;

    private Recovery(Member self, StoreMachine machine, StateCheckpoint checkpoint, MemberSnapshots snapshots) {
        this.self = self;
        this.machine = machine;
        this.checkpoint = checkpoint;
        this.snapshots = snapshots;
    }

    /** Makes the member the only one of its cluster. The member must not start before this has succeeded once. */
    public static void run(Path raftDirectory, Member self, DataFormat format, @Nullable ExternalValues values,
            LogRecovery.Quarantine quarantine) throws IOException {
        Path pages = raftDirectory.resolve(StoreMember.PAGE_FILE);
        StoreMachine machine = new StoreMachine(new ResponseHeader(0, 0), new LeaseClock(), System::nanoTime);
        try (StateCheckpoint checkpoint = new StateCheckpoint(pages, machine, InitialState.NO_VALUES, values)) {
            checkpoint.useFormat(format::current);
            machine.keepHistoryAfter(checkpoint::keptRevision);
            MemberSnapshots snapshots = new MemberSnapshots(checkpoint,
                    new DiskSpace(raftDirectory, DiskSpace.of(raftDirectory)));
            LogRecovery.run(raftDirectory, self.id(), new Recovery(self, machine, checkpoint, snapshots), quarantine);
        }
        RevisionBump.apply(pages, Revisions.GAP);
        new MembersFile(raftDirectory).write(machine.membership());
        log.warn("Recovered the cluster from revision {}, with member {} as its only member",
                machine.view().revision(), Long.toHexString(self.id()));
    }

    @Override
    public long load(@Nullable Path snapshot) throws IOException {
        if (snapshot != null) {
            return snapshots.load(snapshot);
        }
        return checkpoint.appliedIndex() > 0 ? checkpoint.restore() : 0;
    }

    @Override
    public Reply apply(Command command, byte[] payload, @Nullable Operation decoded, long term, boolean answered) {
        return machine.apply(command, payload, decoded, term, answered);
    }

    @Override
    public ReplicatedState.Snapshot finish(long index, long term) {
        // The log may end before the initial members, and have only a name for this one.
        var _ = apply(Command.MEMBERS_INITIAL,
                MemberListResponse.newBuilder().addMembers(self.unstarted()).build().toByteArray(), null, term, false);
        var _ = apply(Command.FORCE_NEW_CLUSTER, self.unstarted().toByteArray(), null, term, false);
        machine.publish();
        return snapshots.capture(index, term);
    }
}
