package io.myriad.apiserver.flowcontrol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.flowcontrol.PriorityLevel.Ticket;
import io.myriad.apiserver.flowcontrol.PriorityLevelConfiguration.Queuing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

/** Priority levels on a simulated clock. */
class PriorityLevelTest {
    private static final Queuing QUEUES = new Queuing(64, 6, 50);
    private static final FlowSchema SCHEMA = new FlowSchema("test", "", 1, "test", FlowSchema.DistinguisherMethod.ONE,
            List.of(), Optional.empty());
    private static final Attributes REQUEST = new Attributes(new User("jane", "", List.of(), Map.of()), "get", "", "",
            "", "", "", "", "/version", "");

    private long now;
    private final PriorityLevel level = new PriorityLevel(() -> now);

    private void configure(int seats, @Nullable Queuing queuing) {
        level.configure(new PriorityLevelConfiguration("test", "", false, 1, 0, null, queuing));
        level.limit(seats);
    }

    private Ticket enter(long flow, int seats) {
        return requireNonNull(tryToEnter(flow * 0x9e3779b97f4a7c15L, seats), "rejected");
    }

    private @Nullable Ticket tryToEnter(long flow, int seats) {
        return level.startRequest(flow, seats, SCHEMA, REQUEST);
    }

    @Test
    void requestsWaitOnlyWhenAllSeatsAreTaken() {
        configure(2, QUEUES);
        Ticket first = enter(1, 1);
        enter(1, 1);
        Ticket third = enter(1, 1);
        assertThat(first.isQueued()).isFalse();
        assertThat(third.isSeated()).isFalse();

        level.finishRequest(first);
        level.finishRequest(first);

        assertThat(third.isSeated()).isTrue();
        assertThat(level.seatsInUse()).isEqualTo(2);
        assertThat(level.waiting()).isZero();
    }

    @Test
    void withoutQueuesRequestsAreRejected() {
        configure(1, null);
        Ticket first = enter(1, 1);
        assertThat(tryToEnter(2, 1)).isNull();
        level.finishRequest(first);
        assertThat(tryToEnter(2, 1)).isNotNull();
    }

    @Test
    void aFlowFillsNoMoreThanItsOwnQueues() {
        configure(1, QUEUES);
        enter(1, 1);
        int waiting = 0;
        while (tryToEnter(0x9e3779b97f4a7c15L, 1) != null) {
            waiting++;
        }
        assertThat(waiting).isEqualTo(QUEUES.handSize() * QUEUES.lengthLimit());
        assertThat(enter(2, 1).isQueued()).isTrue();
    }

    @Test
    void whoGivesUpLeavesThePlaceToOthers() {
        configure(4, QUEUES);
        Ticket first = enter(1, 3);
        Ticket wide = enter(1, 2);
        Ticket small = enter(2, 1);
        assertThat(wide.isSeated()).isFalse();

        assertThat(wide.await(0)).isFalse();

        assertThat(small.isSeated()).isTrue();
        level.finishRequest(wide);
        level.finishRequest(small);
        level.finishRequest(first);
        assertThat(level.seatsInUse()).isZero();
        assertThat(level.busyQueues()).isZero();
    }

    @Test
    void aRequestThatIsWiderThanTheLevelIsServedAlone() {
        configure(2, QUEUES);
        Ticket small = enter(1, 1);
        Ticket wide = enter(2, 10);
        level.finishRequest(small);
        assertThat(wide.isSeated()).isTrue();
        assertThat(enter(1, 1).isSeated()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8, 64, 128})
    void whatWaitsIsServedAfterTheQueuesHaveChanged(int queues) {
        configure(1, QUEUES);
        Ticket served = enter(1, 1);
        List<Ticket> waiting = new ArrayList<>();
        for (int flow = 0; flow < 20; flow++) {
            waiting.add(enter(flow, 1));
        }

        configure(1, new Queuing(queues, 1, 50));
        configure(1, null);

        assertThat(level.waiting()).isEqualTo(20);
        level.finishRequest(served);
        for (int i = 0; i < 20; i++) {
            waiting.stream().filter(Ticket::isSeated).findFirst().ifPresent(level::finishRequest);
        }
        assertThat(level.waiting()).isZero();
        assertThat(level.executing()).isZero();
        assertThat(level.busyQueues()).isZero();
    }

    /** Clients that send requests, each one when the last was answered. */
    private final class Simulation {
        private record Event(long at, Runnable action) {}

        private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingLong(Event::at));
        private final Random random;
        private final List<Client> clients = new ArrayList<>();

        Simulation(long seed) {
            random = new Random(seed);
        }

        /** How many seats and how long, on average. */
        private final class Client {
            private final long flow;
            private final int seats;
            private final double millis;
            private int served;
            private int rejected;
            private double seatMillis;
            private long longestWait;

            Client(long flow, int seats, double millis) {
                this.flow = flow;
                this.seats = seats;
                this.millis = millis;
            }

            private void send() {
                Ticket ticket = tryToEnter(flow, seats);
                if (ticket == null) {
                    rejected++;
                    events.add(new Event(now + TimeUnit.MILLISECONDS.toNanos(100), this::send));
                } else {
                    watched.add(new Sent(this, ticket, now));
                }
            }

            private void serve(Ticket ticket, long sent) {
                longestWait = Math.max(longestWait, TimeUnit.NANOSECONDS.toMillis(now - sent));
                double takes = millis * (0.5 + random.nextDouble());
                events.add(new Event(now + (long) (takes * 1e6), () -> {
                    level.finishRequest(ticket);
                    served++;
                    seatMillis += takes * seats;
                    send();
                }));
            }
        }

        private record Sent(Client client, Ticket ticket, long at) {}

        private final List<Sent> watched = new ArrayList<>();

        /** Some clients of one flow. */
        List<Client> flow(int count, int seats, double millis) {
            long flow = random.nextLong();
            List<Client> added = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                added.add(new Client(flow, seats, millis));
            }
            clients.addAll(added);
            return added;
        }

        void run(long seconds) {
            clients.forEach(client -> events.add(new Event(now + random.nextInt(1_000_000), client::send)));
            long end = now + TimeUnit.SECONDS.toNanos(seconds);
            while (now < end) {
                Event next = events.remove();
                now = next.at;
                next.action.run();
                List<Sent> seated = watched.stream().filter(sent -> sent.ticket.isSeated()).toList();
                watched.removeAll(seated);
                seated.forEach(sent -> sent.client.serve(sent.ticket, sent.at));
            }
        }

        static double seatMillis(List<Client> flow) {
            return flow.stream().mapToDouble(client -> client.seatMillis).sum();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aFloodDoesNotDelayASingleClient(long seed) {
        configure(10, QUEUES);
        Simulation simulation = new Simulation(seed);
        var flood = simulation.flow(320, 1, 100);
        var single = simulation.flow(1, 1, 5);

        simulation.run(5);

        // Ten seats of 100 ms each: one becomes free every 10 ms, and is the single client's.
        assertThat(single.getFirst().longestWait).isLessThan(60);
        assertThat(single.getFirst().served).isGreaterThan(5000 / 50);
        assertThat(Simulation.seatMillis(flood)).isGreaterThan(0.9 * 10 * 5000);
        assertThat(flood.stream().mapToInt(client -> client.rejected).sum()).isPositive();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void flowsGetTheSameWhateverTheirRequestsCost(long seed) {
        configure(10, new Queuing(64, 1, 200));
        Simulation simulation = new Simulation(seed);
        var quick = simulation.flow(20, 1, 2);
        var slow = simulation.flow(20, 1, 50);
        var wide = simulation.flow(20, 5, 20);

        simulation.run(10);

        double third = 10 * 10_000 / 3.0;
        for (var flow : List.of(quick, slow, wide)) {
            assertThat(Simulation.seatMillis(flow)).isBetween(0.7 * third, 1.3 * third);
        }
        assertThat(wide).allSatisfy(client -> assertThat(client.served).isPositive());
    }
}
