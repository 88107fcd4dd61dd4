package io.myriad.apiserver.balance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class WorkShareTest {
    private final WorkShare share = new WorkShare();
    private final Map<String, Long> cpuNanos = new HashMap<>();
    private long now;

    /** Runs a round of one second. Loads are in thousandths of a core. */
    private Optional<String> round(Map<String, Integer> loads, int other) {
        share.measure(Map.copyOf(cpuNanos), now);
        loads.forEach((user, load) -> cpuNanos.merge(user, load * 1_000_000L, Long::sum));
        now += 1_000_000_000L;
        share.measure(Map.copyOf(cpuNanos), now);
        return share.userToMove(List.of(other), user -> !user.equals("tenant"));
    }

    private Optional<String> twoRounds(Map<String, Integer> loads, int other) {
        assertThat(round(loads, other)).isEmpty();
        return round(loads, other);
    }

    @Test
    void movesTheComponentThatBestEvensOutTheLoads() {
        assertThat(twoRounds(Map.of("controllers", 300, "nodes", 500, "scheduler", 80, "tenant", 0), 200))
                .contains("controllers");
    }

    @Test
    void keepsItsClientsIfNoMoveHelps() {
        assertThat(twoRounds(Map.of("controllers", 300, "nodes", 500), 600)).isEmpty();
        assertThat(twoRounds(Map.of("nodes", 500), 0)).isEmpty();
        assertThat(twoRounds(Map.of("tenant", 400, "nodes", 5), 0)).isEmpty();
        assertThat(twoRounds(Map.of("tenant", 64, "nodes", 250), 19)).isEmpty();
    }

    @Test
    void burstsMoveNobody() {
        assertThat(IntStream.range(0, 10)
                .filter(number -> round(Map.of("tenant", number % 2 * 300, "nodes", 300), 200).isPresent())).isEmpty();
    }

    @Test
    void backsOffIfItsClientsReturn() {
        assertThat(IntStream.range(0, 20).filter(_ -> round(Map.of("controllers", 300, "nodes", 300), 0).isPresent()))
                .containsExactly(1, 5, 11);
    }
}
