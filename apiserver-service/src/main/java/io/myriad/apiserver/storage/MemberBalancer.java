package io.myriad.apiserver.storage;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.util.ForwardingLoadBalancer;
import io.grpc.util.ForwardingLoadBalancerHelper;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;

/**
 * Sends writes to the store's leader and other calls to the members in turn, skipping members that have stopped
 * responding. Their connections can look healthy for long: after a power failure nothing closes them, and gRPC notices
 * after {@value EtcdConnection#KEEP_ALIVE_SECONDS} s at the earliest. If no member responds, as during an election, all
 * of them are used.
 *
 * <p>A member that keeps a call waiting is probed with a linearizable read. One that is merely busy answers it, whereas
 * one that is down or cut off from the quorum does not.
 */
final class MemberBalancer extends ForwardingLoadBalancer {
    static final String POLICY = "store_members";
    /** A member with outstanding calls that has not responded for this long receives no new calls. */
    static final long SILENCE_NANOS = 1_000_000_000L;
    /**
     * After this long without a response its outstanding calls are cancelled, if other members have responded since.
     */
    static final long LOSS_NANOS = 3_000_000_000L;
    /** The silence after which a member is probed, and the minimum interval between its probes. */
    private static final long PROBE_NANOS = 500_000_000L;
    private static final RangeRequest PROBE = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(RevisionQuery.COMPACTION_KEY)).build();
    /** The maximum number of round-robin picks per call. With concurrent callers, a member may be picked twice. */
    private static final int PICKS = 8;
    private static final Attributes.Key<Member> MEMBER = Attributes.Key.create("store-member");

    private final LoadBalancer turns;

    private MemberBalancer(Helper helper, LongSupplier nanoTime) {
        LoadBalancerProvider provider = LoadBalancerRegistry.getDefaultRegistry().getProvider("round_robin");
        if (provider == null) {
            throw new IllegalStateException("gRPC has no round_robin load balancer");
        }
        turns = provider.newLoadBalancer(new Watched(helper, nanoTime));
    }

    @Override
    protected LoadBalancer delegate() {
        return turns;
    }

    /** Registers the balancer with gRPC under a policy name. */
    static final class Provider extends LoadBalancerProvider {
        private final String name;
        private final LongSupplier nanoTime;

        Provider(String name, LongSupplier nanoTime) {
            this.name = name;
            this.nanoTime = nanoTime;
        }

        @Override
        public boolean isAvailable() { return true; }

        @Override
        public int getPriority() { return 5; }

        @Override
        public String getPolicyName() { return name; }

        @Override
        public LoadBalancer newLoadBalancer(Helper helper) {
            return new MemberBalancer(helper, nanoTime);
        }
    }

    private static final class Watched extends ForwardingLoadBalancerHelper {
        private final Helper helper;
        private final LongSupplier nanoTime;
        /** All members that are still referenced by a subchannel or a call. */
        private final Set<Member> members = Collections.synchronizedSet(
                Collections.newSetFromMap(new WeakHashMap<>()));

        Watched(Helper helper, LongSupplier nanoTime) {
            this.helper = helper;
            this.nanoTime = nanoTime;
        }

        @Override
        protected Helper delegate() {
            return helper;
        }

        @Override
        public Subchannel createSubchannel(CreateSubchannelArgs args) {
            Member member = new Member(nanoTime, this::members);
            members.add(member);
            Attributes attributes = args.getAttributes().toBuilder().set(MEMBER, member).build();
            Subchannel subchannel = helper.createSubchannel(args.toBuilder().setAttributes(attributes).build());
            // Runs after the caller has started the subchannel, before which it cannot be probed.
            helper.getSynchronizationContext().execute(() -> member.subchannel = subchannel);
            return subchannel;
        }

        @Override
        public void updateBalancingState(ConnectivityState state, SubchannelPicker picker) {
            helper.updateBalancingState(state, new SubchannelPicker() {
                @Override
                public PickResult pickSubchannel(PickSubchannelArgs args) {
                    return counted(pick(picker, args), args);
                }
            });
        }

        private static PickResult pick(SubchannelPicker turns, PickSubchannelArgs args) {
            SentCall call = args.getCallOptions().getOption(SentCall.OPTION);
            PickResult pick = turns.pickSubchannel(args);
            PickResult best = pick;
            for (int i = 0; i < PICKS; i++) {
                Member member = member(pick);
                if (member == null) {
                    return pick;
                }
                long silentNanos = member.silentNanos();
                if (silentNanos > PROBE_NANOS) {
                    member.probe();
                }
                if (silentNanos <= SILENCE_NANOS) {
                    if (call == null || member.mayBe(call.leaderId()) && !call.avoids(member)) {
                        return pick;
                    }
                    best = pick;
                }
                pick = turns.pickSubchannel(args);
            }
            return best;
        }

        private List<Member> members() {
            synchronized (members) {
                return List.copyOf(members);
            }
        }

        private static @Nullable Member member(PickResult pick) {
            return pick.getSubchannel() == null ? null : pick.getSubchannel().getAttributes().get(MEMBER);
        }

        /**
         * Only unary calls show a member's health: a healthy stream can be idle, and a member that is cut off from the
         * quorum can answer a watch.
         */
        private static PickResult counted(PickResult pick, PickSubchannelArgs args) {
            Member member = member(pick);
            if (member == null) {
                return pick;
            }
            if (args.getMethodDescriptor().getType() == MethodType.UNARY) {
                return pick.copyWithStreamTracerFactory(member);
            }
            SentCall stream = args.getCallOptions().getOption(SentCall.OPTION);
            if (stream != null) {
                stream.sentTo(member, member.nanoTime.getAsLong());
            }
            return pick;
        }
    }

    /**
     * The health of a member. It does not count calls, because gRPC never reports the end of one that is cancelled while
     * its connection becomes ready.
     */
    private static final class Member extends ClientStreamTracer.Factory implements SentCall.Recipient {
        private final LongSupplier nanoTime;
        private final Supplier<List<Member>> all;
        private volatile @Nullable Subchannel subchannel;
        private volatile long id = StoreLeader.UNKNOWN;
        private volatile long answeredNanos;
        /** Whether a call has been sent since the last response, and when the first one was. */
        private boolean unheard;
        private long unheardSinceNanos;
        private long probedNanos;

        Member(LongSupplier nanoTime, Supplier<List<Member>> all) {
            this.nanoTime = nanoTime;
            this.all = all;
            this.probedNanos = nanoTime.getAsLong();
            this.answeredNanos = probedNanos - LOSS_NANOS;
        }

        @Override
        public void identified(long memberId) {
            id = memberId;
        }

        /** Whether this may be the given member: the IDs are equal, or one of them is not known yet. */
        boolean mayBe(long memberId) {
            return id == memberId || id == StoreLeader.UNKNOWN || memberId == StoreLeader.UNKNOWN;
        }

        @Override
        public boolean isLost(long sentNanos) {
            long now = nanoTime.getAsLong();
            long waitedNanos = Math.min(now - sentNanos, now - answeredNanos);
            if (waitedNanos <= PROBE_NANOS) {
                return false;
            }
            List<Member> members = all.get();
            // Only a recent response counts: after a pause of this process or of the whole store, all are overdue.
            boolean lost = waitedNanos > LOSS_NANOS
                    && members.stream().anyMatch(other -> now - other.answeredNanos <= SILENCE_NANOS);
            members.forEach(Member::probe);
            return lost;
        }

        synchronized long silentNanos() {
            return unheard ? nanoTime.getAsLong() - unheardSinceNanos : 0;
        }

        /** Sends a read unless one was sent recently. Its tracer records the response. */
        void probe() {
            Subchannel connection = subchannel;
            if (connection != null && claimProbe()) {
                CallOptions options = CallOptions.DEFAULT.withStreamTracerFactory(this)
                        .withDeadlineAfter(LOSS_NANOS, TimeUnit.NANOSECONDS);
                var _ = ClientCalls.futureUnaryCall(connection.asChannel().newCall(KVGrpc.getRangeMethod(), options),
                        PROBE);
            }
        }

        private synchronized boolean claimProbe() {
            long now = nanoTime.getAsLong();
            if (now - probedNanos < PROBE_NANOS) {
                return false;
            }
            probedNanos = now;
            return true;
        }

        private synchronized void called(long now) {
            if (!unheard) {
                unheard = true;
                unheardSinceNanos = now;
            }
        }

        private synchronized void responded() {
            unheard = false;
            answeredNanos = nanoTime.getAsLong();
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            long now = nanoTime.getAsLong();
            called(now);
            SentCall call = info.getCallOptions().getOption(SentCall.OPTION);
            if (call != null) {
                call.sentTo(this, now);
            }
            return new ClientStreamTracer() {
                @Override
                public void inboundHeaders() {
                    responded();
                }

                @Override
                public void streamClosed(Status status) {
                    switch (status.getCode()) {
                        case OK, DEADLINE_EXCEEDED, CANCELLED, UNAVAILABLE, UNKNOWN -> {}
                        // A rejection has no headers, but shows that the member works.
                        default -> responded();
                    }
                }
            };
        }
    }
}
