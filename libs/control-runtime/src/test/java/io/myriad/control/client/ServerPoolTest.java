package io.myriad.control.client;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.myriad.control.FakeClock;

import static org.assertj.core.api.Assertions.assertThat;

class ServerPoolTest {
    private static final List<URI> THREE = List.of(URI.create("https://a"), URI.create("https://b"),
            URI.create("https://c"));
    private final FakeClock clock = new FakeClock();
    private final ServerPool pool = new ServerPool(THREE, clock, new Random(1));

    @Test
    void staysWithOneUntilItSendsTheClientAway() {
        ServerPool.Server first = pool.current();
        clock.advanceMillis(TimeUnit.HOURS.toMillis(1));
        assertThat(pool.current()).isEqualTo(first);
        pool.onGoAway(first.uri());
        ServerPool.Server second = pool.current();
        assertThat(second).isNotEqualTo(first);
        pool.onGoAway(first.uri());
        assertThat(pool.current()).as("an old connection says nothing new").isEqualTo(second);
    }

    @Test
    void serversCannotPassAClientAroundForEver() {
        assertThat(moves(100)).isEqualTo(4);
        clock.advanceMillis(TimeUnit.MINUTES.toMillis(2));
        assertThat(moves(100)).isEqualTo(1);
        clock.advanceMillis(TimeUnit.HOURS.toMillis(1));
        assertThat(moves(100)).isEqualTo(4);
    }

    /** How often the client goes when it is sent away so many times. */
    private int moves(int times) {
        int moves = 0;
        for (int i = 0; i < times; i++) {
            ServerPool.Server before = pool.current();
            pool.onGoAway(before.uri());
            moves += pool.current().equals(before) ? 0 : 1;
        }
        return moves;
    }

    @Test
    void clientsSpreadOverServers() {
        Set<URI> chosen = new HashSet<>();
        for (int seed = 0; seed < 30; seed++) {
            chosen.add(new ServerPool(THREE, clock, new Random(seed)).current().uri());
        }
        assertThat(chosen).hasSize(3);
    }

    @Test
    void aServerThatFailedIsAvoidedWhileAnotherIsLeft() {
        ServerPool.Server first = pool.current();
        pool.failed(first);
        ServerPool.Server second = pool.current();
        assertThat(second).isNotEqualTo(first);
        pool.failed(first);
        assertThat(pool.current()).as("it is not blamed on the one in use now").isEqualTo(second);
        pool.failed(second);
        ServerPool.Server third = pool.current();
        assertThat(third).isNotIn(first, second);
        pool.failed(third);
        assertThat(pool.current()).as("all have failed: any will do").isNotEqualTo(third);
    }

    @Test
    void threeRefusalsInARowAreEnough() {
        ServerPool.Server first = pool.current();
        pool.refused(first);
        pool.refused(first);
        pool.succeeded(first);
        pool.refused(first);
        pool.refused(first);
        assertThat(pool.current()).isEqualTo(first);
        pool.refused(first);
        assertThat(pool.current()).isNotEqualTo(first);
    }

    @Test
    void refusalsDoNotLeadBackToAFailedServer() {
        pool.failed(pool.current());
        pool.failed(pool.current());
        ServerPool.Server last = pool.current();
        for (int i = 0; i < 5; i++) {
            pool.refused(last);
        }
        assertThat(pool.current()).isEqualTo(last);
    }

    @Test
    void theOnlyServerIsKept() {
        ServerPool one = new ServerPool(THREE.subList(0, 1), clock, new Random(1));
        one.failed(one.current());
        one.onGoAway(one.current().uri());
        for (int i = 0; i < 5; i++) {
            one.refused(one.current());
        }
        assertThat(one.current().uri()).isEqualTo(THREE.getFirst());
    }
}
