package io.myriad.apiserver.upgrade;

import java.io.IOException;
import java.time.Duration;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.store.api.upgrade.UpgradeGrpc;
import io.myriad.store.api.upgrade.UpgradeRequest;
import io.myriad.store.api.upgrade.UpgradeStatus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class UpgradeFinalizerTest {
    private static final Duration ALMOST = UpgradeFinalizer.HEALTHY_FOR.minusMinutes(5);

    private final UpgradeStatus.Builder store = UpgradeStatus.newBuilder().setFormat(3).setLatestFormat(4);
    private Status failure = Status.OK;
    private boolean renews = true;
    private boolean ready = true;
    private long revision;
    private long now;
    private Server server;
    private ManagedChannel channel;
    private UpgradeFinalizer finalizer;

    @BeforeEach
    void start() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name).directExecutor().addService(new UpgradeGrpc.UpgradeImplBase() {
            @Override
            public void status(UpgradeRequest request, StreamObserver<UpgradeStatus> response) {
                if (failure.isOk()) {
                    response.onNext(store.build());
                    response.onCompleted();
                } else {
                    response.onError(failure.asException());
                }
            }

            @Override
            public void finalize(UpgradeRequest request, StreamObserver<UpgradeStatus> response) {
                store.setFormat(4);
                status(request, response);
            }
        }).build().start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        finalizer = new UpgradeFinalizer(() -> UpgradeGrpc.newBlockingStub(channel),
                lease -> new KeyValueStore.KeyValue(lease, new byte[0], revision), () -> ready, () -> now);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void pass(Duration time) {
        for (long end = now + time.toNanos(); now < end;) {
            revision += renews ? 1 : 0;
            now += finalizer.run().toNanos();
        }
    }

    private void assertRestartsThePeriod(Runnable interruption) {
        pass(ALMOST);
        interruption.run();
        pass(ALMOST);
        assertThat(store.getFormat()).isEqualTo(3);
        pass(Duration.ofMinutes(10));
        assertThat(store.getFormat()).isEqualTo(4);
    }

    @Test
    void anUnhealthyMemberRestartsThePeriod() {
        assertRestartsThePeriod(() -> {
            store.addObstacles("member b runs another version");
            pass(Duration.ofDays(2));
            store.clearObstacles();
        });
    }

    @Test
    void aLeaderThatStopsRenewingRestartsThePeriod() {
        assertRestartsThePeriod(() -> {
            renews = false;
            pass(UpgradeFinalizer.PERIOD);
            renews = true;
        });
    }

    @Test
    void anUnreadyServerRestartsThePeriod() {
        assertRestartsThePeriod(() -> {
            ready = false;
            pass(UpgradeFinalizer.PERIOD);
            ready = true;
        });
    }

    @Test
    void anUnreachableStoreRestartsThePeriod() {
        assertRestartsThePeriod(() -> {
            failure = Status.UNAVAILABLE;
            assertThatThrownBy(finalizer::run).isInstanceOf(StatusRuntimeException.class);
            failure = Status.OK;
        });
    }

    @Test
    void etcdIsAskedOnlyRarely() {
        failure = Status.UNIMPLEMENTED;
        assertThat(finalizer.run()).isGreaterThan(UpgradeFinalizer.PERIOD);
    }
}
