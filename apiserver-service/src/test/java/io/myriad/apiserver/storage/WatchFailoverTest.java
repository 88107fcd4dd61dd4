package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;

import static org.assertj.core.api.Assertions.assertThat;

/** The member that gets the first watch stream fails without ending it. The other two are at revision 9. */
@Tag("faults")
@Timeout(120)
class WatchFailoverTest {
    enum Fault {
        /** Answers nothing, as when paused or when packets are dropped. */
        SILENT,
        /** Answers progress requests with its old revision, and no linearizable read. */
        CUT_OFF,
        /** Answers reads, but its watch stays at the old revision. */
        STUCK
    }

    private final List<Server> servers = new ArrayList<>();
    private final AtomicInteger faulty = new AtomicInteger();

    @AfterEach
    void close() {
        servers.forEach(Server::shutdownNow);
    }

    private static ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private URI member(int id, Fault fault) throws IOException {
        KVGrpc.KVImplBase keys = new KVGrpc.KVImplBase() {
            @Override
            public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
                if (faulty.get() != id || fault == Fault.STUCK) {
                    response.onNext(RangeResponse.newBuilder().setHeader(at(9)).build());
                    response.onCompleted();
                }
            }
        };
        WatchGrpc.WatchImplBase watches = new WatchGrpc.WatchImplBase() {
            @Override
            public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
                faulty.compareAndSet(0, id);
                return new StreamObserver<>() {
                    @Override
                    public void onNext(WatchRequest request) {
                        if (faulty.get() != id || fault != Fault.SILENT) {
                            responses.onNext(WatchResponse.newBuilder().setCreated(request.hasCreateRequest())
                                    .setHeader(at(faulty.get() == id ? 8 : 9)).build());
                        }
                    }

                    @Override
                    public void onError(Throwable cancelled) {}

                    @Override
                    public void onCompleted() {}
                };
            }
        };
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(keys).addService(watches).build().start();
        servers.add(server);
        return URI.create("http://127.0.0.1:" + server.getPort());
    }

    @ParameterizedTest
    @EnumSource
    void theWatchMovesAlthoughNoReadWaitsForIt(Fault fault) throws Exception {
        CompletableFuture<Long> reached = new CompletableFuture<>();
        KeyValueStore.Listener listener = new KeyValueStore.Listener() {
            @Override
            public void changes(List<KeyValueStore.Change> changes, long completeRevision) {}

            @Override
            public void progress(long revision) {
                reached.complete(revision);
            }

            @Override
            public void resumed() {}

            @Override
            public void compacted() {}
        };
        try (EtcdStore store = new EtcdStore(
                EtcdConnection.plain(member(1, fault), member(2, fault), member(3, fault)));
                KeyValueStore.Watch watch = store.watch("/a", "/b", 9, Runnable::run, listener)) {
            watch.monitor();
            assertThat(reached.get()).isEqualTo(9);
        }
    }
}
