package io.myriad.apiserver.storage;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;

import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.StatusRequest;
import io.myriad.store.api.StatusResponse;

/**
 * Tracks the store's Raft leader. Writes sent to the leader need no forwarding and are batched into log entries. Every
 * response carries the Raft term, so the leader is queried only when the term changes. Thread-safe.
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

    /** Returns the leader's member ID, or {@link #UNKNOWN}. */
    long id() {
        return id;
    }

    /** Records the Raft term of a response, and queries the leader asynchronously if it changed. */
    void observeTerm(long seen) {
        long known = term.get();
        if (seen != known && term.compareAndSet(known, seen)) {
            id = UNKNOWN;
            store.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS).status(StatusRequest.getDefaultInstance(),
                    new StatusObserver(seen));
        }
    }

    private final class StatusObserver implements StreamObserver<StatusResponse> {
        private final long askedInTerm;

        StatusObserver(long askedInTerm) {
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

        /**
         * Retries only transient errors, so that a permission error from etcd does not cause a query on every write.
         */
        @Override
        public void onError(Throwable failure) {
            Status.Code code = Status.fromThrowable(failure).getCode();
            if (code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED) {
                askAgain();
            }
        }

        @Override
        public void onCompleted() {}

        /** Makes the next response trigger another leader query. */
        private void askAgain() {
            term.compareAndSet(askedInTerm, 0);
        }
    }
}
