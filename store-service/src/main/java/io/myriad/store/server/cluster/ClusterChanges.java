package io.myriad.store.server.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.Member;
import io.myriad.store.api.MemberAddRequest;
import io.myriad.store.api.MemberAddResponse;
import io.myriad.store.api.MemberPromoteRequest;
import io.myriad.store.api.MemberRemoveRequest;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.JRaftLog;
import io.myriad.store.server.consensus.PeerRequests;
import io.myriad.store.server.consensus.Proposer;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.state.Membership;
import io.myriad.store.state.MembershipOperation;

/**
 * Membership changes. The leader validates and proposes them, because it is connected to all members; other members
 * forward requests to it. etcd validates on the member that receives the request; the responses are the same.
 */
public final class ClusterChanges {

    private static final byte DONE = 0;
    private static final byte REFUSED = 1;
    private static final long RETRY_MILLIS = 100;

    private final MemberOptions options;
    private final JRaftLog log;
    private final Cluster cluster;
    private final Proposer proposer;
    private final LongSupplier unixMillis;
    private final LongSupplier nanoTime;
    private final LongAdder promotions = new LongAdder();
    private volatile Consumer<StoreError> onRefusedPromotion = reason -> {};

    /** Receives the members after a change, with the added one, or the error. Called on any thread. */
    @FunctionalInterface
    public interface Callback {
        void accept(@Nullable StoreError error, MemberAddResponse response);
    }

    public ClusterChanges(MemberOptions options, JRaftLog log, Cluster cluster, Proposer proposer,
            LongSupplier unixMillis,
            LongSupplier nanoTime) {
        this.options = options;
        this.log = log;
        this.cluster = cluster;
        this.proposer = proposer;
        this.unixMillis = unixMillis;
        this.nanoTime = nanoTime;
    }

    /** Number of learners promoted while this member was the leader. */
    public long promotions() {
        return promotions.sum();
    }

    /** Sets a listener for rejected promotions. */
    public void onRefusedPromotion(Consumer<StoreError> listener) {
        onRefusedPromotion = listener;
    }

    /**
     * Executes a membership change, here or through the leader. The request is the client's message for the command.
     */
    public void request(Command command, byte[] request, Callback callback) {
        request(command, request, nanoTime.getAsLong() + options.raft().timing().requestTimeoutNanos(), callback);
    }

    private void request(Command command, byte[] request, long deadlineNanos, Callback callback) {
        Callback retrying = (error, response) -> {
            if (error != StoreError.NOT_LEADER) {
                callback.accept(error, response);
            } else if (nanoTime.getAsLong() - deadlineNanos < 0) {
                CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(() -> request(command, request, deadlineNanos, callback));
            } else {
                boolean checked = options.reconfiguration().strict()
                        && (command == Command.MEMBER_ADD || command == Command.MEMBER_REMOVE);
                callback.accept(checked ? StoreError.UNHEALTHY : StoreError.TIMEOUT, response);
            }
        };
        boolean leading = log.leadership().local();
        if (leading && cluster.isKnown()) {
            decide(command, request, retrying);
        } else if (leading || !log.leadership().known()) {
            retrying.accept(StoreError.NOT_LEADER, MemberAddResponse.getDefaultInstance());
        } else {
            log.askLeader(PeerRequests.CHANGE, encode(command, request), bytes -> receive(bytes, retrying));
        }
    }

    /** Encodes the body of a {@code PeerRequests.CHANGE} request. */
    public static byte[] encode(Command command, byte[] request) {
        return ByteBuffer.allocate(1 + request.length).put(command.number()).put(request).array();
    }

    /** Decodes the response to a {@code PeerRequests.CHANGE} request; {@code bytes} is null if there was none. */
    public static void receive(byte @Nullable [] bytes, Callback callback) {
        MemberAddResponse none = MemberAddResponse.getDefaultInstance();
        try {
            if (bytes == null || bytes.length == 0) {
                callback.accept(StoreError.TIMEOUT, none);
            } else if (bytes[0] == DONE) {
                callback.accept(null, MemberAddResponse.parseFrom(ByteBuffer.wrap(bytes, 1, bytes.length - 1)));
            } else {
                callback.accept(StoreError.valueOf(new String(bytes, 1, bytes.length - 1, StandardCharsets.UTF_8)),
                        none);
            }
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            callback.accept(StoreError.TIMEOUT, none); // the leader runs an incompatible version
        }
    }

    /** Handles a {@code PeerRequests.CHANGE} request forwarded by another member. */
    public void respond(byte[] body, Consumer<byte[]> callback) {
        byte[] request = Arrays.copyOfRange(body, Math.min(1, body.length), body.length);
        Callback encoded = (error, response) -> {
            byte[] text = error == null ? response.toByteArray() : error.name().getBytes(StandardCharsets.UTF_8);
            callback.accept(ByteBuffer.allocate(1 + text.length).put(error == null ? DONE : REFUSED).put(text).array());
        };
        if (body.length == 0 || !log.leadership().local() || !cluster.isKnown()) {
            encoded.accept(StoreError.NOT_LEADER, MemberAddResponse.getDefaultInstance());
        } else {
            decide(Command.of(body[0]), request, encoded);
        }
    }

    private void decide(Command command, byte[] request, Callback callback) {
        try {
            Membership members = cluster.current();
            switch (command) {
                case MEMBER_ADD -> add(members, MemberAddRequest.parseFrom(request), callback);
                case MEMBER_REMOVE -> propose(options.reconfiguration().strict()
                        ? MembershipRules.mayRemove(members, MemberRemoveRequest.parseFrom(request).getID(),
                                cluster::isConnected)
                        : null, command, request, null, callback);
                case MEMBER_UPDATE -> propose(null, command, request, null, callback);
                case MEMBER_PROMOTE ->
                    promote(members, MemberPromoteRequest.parseFrom(request).getID(), request, callback);
                default -> throw new IllegalArgumentException(command + " is not a membership change");
            }
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            callback.accept(StoreError.TIMEOUT, MemberAddResponse.getDefaultInstance());
        }
    }

    private void add(Membership members, MemberAddRequest request, Callback callback) {
        List<String> urls = MembershipRules.urls(request.getPeerURLsList());
        if (urls == null) {
            callback.accept(StoreError.MEMBER_URLS_INVALID, MemberAddResponse.getDefaultInstance());
            return;
        }
        long id = io.myriad.store.raft.Member.addedId(urls,
                TimeUnit.MILLISECONDS.toSeconds(unixMillis.getAsLong()));
        Member member = Member.newBuilder().setID(id).addAllPeerURLs(urls).setIsLearner(request.getIsLearner())
                .build();
        StoreError refusal = options.reconfiguration().strict()
                ? MembershipRules.mayAdd(members, request.getIsLearner(), cluster::isConnected)
                : null;
        propose(refusal == null && !cluster.canGrow() ? StoreError.NO_PEER_LISTENER : refusal, Command.MEMBER_ADD,
                MembershipOperation.addition(member, options.reconfiguration().maxLearners()), member, callback);
    }

    private void promote(Membership members, long id, byte[] request, Callback callback) {
        Callback counted = (error, response) -> {
            if (error == null) {
                promotions.increment();
            } else if (error != StoreError.NOT_LEADER) {
                onRefusedPromotion.accept(error);
            }
            callback.accept(error, response);
        };
        if (!members.isLearner(id)) {
            propose(null, Command.MEMBER_PROMOTE, request, null, counted);
            return;
        }
        log.ask(id, PeerRequests.APPLIED, new byte[0], bytes -> {
            boolean ready = bytes != null && bytes.length == Long.BYTES
                    && MembershipRules.isReady(ByteBuffer.wrap(bytes).getLong(), log.appliedIndex());
            StoreError refusal = options.reconfiguration().strict() ? MembershipRules.mayPromote(members) : null;
            propose(ready ? refusal : StoreError.LEARNER_NOT_READY, Command.MEMBER_PROMOTE, request, null, counted);
        });
    }

    private void propose(@Nullable StoreError refusal, Command command, byte[] payload, @Nullable Member added,
            Callback callback) {
        if (refusal != null) {
            callback.accept(refusal, MemberAddResponse.getDefaultInstance());
            return;
        }
        proposer.propose(command, payload, reply -> {
            MemberAddResponse.Builder response = MemberAddResponse.newBuilder()
                    .addAllMembers(cluster.current().list());
            if (added != null) {
                response.setMember(added);
            }
            callback.accept(reply instanceof StoreError error ? error : null, response.build());
        });
    }
}
