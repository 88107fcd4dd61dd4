package io.myriad.control.http;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.junit.jupiter.api.Test;

import static io.myriad.control.http.ConnectionMonitor.GRACE_TICKS;
import static io.myriad.control.http.ConnectionMonitor.PROBE_TICKS;
import static io.myriad.control.http.ConnectionMonitor.WITNESS_TICKS;
import static org.assertj.core.api.Assertions.assertThat;

class ConnectionMonitorTest {
    private static final URI OWN = URI.create("https://a");
    private static final URI OTHER = URI.create("https://b");

    private final Set<URI> liveServers = new HashSet<>(Set.of(OTHER));
    private final List<CompletableFuture<Boolean>> witnesses = new ArrayList<>();
    private final Connection connection = new Connection();
    private final ConnectionMonitor monitor = new ConnectionMonitor(List.of(OWN, OTHER), server -> {
        witnesses.add(server.equals(OWN)
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(liveServers.contains(server)));
        return witnesses.getLast();
    });

    private static final class Connection implements ConnectionMonitor.Monitored {
        final List<Set<URI>> abandonedFor = new ArrayList<>();
        boolean active;
        boolean passesProbes;
        boolean answersPings;
        int probes;

        @Override
        public boolean takeActivity() {
            boolean taken = active;
            active = false;
            return taken;
        }

        @Override
        public Future<?> probe() {
            probes++;
            active = passesProbes;
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean ping() {
            return answersPings;
        }

        @Override
        public void abandon(Set<URI> live) {
            abandonedFor.add(live);
        }
    }

    private void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            monitor.tick(Set.of(connection));
        }
    }

    @Test
    void aBusyConnectionIsNotProbedAndAQuietOneNeedsNoWitness() {
        for (int i = 0; i < 20; i++) {
            connection.active = true;
            pass(PROBE_TICKS);
        }
        assertThat(connection.probes).isZero();
        connection.passesProbes = true;
        pass(100);
        assertThat(connection.probes).isEqualTo(100 / (PROBE_TICKS + 1));
        assertThat(witnesses).isEmpty();
    }

    @Test
    void aSilentConnectionIsAbandonedForALiveServer() {
        pass(WITNESS_TICKS + GRACE_TICKS);
        assertThat(connection.abandonedFor).isEmpty();
        pass(1);
        assertThat(connection.abandonedFor).containsExactly(Set.of(OTHER));
    }

    @Test
    void aServerThatAnswersPingsMayOnlyBeBusyAndIsLeftMuchLater() {
        connection.answersPings = true;
        pass(ConnectionMonitor.BUSY_TICKS - 1);
        assertThat(connection.abandonedFor).isEmpty();
        pass(1);
        assertThat(connection.abandonedFor).containsExactly(Set.of(OTHER));
    }

    @Test
    void nothingMovesWhileAllServersFailOrWhenTheyRecoverTogether() {
        liveServers.clear();
        pass(100);
        liveServers.add(OTHER);
        pass(GRACE_TICKS);
        connection.passesProbes = true;
        pass(100);
        assertThat(connection.abandonedFor).isEmpty();
        assertThat(witnesses).allMatch(CompletableFuture::isDone);
    }
}
