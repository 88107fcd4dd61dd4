package io.myriad.control.client;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.myriad.certificates.CredentialChain;
import io.myriad.control.http.HttpCall;
import io.myriad.control.http.HttpReceiver;
import io.myriad.control.http.HttpRequest;
import io.myriad.control.http.Route;
import io.myriad.control.http.ServerConnection;

import static org.assertj.core.api.Assertions.assertThat;

/** Which connection a request gets. */
class ConnectionsTest {
    private static final URI SERVER = URI.create("https://127.0.0.1:1");
    private static final URI OTHER = URI.create("https://127.0.0.1:2");

    private final AtomicLong now = new AtomicLong();
    private final List<FakeConnection> opened = new ArrayList<>();
    private final List<Connections.Connection> used = new ArrayList<>();
    /** Two at once, with four requests each. */
    private final Connections connections = new Connections(
            new ClientOptions(List.of(SERVER), Credentials.NONE, "test", 2, 100, 4, 1_000, 0, Route.DIRECT), this::open,
            now::get);

    private static final class FakeConnection implements ServerConnection {
        private int capacity = 100;
        private boolean closed;

        @Override
        public HttpCall send(HttpRequest request, HttpReceiver receiver) {
            throw new AssertionError("nothing is sent");
        }

        @Override
        public int capacity() {
            return capacity;
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private ServerConnection open(URI server, @Nullable CredentialChain identity) {
        FakeConnection connection = new FakeConnection();
        opened.add(connection);
        return connection;
    }

    @AfterEach
    void close() {
        connections.close();
    }

    private void ask(URI server) {
        used.add(connections.acquire(server));
    }

    private void ask(int times) {
        for (int i = 0; i < times; i++) {
            ask(SERVER);
        }
    }

    private void releaseAll() {
        List<Connections.Connection> over = List.copyOf(used);
        used.clear();
        over.forEach(connections::release);
    }

    @Test
    void requestsAreSpreadAndMoreIsOpenedWhenAllIsFull() {
        ask(8);
        assertThat(opened).hasSize(2);
        ask(4);
        assertThat(opened).hasSize(3);
        connections.release(used.getFirst());
        ask(1);
        assertThat(opened).hasSize(3);
    }

    @Test
    void theServersLimitCountsIfItIsLower() {
        ask(2);
        opened.forEach(one -> one.capacity = 1);
        ask(1);
        assertThat(opened).hasSize(3);
    }

    @Test
    void whatTheServerClosesGetsNoFurtherRequests() {
        ask(2);
        opened.getFirst().capacity = 0;
        ask(2);
        assertThat(opened).hasSize(3);
        assertThat(opened.getFirst().closed).isFalse();
        connections.release(used.getFirst());
        assertThat(opened.getFirst().closed).isTrue();
    }

    @Test
    void whatDoesNotAnswerIsReplacedAndClosedAfterItsLastRequest() {
        ask(3);
        Connections.Connection silent = used.getFirst();
        connections.replace(silent);
        assertThat(connections.count()).isEqualTo(1);
        ask(1);
        assertThat(opened).hasSize(3);
        List.copyOf(used).stream().filter(one -> one == silent).forEach(connections::release);
        assertThat(opened.getFirst().closed).isTrue();
    }

    @Test
    void eachServerHasItsOwnAndWhatIsNotUsedIsClosed() {
        ask(12);
        ask(OTHER);
        assertThat(opened).hasSize(4);
        releaseAll();
        now.addAndGet(TimeUnit.SECONDS.toNanos(29));
        ask(OTHER);
        assertThat(opened).hasSize(4);
        now.addAndGet(TimeUnit.SECONDS.toNanos(2));
        connections.sweep();
        assertThat(opened).filteredOn(one -> one.closed).hasSize(3);
    }
}
