package io.myriad.apiserver.balance;

import java.util.Random;

import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionBalancerTest {
    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));

    private static final class Clients implements ConnectionBalancer.Connections {
        private int count;
        private int given;

        Clients(int count) {
            this.count = count;
        }

        @Override
        public int count() {
            return count;
        }

        @Override
        public void shed(int number) {
            given += number;
            count -= number;
        }
    }

    @Test
    void aServerKnowsTheOthersUntilTheyAreGone() {
        Clients many = new Clients(100);
        ConnectionBalancer full = new ConnectionBalancer(store, "/registry/", "a");
        full.rebalance(many);
        assertThat(many.given).as("alone").isZero();
        assertThat(full.isAlone()).isTrue();
        ConnectionBalancer empty = new ConnectionBalancer(store, "/registry/", "b");
        assertThat(empty.isAlone()).isFalse();
        empty.rebalance(new Clients(0));
        full.rebalance(many);
        assertThat(many.given).as("half of the half that is too much").isEqualTo(25);
        empty.close();
        full.rebalance(many);
        assertThat(many.given).as("alone again").isEqualTo(25);
        new ConnectionBalancer(store, "/registry/", "c").rebalance(new Clients(0));
        store.advanceSeconds(60);
        full.rebalance(many);
        assertThat(many.given).as("after a crash").isEqualTo(25);
    }

    @Test
    void theClientsOfAServerThatHasDiedAreNotSentBackToIt() {
        Clients clients = new Clients(50);
        ConnectionBalancer survivor = new ConnectionBalancer(store, "/registry/", "a");
        survivor.rebalance(clients);
        new ConnectionBalancer(store, "/registry/", "b").rebalance(new Clients(50));

        clients.count = 100;
        survivor.rebalance(clients);
        survivor.rebalance(clients);
        assertThat(clients.given).isZero();

        new ConnectionBalancer(store, "/registry/", "c").rebalance(new Clients(0));
        survivor.rebalance(clients);
        assertThat(clients.given).as("to its successor").isEqualTo(25);
    }
}
