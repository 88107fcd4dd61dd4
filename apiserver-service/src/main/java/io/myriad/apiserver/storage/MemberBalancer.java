package io.myriad.apiserver.storage;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.util.ForwardingLoadBalancer;
import io.grpc.util.ForwardingLoadBalancerHelper;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes to the store's leader and other calls to the members in turn, skipping members that have stopped
 * responding. Their connections can look healthy for long: after a power failure nothing closes them, and gRPC notices
 * after {@value EtcdConnection#KEEP_ALIVE_SECONDS} s at the earliest. If no member responds, as during an election, all
 * of them are used.
 */
final class MemberBalancer extends ForwardingLoadBalancer {
    static final String POLICY = "store_members";
    /** A member with outstanding calls that has not responded for this long receives no new calls. */
    static final long SILENCE_NANOS = 1_000_000_000L;
    /**
     * After this long without a response its outstanding calls are cancelled, if other members have responded since.
     */
    static final long LOSS_NANOS = 3_000_000_000L;
    /** After this long an unresponsive member receives one call as a probe. */
    static final long PROBE_NANOS = 10_000_000_000L;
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
            Member member = new Member(nanoTime, this::hasAnsweredSince);
            members.add(member);
            Attributes attributes = args.getAttributes().toBuilder().set(MEMBER, member).build();
            return helper.createSubchannel(args.toBuilder().setAttributes(attributes).build());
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
            SentCall write = args.getCallOptions().getOption(SentCall.OPTION);
            long leaderId = write == null ? StoreLeader.UNKNOWN : write.leaderId();
            PickResult pick = turns.pickSubchannel(args);
            PickResult best = pick;
            for (int i = 0; i < PICKS; i++) {
                Member member = member(pick);
                if (member == null) {
                    return pick;
                }
                if (!member.isSilent()) {
                    if (member.mayBe(leaderId)) {
                        return pick;
                    }
                    best = pick;
                }
                pick = turns.pickSubchannel(args);
            }
            return best;
        }

        private boolean hasAnsweredSince(long nanos) {
            synchronized (members) {
                return members.stream().anyMatch(member -> member.hasAnsweredSince(nanos));
            }
        }

        private static @Nullable Member member(PickResult pick) {
            return pick.getSubchannel() == null ? null : pick.getSubchannel().getAttributes().get(MEMBER);
        }

        /** Tracks unary calls only, because a healthy stream can be idle. */
        private static PickResult counted(PickResult pick, PickSubchannelArgs args) {
            Member member = member(pick);
            return member == null || args.getMethodDescriptor().getType() != MethodType.UNARY
                    ? pick
                    : pick.copyWithStreamTracerFactory(member);
        }
    }

    /** The health of a member: how long calls have been waiting for a response, and when it last received a call. */
    private static final class Member extends ClientStreamTracer.Factory implements SentCall.Recipient {
        private final LongSupplier nanoTime;
        private final LongPredicate anyAnsweredSince;
        private volatile long id = StoreLeader.UNKNOWN;
        private int waiting;
        private boolean unheard;
        private long unheardSinceNanos;
        private long calledNanos;
        private boolean hasAnswered;
        private long answeredNanos;

        Member(LongSupplier nanoTime, LongPredicate anyAnsweredSince) {
            this.nanoTime = nanoTime;
            this.anyAnsweredSince = anyAnsweredSince;
        }

        synchronized boolean hasAnsweredSince(long nanos) {
            return hasAnswered && answeredNanos - nanos > 0;
        }

        @Override
        public void identified(long memberId) {
            id = memberId;
        }

        /** Whether this may be the given member: the IDs are equal, or one of them is not known yet. */
        boolean mayBe(long memberId) {
            return id == memberId || id == StoreLeader.UNKNOWN || memberId == StoreLeader.UNKNOWN;
        }

        /** Does not hold this member's lock while it checks the other members. */
        @Override
        public boolean isLost() {
            long since;
            synchronized (this) {
                since = unheardSinceNanos;
                if (!unheard || nanoTime.getAsLong() - since <= LOSS_NANOS) {
                    return false;
                }
            }
            return anyAnsweredSince.test(since);
        }

        synchronized boolean isSilent() {
            long now = nanoTime.getAsLong();
            return unheard && now - unheardSinceNanos > SILENCE_NANOS && now - calledNanos < PROBE_NANOS;
        }

        private synchronized void called() {
            calledNanos = nanoTime.getAsLong();
            waiting++;
            if (!unheard) {
                unheard = true;
                unheardSinceNanos = calledNanos;
            }
        }

        private synchronized void responded() {
            waiting--;
            unheard = waiting > 0;
            unheardSinceNanos = nanoTime.getAsLong();
            hasAnswered = true;
            answeredNanos = unheardSinceNanos;
        }

        private synchronized void givenUp() {
            waiting--;
        }

        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
            called();
            SentCall call = info.getCallOptions().getOption(SentCall.OPTION);
            if (call != null) {
                call.sentTo(this);
            }
            return new ClientStreamTracer() {
                private boolean answered;

                @Override
                public void inboundHeaders() {
                    answer();
                }

                @Override
                public void inboundTrailers(Metadata trailers) {
                    answer();
                }

                private void answer() {
                    if (!answered) {
                        answered = true;
                        responded();
                    }
                }

                @Override
                public void streamClosed(Status status) {
                    if (answered) {
                        return;
                    }
                    switch (status.getCode()) {
                        case DEADLINE_EXCEEDED, CANCELLED -> givenUp();
                        // The connection is closed: reset the health state for the next one.
                        default -> responded();
                    }
                }
            };
        }
    }
}
