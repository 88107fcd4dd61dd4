package io.myriad.store.server.admin;

import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import com.google.protobuf.MessageLite;
import io.grpc.ServerServiceDefinition;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.AlarmMember;
import io.myriad.store.api.AlarmRequest;
import io.myriad.store.api.AlarmResponse;
import io.myriad.store.api.AlarmType;
import io.myriad.store.api.DefragmentResponse;
import io.myriad.store.api.DowngradeInfo;
import io.myriad.store.api.DowngradeRequest;
import io.myriad.store.api.DowngradeResponse;
import io.myriad.store.api.HashKVRequest;
import io.myriad.store.api.HashKVResponse;
import io.myriad.store.api.HashResponse;
import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.MoveLeaderRequest;
import io.myriad.store.api.MoveLeaderResponse;
import io.myriad.store.api.StatusResponse;
import io.myriad.store.mvcc.RevisionHash;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.member.StoreMember;
import io.myriad.store.server.options.Versions;
import io.myriad.store.server.rpc.Headers;
import io.myriad.store.server.rpc.Methods;
import io.myriad.store.server.rpc.Responder;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.state.AlarmOperation;
import io.myriad.store.state.Alarms;
import io.myriad.store.state.DatabaseSize;
import io.myriad.store.state.StoreMachine;

/** Implements {@code etcdserverpb.Maintenance}. */
public final class MaintenanceService {

    private static final Pattern VERSION = Pattern.compile("v?\\d+(\\.\\d+){0,2}([-+].*)?");

    private final StoreMember member;
    private final Supplier<@Nullable Executor> currentLoop;

    public MaintenanceService(StoreMember member, Supplier<@Nullable Executor> currentLoop) {
        this.member = member;
        this.currentLoop = currentLoop;
    }

    public ServerServiceDefinition definition() {
        return Methods.service(MaintenanceGrpc.getServiceDescriptor(),
                Map.of("Status", ofUsers(this::status), "Alarm", Methods.unary(this::alarm),
                        "Snapshot", Methods.serverStreaming(new SnapshotService(member)::call),
                        "Defragment", ofRoot(this::defragment), "MoveLeader", ofRoot(this::moveLeader),
                        "Hash",
                        ofRoot(this::hash), "HashKV", ofRoot(this::hashKv), "Downgrade", ofRoot(this::downgrade)));
    }

    /** Requires an authenticated user while authentication is enabled. */
    private Methods.Handler ofUsers(Methods.Unary handler) {
        return checked(caller -> member.machine().auth().checkUser(caller), handler);
    }

    private Methods.Handler ofRoot(Methods.Unary handler) {
        return checked(caller -> member.machine().auth().checkRoot(caller), handler);
    }

    private static Methods.Handler checked(Function<Caller, @Nullable StoreError> check, Methods.Unary handler) {
        return Methods.unary((request, responder) -> {
            StoreError denied = check.apply(responder.caller());
            if (denied != null) {
                responder.fail(denied);
            } else {
                handler.call(request, responder);
            }
        });
    }

    private void status(byte[] request, Responder responder) {
        ReplicatedLog.Leadership leadership = member.log().leadership();
        DatabaseSize size = member.databaseSize();
        StatusResponse.Builder response = StatusResponse.newBuilder().setHeader(Headers.of(member))
                .setVersion(Versions.SERVER)
                .setStorageVersion(Versions.STORAGE).setDbSize(size.fileBytes())
                .setDbSizeInUse(size.usedBytes())
                .setLeader(leadership.leaderId()).setIsLearner(member.cluster().isLearner())
                .setRaftIndex(member.log().committedIndex()).setRaftTerm(member.term())
                .setRaftAppliedIndex(member.log().appliedIndex())
                .setDbSizeQuota(member.options().space().quotaBytes())
                .setDowngradeInfo(DowngradeInfo.getDefaultInstance());
        if (!leadership.known()) {
            response.addErrors(StoreError.NO_LEADER.text());
        }
        for (Alarms.Alarm alarm : member.machine().alarms().all()) {
            response.addErrors("memberID:" + Long.toUnsignedString(alarm.memberId()) + " alarm:"
                    + AlarmType.forNumber(alarm.type().number()));
        }
        String failure = member.failure();
        if (failure != null) {
            response.addErrors(failure);
        }
        responder.answer(response.build());
    }

    private void alarm(byte[] request, Responder responder) {
        AlarmRequest alarm = Methods.parse(AlarmRequest.parser(), request);
        if (alarm.getAction() != AlarmRequest.AlarmAction.GET) {
            responder.propose(member, Command.ALARM, request, null, currentLoop.get());
            return;
        }
        member.awaitRead(failure -> {
            StoreError denied = member.machine().auth().checkUser(responder.caller());
            StoreError error = failure != null ? failure : denied;
            if (error != null) {
                responder.fail(error);
            } else {
                responder.answer(alarms(alarm));
            }
        });
    }

    private AlarmResponse alarms(AlarmRequest request) {
        AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(Headers.of(member));
        AlarmOperation.matching(member.machine().alarms(), request)
                .forEach(each -> response.addAlarms(AlarmOperation.message(each)));
        // A full disk is reported as a local NOSPACE alarm that clears itself. It is not replicated, because that needs
        // disk space.
        AlarmMember ofDisk = AlarmMember.newBuilder().setMemberID(member.bootstrap().self().id())
                .setAlarm(AlarmType.NOSPACE).build();
        if (member.failure() != null && request.getAlarm() != AlarmType.CORRUPT
                && !response.getAlarmsList().contains(ofDisk)) {
            response.addAlarms(ofDisk);
        }
        return response.build();
    }

    private void defragment(byte[] request, Responder responder) {
        var _ = member.defragmentation().request().whenComplete((_, failure) -> {
            if (failure != null) {
                responder.fail(Statuses.unknown("defragmentation is incomplete: " + failure.getMessage()));
            } else {
                // As in etcd, the response has no header.
                responder.answer(DefragmentResponse.getDefaultInstance());
            }
        });
    }

    private void hash(byte[] request, Responder responder) {
        hash(0, responder, found -> HashResponse.newBuilder().setHeader(Headers.of(member)).setHash(found.hash())
                .build());
    }

    private void hashKv(byte[] request, Responder responder) {
        long revision = Methods.parse(HashKVRequest.parser(), request).getRevision();
        hash(revision, responder, found -> HashKVResponse.newBuilder().setHeader(Headers.of(member))
                .setHash(found.hash()).setHashRevision(found.revision())
                .setCompactRevision(found.compactedRevision() == 0 ? -1 : found.compactedRevision()).build());
    }

    private void hash(long revision, Responder responder, Function<RevisionHash, MessageLite> response) {
        try {
            member.readers().execute(() -> {
                RevisionHash found = RevisionHash.of(member::view, revision);
                StoreError error = StoreMachine.errorOf(found.status());
                if (error != null) {
                    responder.fail(error);
                } else {
                    responder.answer(response.apply(found));
                }
            });
        } catch (RejectedExecutionException e) {
            responder.fail(StoreError.TOO_MANY_REQUESTS);
        }
    }

    private void moveLeader(byte[] request, Responder responder) {
        long target = Methods.parse(MoveLeaderRequest.parser(), request).getTargetID();
        member.transferLeadership(target, error -> {
            if (error != null) {
                responder.fail(error);
            } else {
                responder.answer(MoveLeaderResponse.newBuilder().setHeader(Headers.of(member)).build());
            }
        });
    }

    /**
     * Handles a Downgrade request. There is no older version to downgrade to, so every target is rejected with etcd's
     * error for an invalid target. Cancelling succeeds, as it does in etcd when no downgrade is in progress.
     */
    private void downgrade(byte[] request, Responder responder) {
        DowngradeRequest downgrade = Methods.parse(DowngradeRequest.parser(), request);
        switch (downgrade.getAction()) {
            case CANCEL -> responder.answer(DowngradeResponse.newBuilder().setHeader(Headers.of(member))
                    .setVersion(Versions.CLUSTER).build());
            case VALIDATE, ENABLE -> responder.fail(VERSION.matcher(downgrade.getVersion()).matches()
                    ? StoreError.INVALID_DOWNGRADE_TARGET
                    : StoreError.WRONG_DOWNGRADE_FORMAT);
            default -> responder.fail(Statuses.unimplemented("unknown action"));
        }
    }
}
