package io.myriad.store.server.member;

import java.util.Set;
import java.util.function.BooleanSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.AlarmRequest;
import io.myriad.store.api.AlarmType;
import io.myriad.store.api.CompactionRequest;
import io.myriad.store.api.Member;
import io.myriad.store.api.MemberListResponse;
import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.cluster.Bootstrap;
import io.myriad.store.server.consensus.LinearizableReads;
import io.myriad.store.server.consensus.Proposer;
import io.myriad.store.state.Alarms;
import io.myriad.store.state.Membership;
import io.myriad.store.state.StoreMachine;

/** The operations that a member proposes on its own behalf. */
final class InternalRequests {
    private static final Logger log = LoggerFactory.getLogger(InternalRequests.class);
    private static final Set<StoreError> TIMEOUTS = Set.of(StoreError.TIMEOUT, StoreError.TIMEOUT_LEADER_FAILED,
            StoreError.NO_LEADER);

    private final Bootstrap bootstrap;
    private final StoreMachine machine;
    private final LinearizableReads reads;
    private final Proposer proposer;
    private final BooleanSupplier closed;

    InternalRequests(Bootstrap bootstrap, StoreMachine machine, LinearizableReads reads, Proposer proposer,
            BooleanSupplier closed) {
        this.bootstrap = bootstrap;
        this.machine = machine;
        this.reads = reads;
        this.proposer = proposer;
        this.closed = closed;
    }

    /** Publishes the name and client URLs if they have changed, and calls back when the member has caught up. */
    void publish(Runnable done) {
        Failpoint.BEFORE_PUBLISHING.hit();
        publishUntilApplied(done);
    }

    /** Retries after a timeout, because a member without client URLs counts as one that has never started. */
    private void publishUntilApplied(Runnable done) {
        Member attributes = Member.newBuilder().setID(bootstrap.self().id())
                .setName(bootstrap.self().name())
                .addAllClientURLs(bootstrap.clientUrls()).build();
        Member known = machine.membership().get(bootstrap.self().id());
        if (known == null || !known.getName().equals(attributes.getName())
                || !known.getClientURLsList().equals(attributes.getClientURLsList())) {
            proposer.propose(Command.MEMBER_PUBLISH, attributes.toByteArray(), reply -> {
                if (reply instanceof StoreError error) {
                    log.warn("Failed to publish this member's client URLs: {}", error.text());
                    if (TIMEOUTS.contains(error) && !closed.getAsBoolean()) {
                        publishUntilApplied(done);
                        return;
                    }
                }
                catchUp(done);
            });
        } else {
            catchUp(done);
        }
    }

    private void catchUp(Runnable done) {
        reads.await(error -> {
            if (closed.getAsBoolean()) {
                return;
            }
            if (error == null) {
                done.run();
            } else {
                catchUp(done);
            }
        });
    }

    /** Raises the CORRUPT alarm for a member, unless it is already active. */
    void raiseCorruption(long memberId) {
        if (machine.alarms().all().stream()
                .anyMatch(each -> each.memberId() == memberId && each.type() == Alarms.Type.CORRUPT)) {
            return;
        }
        AlarmRequest request = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setAlarm(AlarmType.CORRUPT).setMemberID(memberId).build();
        proposer.propose(Command.MEMBER_ALARM, request.toByteArray(), reply -> {
            if (reply instanceof StoreError error) {
                log.error("Failed to raise CORRUPT alarm for member {}: {}",
                        Long.toHexString(memberId), error.text());
            }
        });
    }

    /** Records the initial members of a new cluster. */
    void beginCluster(Membership members) {
        byte[] request = MemberListResponse.newBuilder().addAllMembers(members.list()).build().toByteArray();
        proposer.propose(Command.MEMBERS_INITIAL, request, ignored -> {});
    }

    /** Starts an automatic compaction. */
    void compact(long revision) {
        byte[] request = CompactionRequest.newBuilder().setRevision(revision).build().toByteArray();
        proposer.propose(Command.COMPACT, request, reply -> {
            if (reply instanceof StoreError error && error != StoreError.COMPACTED) {
                log.warn("Automatic compaction at revision {} failed: {}", revision, error.text());
            } else {
                log.info("Finished automatic compaction at revision {}", revision);
            }
        });
    }
}
