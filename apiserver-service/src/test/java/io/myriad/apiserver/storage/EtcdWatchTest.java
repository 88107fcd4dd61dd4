package io.myriad.apiserver.storage;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;

import static org.assertj.core.api.Assertions.assertThat;

/** A store that answers later than a busy machine lets it. */
@Timeout(120)
class EtcdWatchTest {
    private final String name = EtcdWatchTest.class.getName();
    private final BlockingQueue<StreamObserver<WatchResponse>> streams = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> progress = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong nanos = new AtomicLong();
    private Server server;
    private ManagedChannel channel;
    private EtcdWatch watch;

    @BeforeEach
    void open() throws IOException {
        server = InProcessServerBuilder.forName(name).directExecutor().addService(new WatchGrpc.WatchImplBase() {
            @Override
            public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
                streams.add(responses);
                return new StreamObserver<>() {
                    @Override
                    public void onNext(WatchRequest request) {}

                    @Override
                    public void onError(Throwable cancelled) {}

                    @Override
                    public void onCompleted() {}
                };
            }
        }).build().start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        watch = new EtcdWatch(WatchGrpc.newStub(channel), new RevisionQuery(KVGrpc.newStub(channel), 1_000), "/a",
                "/b", 8, Runnable::run, new Progress(), timer, nanos::get);
        watch.open();
    }

    @AfterEach
    void close() {
        watch.close();
        timer.shutdownNow();
        channel.shutdownNow();
        server.shutdownNow();
    }

    /** Readers ask for progress all the time. */
    private void passWithReaders(long millis) {
        for (int second = 0; second < 10; second++) {
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis / 10));
            watch.requestProgress();
        }
    }

    @Test
    void aSlowStoreIsGivenMoreTimeWithEachStream() throws Exception {
        watch.requestProgress();
        streams.take();
        passWithReaders(EtcdWatch.STALL_BACKOFF.initialMillis() + 1_000);
        StreamObserver<WatchResponse> second = streams.take(); // the first one counts as dead
        watch.requestProgress();
        passWithReaders(EtcdWatch.STALL_BACKOFF.initialMillis() + 1_000);
        second.onNext(WatchResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(9)).build());
        assertThat(progress).containsExactly(9L);
        assertThat(streams).isEmpty();
    }

    private final class Progress implements KeyValueStore.Listener {
        @Override
        public void changes(List<KeyValueStore.Change> changes, long completeRevision) {}

        @Override
        public void progress(long revision) {
            progress.add(revision);
        }

        @Override
        public void resumed() {}

        @Override
        public void compacted() {}
    }
}
