package io.myriad.control.component;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.ScriptedServer;
import io.myriad.control.client.ScriptedServer.Call;
import io.myriad.control.election.LeaderElection;
import io.myriad.control.election.Leadership;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.kubeconfig.ClientConnection;
import io.myriad.control.serving.Serving;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(120)
class ReplicatedComponentTest {
    private static final String KUBECONFIG = """
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "%s"}}]
            users: [{name: test, user: {}}]
            contexts: [{name: test, context: {cluster: test, user: test}}]
            current-context: test
            """;

    private final AtomicInteger writes = new AtomicInteger();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @TempDir
    Path directory;

    /** Workers whose start takes until somebody lets them. */
    private record SlowWorkers(CountDownLatch released) implements ReplicatedComponent.Workers {
        @Override
        public CompletableFuture<Void> sync() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void startWorking() {
            try {
                released.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public CompletableFuture<Void> stopWorking() {
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Answers as an API server with one Lease, until it is interrupted. */
    private void serve(ScriptedServer server) {
        try {
            while (true) {
                Call call = server.next();
                if (call.path().endsWith("/events")) {
                    events.add(call.body());
                    call.answer(201, "{}");
                } else if (call.path().endsWith("/configmaps/broken")) {
                    call.answer(200, "{'kind':'ConfigMap','metadata':{'namespace':'d','name':'broken','uid':'u'}}");
                } else if (call.method().equals("GET")) {
                    if (call.query("watch").isEmpty()) {
                        call.refuse(404, "NotFound");
                    }
                } else {
                    ObjectNode lease = (ObjectNode) JsonMapper.shared().readTree(call.body());
                    lease.withObject("metadata").put("resourceVersion", Integer.toString(writes.incrementAndGet()));
                    call.answer(200, lease.toString());
                }
            }
        } catch (InterruptedException | IOException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aLeaderRenewsItsLeaseWhileItsWorkersStart() throws Exception {
        try (ScriptedServer server = new ScriptedServer()) {
            Thread answers = Thread.startVirtualThread(() -> serve(server));
            Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), KUBECONFIG.formatted(server.uri()));
            LeaderElection election = new LeaderElection(true, "kube-system", "test", Duration.ofSeconds(15),
                    Duration.ofSeconds(10), Duration.ofMillis(50));
            CountDownLatch released = new CountDownLatch(1);
            try (ReplicatedComponent component = new ReplicatedComponent(
                    new ReplicatedComponent.Settings("test", new ClientConnection(kubeconfig, List.of()), "test/1",
                            election, new Serving("127.0.0.1", 0, null, null, null)),
                    new SimpleMeterRegistry(), () -> "")) {
                component.start(new SlowWorkers(released));
                Await.until("the lease is renewed", () -> writes.get() > 3);
                released.countDown();
                Await.until("the workers run", component::isLeading);
                assertThat(component.leadership().holder()).isEqualTo(component.identity());
            }
            answers.interrupt();
        }
    }

    private ReplicatedComponent component(ScriptedServer server, boolean elected) throws IOException {
        Path kubeconfig = Files.writeString(directory.resolve("kubeconfig"), KUBECONFIG.formatted(server.uri()));
        LeaderElection election = new LeaderElection(elected, "kube-system", "test", Duration.ofSeconds(15),
                Duration.ofSeconds(10), Duration.ofSeconds(2));
        return new ReplicatedComponent(
                new ReplicatedComponent.Settings("test", new ClientConnection(kubeconfig, List.of()),
                        "test/1", election, new Serving("127.0.0.1", 0, null, null, null)),
                new SimpleMeterRegistry(), () -> "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void isNotLiveWhenItsWorkersCannotStart(boolean elected) throws Exception {
        try (ScriptedServer server = new ScriptedServer(); ReplicatedComponent component = component(server, elected)) {
            Thread answers = Thread.startVirtualThread(() -> serve(server));
            component.start(new SlowWorkers(new CountDownLatch(1) {
                @Override
                public void await() {
                    throw new StackOverflowError("a defect");
                }
            }));

            Await.until("it is not live", () -> !component.isLive());
            assertThat(component.problem().orElseThrow()).startsWith("cannot start");
            component.close();
            answers.interrupt();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void notifiesLeadershipListenersOncePerChange(boolean elected) throws Exception {
        try (ScriptedServer server = new ScriptedServer(); ReplicatedComponent component = component(server, elected)) {
            Thread answers = Thread.startVirtualThread(() -> serve(server));
            Leadership leadership = component.leadership();
            BlockingQueue<Boolean> early = new LinkedBlockingQueue<>();
            BlockingQueue<Boolean> late = new LinkedBlockingQueue<>();
            leadership.addListener(early::add);
            assertThat(leadership.isLeader()).isFalse();

            component.start(new SlowWorkers(new CountDownLatch(0)));
            assertThat(early.take()).isTrue();
            assertThat(leadership.isLeader()).isTrue();
            assertThat(leadership.holder()).isEqualTo(leadership.identity());
            leadership.addListener(late::add);

            component.close();
            assertThat(leadership.isLeader()).isFalse();
            assertThat(early).containsExactly(false);
            assertThat(late).containsExactly(true, false);
            answers.interrupt();
        }
    }

    @Test
    void anObjectThatCannotBeProcessedGetsAnEvent() throws Exception {
        try (ScriptedServer server = new ScriptedServer(); ReplicatedComponent component = component(server, false)) {
            Thread answers = Thread.startVirtualThread(() -> serve(server));
            component.start(new SlowWorkers(new CountDownLatch(0)));

            component.informers().informer(InformerSpec.of(Resources.CONFIG_MAPS, ApiObject::name))
                    .reportFailure(new ObjectKey("d", "broken"), new StackOverflowError("too deep"));

            assertThat(events.take()).contains("\"Warning\"", "FailedProcessing", "too deep", "\"uid\":\"u\"",
                    "\"ConfigMap\"");
            assertThat(component.isLive()).isTrue();
            component.close();
            answers.interrupt();
        }
    }
}
