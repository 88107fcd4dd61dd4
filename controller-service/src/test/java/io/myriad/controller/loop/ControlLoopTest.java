package io.myriad.controller.loop;

import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.version.Features;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.Route;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.model.ClusterInformers;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class ControlLoopTest {
    private static final List<String> EVERYTHING = List.of("a", "b", "c", "d");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    /** Is sent nothing. */
    private final ApiClient client = ApiClient.create(new ClientOptions(List.of(URI.create("http://127.0.0.1:1")),
            Credentials.NONE, "test", 1, 1, 1, 1, 0, Route.DIRECT), registry);
    private final AtomicLong nanos = new AtomicLong();
    private final List<Runnable> afterStart = new ArrayList<>();
    private final BlockingQueue<String> reconciled = new LinkedBlockingQueue<>();
    private final ControlLoop<String> loop = new ControlLoop<>(new ControllerContext("test", Features.LATEST, client,
            new ClusterInformers(new InformerFactory(client, registry)), registry, InstantSource.system(),
            nanos::get, new Random(1), afterStart::add), 1, () -> EVERYTHING, key -> {
                reconciled.add(key);
                return Requeue.NONE;
            });

    @AfterEach
    void close() {
        loop.stop(0).join();
        client.close();
    }

    private List<String> next(int count) throws InterruptedException {
        String[] keys = new String[count];
        for (int i = 0; i < count; i++) {
            keys[i] = reconciled.poll(10, TimeUnit.SECONDS);
        }
        return Arrays.asList(keys);
    }

    @Test
    void aNewLeaderBeginsWithWhatNeededWorkLast() throws Exception {
        loop.enqueue("d");
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(31));
        loop.enqueue("c");
        loop.enqueueAfter("new", 60_000);
        loop.start();
        assertThat(next(2)).containsExactly("c", "new");
        afterStart.forEach(Runnable::run);
        assertThat(next(4)).isEqualTo(EVERYTHING);
        assertThat(reconciled).isEmpty();
    }

    @Test
    void aStandbyRemembersABoundedNumberOfKeys() throws Exception {
        for (int i = 0; i <= 1_000; i++) {
            loop.enqueue("key" + i);
        }
        loop.start();
        List<String> keys = next(1_000);
        assertThat(keys.getFirst()).isEqualTo("key1");
        assertThat(keys.getLast()).isEqualTo("key1000");
        assertThat(reconciled).isEmpty();
    }
}
