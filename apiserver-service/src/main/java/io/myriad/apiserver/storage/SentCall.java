package io.myriad.apiserver.storage;

import io.grpc.CallOptions;
import org.jspecify.annotations.Nullable;

/** What a write and {@link MemberBalancer} tell each other. Given along as {@link #OPTION}. */
final class SentCall {
    static final CallOptions.Key<SentCall> OPTION = CallOptions.Key.create("store-sent-call");

    /** The member that a call went to. */
    interface Recipient {
        /** Whether nothing has come from it for long, while others answer. */
        boolean isLost();

        /** It has said which member it is. */
        void identified(long memberId);
    }

    private final long deadlineNanos;
    private final long leaderId;
    private volatile @Nullable Recipient recipient;

    /**
     * @param deadlineNanos when its time is over, by {@link System#nanoTime()}
     * @param leaderId the member that it should go to, or {@link StoreLeader#UNKNOWN}
     */
    SentCall(long deadlineNanos, long leaderId) {
        this.deadlineNanos = deadlineNanos;
        this.leaderId = leaderId;
    }

    long leaderId() {
        return leaderId;
    }

    /** Tells whom the call went to. */
    void sentTo(Recipient member) {
        recipient = member;
    }

    /** Tells which member has answered. */
    void answeredBy(long memberId) {
        Recipient member = recipient;
        if (member != null) {
            member.identified(memberId);
        }
    }

    /** Whether nothing has come from the member for long, while others answer. */
    boolean isLost() {
        Recipient member = recipient;
        return member != null && member.isLost();
    }

    /** Whether its time is over. */
    boolean isExpired() { return System.nanoTime() - deadlineNanos >= 0; }
}
