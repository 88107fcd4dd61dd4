package io.myriad.apiserver.storage;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.StatusRequest;
import io.myriad.store.api.StatusResponse;

/**
 * Knows which member leads the store. Writes that go there need not be forwarded, and share log entries. Every response has
 * the Raft term, so the store is asked only when that has changed. Thread-safe.
 */
final class StoreLeader {
    static final long UNKNOWN = 0;

    private static final long TIMEOUT_SECONDS = 3;

    private final MaintenanceGrpc.MaintenanceStub store;
    private final AtomicLong term = new AtomicLong();
    private volatile long id = UNKNOWN;

    StoreLeader(MaintenanceGrpc.MaintenanceStub store) {
        this.store = store;
    }

    /** The ID of the member, or {@link #UNKNOWN}. */
    long id() {
        return id;
    }

    /** Notes the term of a response. Does not block. */
    void sawTerm(long seen) {
        long known = term.get();
        if (seen != known && term.compareAndSet(known, seen)) {
            id = UNKNOWN;
            store.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS).status(StatusRequest.getDefaultInstance(),
                    new Answer(seen));
        }
    }

    private final class Answer implements StreamObserver<StatusResponse> {
        private final long askedInTerm;

        Answer(long askedInTerm) {
            this.askedInTerm = askedInTerm;
        }

        @Override
        public void onNext(StatusResponse status) {
            if (status.getLeader() == UNKNOWN) {
                askAgain();
            } else if (term.get() == askedInTerm) {
                id = status.getLeader();
            }
        }

        /** A store that refuses to say it, as etcd does to all but its administrators, is not asked with every write. */
        @Override
        public void onError(Throwable failure) {
            Status.Code code = Status.fromThrowable(failure).getCode();
            if (code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED) {
                askAgain();
            }
        }

        @Override
        public void onCompleted() {}

        /** With the next response. */
        private void askAgain() {
            term.compareAndSet(askedInTerm, 0);
        }
    }
}
