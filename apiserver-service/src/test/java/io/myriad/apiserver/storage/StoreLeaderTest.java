package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.StatusRequest;
import io.myriad.store.api.StatusResponse;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;

import static org.assertj.core.api.Assertions.assertThat;

/** Which of three members gets the writes. Each answers with its ID as the revision. */
@Timeout(120)
class StoreLeaderTest {
    private static final Set<Long> ALL = Set.of(1L, 2L, 3L);

    private final List<Server> servers = new ArrayList<>();
    private final AtomicInteger questions = new AtomicInteger();
    private volatile long term = 7;
    private volatile long leader = 2;
    private volatile Status answer = Status.OK;
    private EtcdStore store;

    private Server member(long id) throws IOException {
        KVGrpc.KVImplBase keys = new KVGrpc.KVImplBase() {
            @Override
            public void txn(TxnRequest request, StreamObserver<TxnResponse> response) {
                response.onNext(TxnResponse.newBuilder().setSucceeded(true)
                        .setHeader(ResponseHeader.newBuilder().setMemberId(id).setRaftTerm(term).setRevision(id))
                        .build());
                response.onCompleted();
            }
        };
        MaintenanceGrpc.MaintenanceImplBase maintenance = new MaintenanceGrpc.MaintenanceImplBase() {
            @Override
            public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
                Status given = answer;
                questions.incrementAndGet();
                if (given.isOk()) {
                    response.onNext(StatusResponse.newBuilder().setLeader(leader).build());
                    response.onCompleted();
                } else {
                    response.onError(given.asException());
                }
            }
        };
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(keys).addService(maintenance).build().start();
    }

    @BeforeEach
    void start() throws IOException {
        for (long id = 1; id <= ALL.size(); id++) {
            servers.add(member(id));
        }
        store = new EtcdStore(EtcdConnection.plain(
                servers.stream().map(server -> URI.create("http://127.0.0.1:" + server.getPort()))
                        .toArray(URI[]::new)));
    }

    @AfterEach
    void stop() throws InterruptedException {
        store.close();
        for (Server server : servers) {
            server.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        }
    }

    /** Writes until twenty writes in a row went to these members. The class's timeout is the deadline. */
    private void awaitWritesTo(Set<Long> members) {
        Set<Long> written = new HashSet<>();
        while (!written.equals(members)) {
            written.clear();
            for (int i = 0; i < 20; i++) {
                written.add(store.replace("/a", 1, new byte[1], 0));
            }
        }
    }

    private void writeUntilAsked() {
        while (questions.get() == 0) {
            store.replace("/a", 1, new byte[1], 0);
        }
    }

    @Test
    void writesFollowTheLeaderWhoIsAskedForOnceInATerm() {
        awaitWritesTo(Set.of(2L));
        leader = 3;
        term++;
        awaitWritesTo(Set.of(3L));
        assertThat(questions).hasValue(2);
    }

    @Test
    void othersTakeTheWritesOfALeaderThatIsGone() {
        awaitWritesTo(Set.of(2L));
        servers.get(1).shutdownNow();
        leader = 1;
        term++;
        awaitWritesTo(Set.of(1L));
    }

    @Test
    void aQuestionThatFailedIsAskedAgain() {
        answer = Status.UNAVAILABLE;
        writeUntilAsked();
        answer = Status.OK;
        awaitWritesTo(Set.of(2L));
    }

    @Test
    void membersThatRefuseToNameTheLeaderTakeTurns() {
        answer = Status.PERMISSION_DENIED;
        writeUntilAsked();
        awaitWritesTo(ALL);
        assertThat(questions).hasValue(1);
    }
}
