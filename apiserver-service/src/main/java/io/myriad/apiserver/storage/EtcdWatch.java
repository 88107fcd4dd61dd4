package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.wait.Backoff;
import io.myriad.apiserver.isolation.Isolated;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.monitor.WatchMonitor;
import io.myriad.store.api.WatchCreateRequest;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchProgressRequest;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;
import io.myriad.store.api.mvcc.Event;

/**
 * A watch on the store that survives its streams: when a stream breaks, the next one resumes at the following
 * revision, on another member if there is one.
 *
 * <p>States of a stream: opened (the create request was sent), live, closed. Only messages of the current stream are
 * processed. They arrive on the listener's executor; streams are opened and progress is requested on any thread,
 * under the lock.
 */
final class EtcdWatch implements KeyValueStore.Watch {
    private static final Logger log = LoggerFactory.getLogger(EtcdWatch.class);
    private static final Metadata.Key<String> REQUIRE_LEADER = Metadata.Key.of("hasleader",
            Metadata.ASCII_STRING_MARSHALLER);
    private static final Backoff REOPEN_BACKOFF = new Backoff(20, 1_000);
    /**
     * A stream that does not answer a progress request within this time is considered dead and is reopened. The timeout
     * doubles for each consecutive dead stream, so that a slow machine can still establish one.
     */
    static final Backoff STALL_BACKOFF = new Backoff(5_000, 80_000);
    /**
     * The number of messages that may wait for the listener's executor. With gRPC's default of one, each other task of
     * the executor, such as a slice of an index, would be followed by only one message, and the watch would fall behind.
     */
    private static final int READ_AHEAD_MESSAGES = 16;
    private static final long NEVER = Long.MIN_VALUE;

    private final WatchGrpc.WatchStub stub;
    private final RevisionQuery revisions;
    private final String start;
    private final String end;
    private final KeyValueStore.Listener listener;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;

    /** The first revision not delivered yet. Written by the listener's executor. */
    private volatile long nextRevision;
    /** The revision up to which the listener has finished. It lags {@link #nextRevision} while the listener runs. */
    private volatile long handledRevision;
    private @Nullable Stream current;
    /** The call of the latest stream, which may have ended. */
    private @Nullable SentCall call;
    private volatile @Nullable WatchMonitor monitor;
    private @Nullable Future<?> ticks;
    /** Whether any stream of this watch has been established yet. */
    private boolean begun;
    private boolean closed;
    private long reopenMillis = REOPEN_BACKOFF.initialMillis();
    private long stallMillis = STALL_BACKOFF.initialMillis();

    EtcdWatch(WatchGrpc.WatchStub stub, RevisionQuery revisions, String start, String end, long fromRevision,
            Executor executor, KeyValueStore.Listener listener, ScheduledExecutorService timer, LongSupplier nanoTime) {
        Metadata headers = new Metadata();
        headers.put(REQUIRE_LEADER, "true");
        this.stub = stub.withExecutor(executor)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
        this.revisions = revisions;
        this.start = start;
        this.end = end;
        this.nextRevision = fromRevision;
        this.handledRevision = fromRevision - 1;
        this.listener = listener;
        this.timer = timer;
        this.nanoTime = nanoTime;
    }

    /** Opens a new stream, replacing the current one. */
    synchronized void open() {
        if (closed) {
            return;
        }
        Stream stream = new Stream();
        current = stream;
        call = SentCall.replacing(call);
        stub.withOption(SentCall.OPTION, call).watch(stream);
        stream.send(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(start)).setRangeEnd(ByteString.copyFromUtf8(end))
                .setStartRevision(nextRevision).setProgressNotify(true).setFragment(true)).build());
    }

    private synchronized void reopen(Stream ended, String reason) {
        if (closed || current != ended) {
            return;
        }
        current = null;
        log.info("Watch on the store closed ({}), resuming from revision {} in {} ms", reason, nextRevision,
                reopenMillis);
        try {
            timer.schedule(this::open, reopenMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            closed = true;
        }
        reopenMillis = REOPEN_BACKOFF.nextMillis(reopenMillis);
    }

    @Override
    public synchronized void requestProgress() {
        Stream stream = current;
        if (stream == null) {
            return;
        }
        long now = nanoTime.getAsLong();
        if (stream.askedNanos != NEVER && now - stream.askedNanos > TimeUnit.MILLISECONDS.toNanos(stallMillis)) {
            replace("no response for " + stallMillis + " ms");
            stallMillis = STALL_BACKOFF.nextMillis(stallMillis);
            return;
        }
        if (stream.askedNanos == NEVER) {
            stream.askedNanos = now;
        }
        stream.send(WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()).build());
    }

    private synchronized void replace(String reason) {
        Stream stream = current;
        if (stream != null) {
            reopen(stream, reason);
            stream.cancel(reason);
        }
    }

    @Override
    public synchronized void monitor() {
        WatchMonitor started = new WatchMonitor(new Monitored());
        monitor = started;
        try {
            ticks = timer.scheduleWithFixedDelay(() -> Isolated.run(log, "check the watch on the store", started::tick),
                    WatchMonitor.TICK_MILLIS, WatchMonitor.TICK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            close();
        }
    }

    @Override
    public boolean isStale() {
        WatchMonitor running = monitor;
        return running != null && running.isStale();
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (ticks != null) {
            ticks.cancel(false);
        }
        if (current != null) {
            current.cancel("closed");
            current = null;
        }
    }

    private synchronized boolean isCurrent(Stream stream) {
        if (current != stream) {
            return false;
        }
        stream.askedNanos = NEVER;
        stallMillis = STALL_BACKOFF.initialMillis();
        return true;
    }

    /** Marks the watch as established. Returns whether it was resumed rather than started. */
    private synchronized boolean live() {
        boolean resumed = begun;
        begun = true;
        reopenMillis = REOPEN_BACKOFF.initialMillis();
        return resumed;
    }

    private static Change change(Event event) {
        return new Change(event.getKv().getKey().toStringUtf8(),
                event.getType() == Event.EventType.DELETE ? null : event.getKv().getValue().toByteArray(),
                event.getKv().getModRevision());
    }

    private final class Monitored implements WatchMonitor.Subject {
        @Override
        public long revision() {
            return handledRevision;
        }

        @Override
        public void queryRevision(LongConsumer answer) {
            revisions.sample(WatchMonitor.QUERY_MILLIS, answer);
        }

        @Override
        public void requestProgress() {
            EtcdWatch.this.requestProgress();
        }

        @Override
        public boolean isMemberLost() {
            SentCall sent;
            synchronized (EtcdWatch.this) {
                sent = current == null ? null : call;
            }
            return sent != null && sent.isLost();
        }

        @Override
        public void move(String reason) {
            replace(reason);
        }
    }

    private final class Stream implements ClientResponseObserver<WatchRequest, WatchResponse> {
        private @Nullable ClientCallStreamObserver<WatchRequest> requests;
        /** Events of a revision that continues in the next response fragment. */
        private List<Change> incomplete = new ArrayList<>();
        /** The time of the unanswered progress request, or {@code NEVER}. Guarded by the watch's lock. */
        private long askedNanos = NEVER;

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> observer) {
            requests = observer;
            observer.disableAutoRequestWithInitial(READ_AHEAD_MESSAGES);
        }

        void send(WatchRequest request) {
            if (requests != null) {
                requests.onNext(request);
            }
        }

        void cancel(String reason) {
            if (requests != null) {
                requests.cancel(reason, null);
            }
        }

        @Override
        public void onNext(WatchResponse response) {
            if (!isCurrent(this)) {
                return;
            }
            Objects.requireNonNull(requests).request(1);
            if (response.getCanceled()) {
                canceled(response);
            } else if (response.getCreated()) {
                if (live()) {
                    listener.resumed();
                }
            } else if (response.getEventsCount() > 0) {
                events(response);
            } else if (incomplete.isEmpty() && response.getHeader().getRevision() >= nextRevision) {
                nextRevision = response.getHeader().getRevision() + 1;
                listener.progress(response.getHeader().getRevision());
            }
            handledRevision = nextRevision - 1;
        }

        private void canceled(WatchResponse response) {
            if (response.getCompactRevision() > 0) {
                close();
                listener.compacted();
            } else {
                cancel("canceled by the store");
                reopen(this, "canceled: " + response.getCancelReason());
            }
        }

        private void events(WatchResponse response) {
            List<Change> changes = incomplete;
            for (Event event : response.getEventsList()) {
                if (event.getKv().getModRevision() >= nextRevision) {
                    changes.add(change(event));
                }
            }
            incomplete = new ArrayList<>();
            long complete = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision();
            if (response.getFragment()) {
                int whole = changes.size();
                while (whole > 0 && changes.get(whole - 1).revision() == complete) {
                    whole--;
                }
                incomplete.addAll(changes.subList(whole, changes.size()));
                changes = changes.subList(0, whole);
                complete--;
            }
            if (complete >= nextRevision) {
                nextRevision = complete + 1;
                listener.changes(changes, complete);
            }
        }

        @Override
        public void onError(Throwable failure) {
            reopen(this, String.valueOf(failure.getMessage()));
        }

        @Override
        public void onCompleted() {
            reopen(this, "completed by the store");
        }
    }
}
