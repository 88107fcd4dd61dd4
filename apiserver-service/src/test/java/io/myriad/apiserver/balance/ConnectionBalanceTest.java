package io.myriad.apiserver.balance;

import java.util.Random;

import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionBalanceTest {
    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));

    private static final class Clients implements ConnectionBalance.Connections {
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
        ConnectionBalance full = new ConnectionBalance(store, "/registry/", "a");
        full.turn(many);
        assertThat(many.given).as("alone").isZero();
        assertThat(full.isAlone()).isTrue();
        ConnectionBalance empty = new ConnectionBalance(store, "/registry/", "b");
        assertThat(empty.isAlone()).isFalse();
        empty.turn(new Clients(0));
        full.turn(many);
        assertThat(many.given).as("half of the half that is too much").isEqualTo(25);
        empty.close();
        full.turn(many);
        assertThat(many.given).as("alone again").isEqualTo(25);
        new ConnectionBalance(store, "/registry/", "c").turn(new Clients(0));
        store.advanceSeconds(60);
        full.turn(many);
        assertThat(many.given).as("after a crash").isEqualTo(25);
    }

    @Test
    void theClientsOfAServerThatHasDiedAreNotSentBackToIt() {
        Clients clients = new Clients(50);
        ConnectionBalance survivor = new ConnectionBalance(store, "/registry/", "a");
        survivor.turn(clients);
        new ConnectionBalance(store, "/registry/", "b").turn(new Clients(50));

        clients.count = 100;
        survivor.turn(clients);
        survivor.turn(clients);
        assertThat(clients.given).isZero();

        new ConnectionBalance(store, "/registry/", "c").turn(new Clients(0));
        survivor.turn(clients);
        assertThat(clients.given).as("to its successor").isEqualTo(25);
    }
}
