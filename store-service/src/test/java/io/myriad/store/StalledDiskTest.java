package io.myriad.store;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.LeaseGrantRequest;
import io.myriad.store.api.LeaseGrpc;
import io.myriad.store.api.LeaseTimeToLiveRequest;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A disk that takes nothing for five seconds. */
@Tag("faults")
final class StalledDiskTest {

    private static final String STALL = "1*sleep(5000)";
    private static final int WRITERS = 4;

    @TempDir
    static Path directory = Path.of("");

    @BeforeAll
    static void warmUp() throws InterruptedException {
        StoreProcess.warmUp(directory);
    }

    /** The others' disks are enough for a write. */
    @Test
    void thatOfTheLeader() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory.resolve("three"));
                AcknowledgedWrites writes = new AcknowledgedWrites(WRITERS, cluster::nextChannel)) {
            writes.awaitMore(50);
            Channel any = cluster.nextChannel();
            long lease = LeaseGrpc.newBlockingStub(any).leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
                    .getID();
            KVGrpc.newBlockingStub(any).put(Requests.put("leased", "value").toBuilder().setLease(lease).build());
            FailpointClient leader = cluster.failpoints.get(cluster.leader());
            leader.set("raftBeforeSave", STALL);
            leader.awaitReached("raftBeforeSave");
            writes.awaitMore(500);
            leader.set("walBeforeSync", STALL);
            leader.awaitReached("walBeforeSync");
            writes.awaitMore(500);
            for (Channel each : cluster.channels) {
                writes.verify(each);
                assertThat(LeaseGrpc.newBlockingStub(each)
                        .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).build()).getTTL())
                        .isPositive();
                assertThat(KVGrpc.newBlockingStub(each).range(Requests.get("leased")).getCount()).isEqualTo(1);
            }
        }
    }

    /** Nothing is acknowledged that is not on it: not before it is forced, which comes after it is written. */
    @Test
    void theOnlyOne() throws Exception {
        int port = FreePorts.one();
        List<String> flags = List.of("--data-dir", directory.resolve("one").toString(), "--listen-client-urls",
                "http://127.0.0.1:" + port);
        ManagedChannel channel = ProcessCluster.channel(port);
        KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
        try (FailpointClient failpoints = new FailpointClient(FreePorts.one());
                StoreProcess store = StoreProcess.start(directory.resolve("one.log"), flags,
                        failpoints.runner())) {
            store.awaitReady();
            kv.put(Requests.put("key", "before"));
            failpoints.set("walBeforeSync", STALL);
            // The failpoint begins with this write, so its clock is the client's.
            assertThatThrownBy(() -> kv.withDeadlineAfter(1, TimeUnit.SECONDS).put(Requests.put("key", "stalled")))
                    .isInstanceOf(StatusRuntimeException.class)
                    .satisfies(e -> assertThat(Status.fromThrowable(e).getCode())
                            .isEqualTo(Status.Code.DEADLINE_EXCEEDED));
            assertThat(kv.range(Requests.get("key")).getKvs(0).getValue()).isEqualTo(Requests.bytes("before"));
            kv.withDeadlineAfter(60, TimeUnit.SECONDS).put(Requests.put("other", "after"));
            assertThat(kv.range(Requests.get("key")).getKvs(0).getValue()).isEqualTo(Requests.bytes("stalled"));
        } finally {
            channel.shutdownNow();
        }
    }
}
