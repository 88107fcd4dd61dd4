package io.myriad.local.rolling;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.local.client.Management;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class RollingRestartTest {
    private final FakeReplicas replicas = new FakeReplicas();

    private static final class FakeReplicas implements Replicas {
        private final Map<String, String> infos = new HashMap<>();
        private final Set<String> down = new HashSet<>();
        private final List<String> restarted = new ArrayList<>();

        @Override
        public List<Component> all() {
            return Stream.of(ServiceKind.STORE, ServiceKind.CONTROLLER)
                    .flatMap(kind -> IntStream.rangeClosed(1, 3).mapToObj(number -> new Component(kind, number, 3)))
                    .toList();
        }

        @Override
        public byte[] info(Component replica) throws IOException {
            if (down.contains(replica.name())) {
                throw new IOException("refused");
            }
            return infos.getOrDefault(replica.name(), "{}").getBytes(UTF_8);
        }

        @Override
        public Management.Health health(Component replica) {
            return down.contains(replica.name())
                    ? Management.Health.unknown("refused")
                    : Management.Health.parse(true, "{}");
        }

        @Override
        public void restart(Component replica) {
            restarted.add(replica.name());
            down.remove(replica.name());
        }

        @Override
        public String remedy() {
            return "Repeat it.";
        }

        @Override
        public void failOnExit() {}

        @Override
        public String logTail(Component replica) {
            return "";
        }
    }

    @Test
    void restartsTheServicesInOrderAndEachLeaderLast() throws Exception {
        replicas.infos.put("store-1", "{\"role\": \"leader\"}");
        replicas.infos.put("controller-2", "{\"role\": \"leader\"}");

        run();

        assertThat(replicas.restarted).containsExactly("store-2", "store-3", "store-1", "controller-1", "controller-3",
                "controller-2");
    }

    @Test
    void aReplicaThatNamesAnObstacleKeepsRunning() {
        replicas.infos.put("store-2", "{\"restartObstacle\": \"store-3 is catching up\"}");

        assertThatThrownBy(this::run).hasMessageContainingAll("store-3 is catching up",
                "Not restarted: store-2, store-3");
        assertThat(replicas.restarted).containsExactly("store-1");
    }

    @Test
    void noReplicaStopsWhileAnotherIsDown() {
        replicas.down.add("store-3");

        assertThatThrownBy(this::run).hasMessageContaining("store-3 is not ready");
        assertThat(replicas.restarted).isEmpty();
    }

    @Test
    void aReadyReplicaWithAnUnknownRoleKeepsRunning() {
        replicas.infos.put("store-1", "<html>");

        assertThatThrownBy(this::run).hasMessageContaining("its role is unknown");
        assertThat(replicas.restarted).isEmpty();
    }

    private void run() throws IOException, InterruptedException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        new RollingRestart(replicas, new Terminal(nowhere, nowhere, false, false), Duration.ZERO).run(replicas.all(),
                _ -> {});
    }
}
