package io.myriad.store.server.admin;

import java.time.Duration;

import io.grpc.stub.ServerCallStreamObserver;
import org.junit.jupiter.api.Test;

import io.myriad.store.wire.WireMessage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A client that does not read its snapshot cannot hold up compaction. */
final class SnapshotStreamTest {

    private final StalledClient client = new StalledClient();

    @Test
    void endsWhenTheClientReadsNothing() {
        SnapshotStream stream = new SnapshotStream(client, Duration.ZERO);
        stream.expect(1);

        assertThatThrownBy(() -> stream.write(0)).hasMessageContaining("the client has read nothing");
    }

    @Test
    void endsWhenTheClientCancels() {
        SnapshotStream stream = new SnapshotStream(client, Duration.ofDays(1));
        stream.expect(1);
        Thread.startVirtualThread(client.cancel);

        assertThatThrownBy(() -> stream.write(0)).hasMessageContaining("cancelled");
        assertThat(stream.isCancelled()).isTrue();
    }

    private static final class StalledClient extends ServerCallStreamObserver<WireMessage> {
        Runnable cancel = () -> {};

        @Override
        public boolean isCancelled() { return false; }

        @Override
        public void setOnCancelHandler(Runnable handler) { cancel = handler; }

        @Override
        public boolean isReady() { return false; }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void onNext(WireMessage message) {
            throw new AssertionError("the client is not ready");
        }

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }
}
