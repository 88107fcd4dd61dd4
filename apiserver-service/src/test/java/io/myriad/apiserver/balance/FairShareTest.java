package io.myriad.apiserver.balance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Fleets of clients and servers, without a network. */
class FairShareTest {
    private static final int TURNS = 30;

    /** Servers that take their turns at different times, with numbers from each one's last turn. */
    private static final class Fleet {
        final int[] clients;
        final int[] published;
        final FairShare[] shares;
        final Random random;
        int moved;

        Fleet(Random random, int... clients) {
            this.random = random;
            this.clients = clients;
            this.published = clients.clone();
            this.shares = new FairShare[clients.length];
            Arrays.setAll(shares, any -> new FairShare());
        }

        void turn(boolean clientsComeBack) {
            List<Integer> order = new ArrayList<>();
            for (int server = 0; server < clients.length; server++) {
                order.add(server);
            }
            Collections.shuffle(order, random);
            for (int server : order) {
                published[server] = clients[server];
                List<Integer> others = new ArrayList<>();
                for (int other = 0; other < clients.length; other++) {
                    if (other != server) {
                        others.add(published[other]);
                    }
                }
                int surplus = shares[server].surplus(clients[server], others);
                moved += surplus;
                for (int i = 0; i < surplus && !clientsComeBack; i++) {
                    clients[server]--;
                    clients[(server + 1 + random.nextInt(clients.length - 1)) % clients.length]++;
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0 1000 1000", "2000 0 0", "0 0 0 0 10000", "64 0", "700 650 650", "0 300"})
    void becomesLevelSoonAndStaysThere(String start) {
        for (long seed = 0; seed < 50; seed++) {
            int[] clients = Arrays.stream(start.split(" ")).mapToInt(Integer::parseInt).toArray();
            double share = Arrays.stream(clients).average().orElseThrow();
            int tooMany = Arrays.stream(clients).map(count -> (int) Math.max(0, count - share)).sum();
            Fleet fleet = new Fleet(new Random(seed), clients);
            for (int turn = 0; turn < TURNS; turn++) {
                fleet.turn(false);
            }
            for (int count : fleet.clients) {
                assertThat((double) count).as("%s, seed %d", Arrays.toString(fleet.clients), seed)
                        .isCloseTo(share, within(Math.max(4, 0.1 * share)));
            }
            assertThat(fleet.moved).as("moves, seed %d", seed).isLessThanOrEqualTo(5 * tooMany / 2 + 10);
            int moved = fleet.moved;
            for (int turn = 0; turn < TURNS; turn++) {
                fleet.turn(false);
            }
            assertThat(fleet.moved).as("moves of a level fleet, seed %d", seed).isEqualTo(moved);
        }
    }

    @Test
    void clientsThatComeBackAreAskedLessAndLessOften() {
        Fleet fleet = new Fleet(new Random(1), 100, 0);
        int hour = 360;
        for (int turn = 0; turn < hour; turn++) {
            fleet.turn(true);
        }
        assertThat(fleet.moved / 25).isBetween(5, 14);
    }

    @Test
    void theRestartOfAnotherServerCausesNoPause() {
        FairShare share = new FairShare();
        assertThat(share.surplus(800, List.of(700, 600))).isPositive();
        assertThat(share.surplus(1_150, List.of(950))).isPositive();
        assertThat(share.surplus(1_150, List.of(950, 0))).isPositive();
        assertThat(share.surplus(1_000, List.of(900, 200))).isPositive();
    }

    @Test
    void aSingleServerKeepsAll() {
        assertThat(new FairShare().surplus(1_000, List.of())).isZero();
    }

    @Test
    void theConnectionsOfTheControlPlaneAloneAreNotMoved() {
        assertThat(new FairShare().surplus(35, List.of(4))).isZero();
    }
}
