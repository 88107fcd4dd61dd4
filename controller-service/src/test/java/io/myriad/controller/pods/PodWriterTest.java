package io.myriad.controller.pods;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class PodWriterTest {
    @Test
    @Timeout(60)
    void interruptedWorkersDoNotUseUpTheInFlightLimit() throws Exception {
        var registry = new SimpleMeterRegistry();
        var owner = ObjectReference.of("apps/v1", "ReplicaSet", "default", "web", "uid", "1");
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var client = ApiClient.create(ClientOptions.of(
                        List.of(URI.create("http://127.0.0.1:" + server.getLocalPort())), Credentials.NONE, "test"),
                        registry)) {
            var recorder = new EventRecorder(client, EventRecorder.Api.CORE, "test", "", InstantSource.system(),
                    registry);
            recorder.close();
            var writer = new PodWriter(client, recorder);
            for (int i = 0; i <= PodWriter.IN_FLIGHT_MAX; i++) {
                var prerequisite = new CompletableFuture<Void>();
                assertThatThrownBy(() -> writer.create(owner, List.of(JsonNodes.FACTORY.objectNode()), _ -> {
                    Thread.currentThread().interrupt();
                    return prerequisite;
                }, _ -> {})).isInstanceOf(TransportException.class).hasMessage("interrupted");
                assertThat(Thread.interrupted()).isTrue();
                prerequisite.completeExceptionally(new TransportException("connection closed", false, null));
            }
        }
    }
}
