package io.myriad.apiserver.storage;

import java.util.List;

import io.grpc.CallOptions;
import org.jspecify.annotations.Nullable;

/** Per-call state shared between a write or watch and {@link MemberBalancer}, as the call option {@link #OPTION}. */
final class SentCall {
    static final CallOptions.Key<SentCall> OPTION = CallOptions.Key.create("store-sent-call");

    /** The member that a call was sent to. */
    interface Recipient {
        /** Whether the member has been unresponsive for too long since a call was sent, while others respond. */
        boolean isLost(long sentNanos);

        /** Records the member ID from a response header. */
        void identified(long memberId);
    }

    private final long deadlineNanos;
    private final long leaderId;
    private final List<SentCall> carried;
    private final @Nullable Recipient avoided;
    private volatile @Nullable Recipient recipient;
    private volatile long sentNanos;

    /**
     * @param deadlineNanos the deadline, in terms of {@link System#nanoTime()}
     * @param leaderId the ID of the preferred member, or {@link StoreLeader#UNKNOWN}
     */
    SentCall(long deadlineNanos, long leaderId) {
        this(deadlineNanos, leaderId, List.of(), null);
    }

    private SentCall(long deadlineNanos, long leaderId, List<SentCall> carried, @Nullable Recipient avoided) {
        this.avoided = avoided;
        this.carried = carried;
        this.deadlineNanos = deadlineNanos;
        this.leaderId = leaderId;
    }

    /** Returns the state of a call that carries several writes, each of which learns where it was sent. */
    static SentCall carrying(List<SentCall> writes) {
        return new SentCall(writes.getLast().deadlineNanos, writes.getLast().leaderId, writes, null);
    }

    /** Returns the state of a stream without a deadline, which avoids the member of the stream that it replaces. */
    static SentCall replacing(@Nullable SentCall stream) {
        return new SentCall(0, StoreLeader.UNKNOWN, List.of(), stream == null ? null : stream.recipient);
    }

    boolean avoids(Recipient member) {
        return member.equals(avoided);
    }

    long leaderId() {
        return leaderId;
    }

    /** Records the member that the call was sent to, and when by the balancer's clock. */
    void sentTo(Recipient member, long nanos) {
        sentNanos = nanos;
        recipient = member;
        carried.forEach(write -> write.sentTo(member, nanos));
    }

    /** Whether a member has been chosen for the call, which happens only once one is connected. */
    boolean hasRecipient() {
        return recipient != null;
    }

    /** Records the ID of the member that responded. */
    void answeredBy(long memberId) {
        Recipient member = recipient;
        if (member != null) {
            member.identified(memberId);
        }
    }

    /** Whether the call's member has been unresponsive for too long while other members respond. */
    boolean isLost() {
        Recipient member = recipient;
        return member != null && member.isLost(sentNanos);
    }

    /** Whether the deadline has passed. */
    boolean isExpired() { return System.nanoTime() - deadlineNanos >= 0; }
}
