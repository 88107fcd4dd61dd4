package io.myriad.bench.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;

/**
 * Clients that take turns at a constant total rate. Each creates a ConfigMap, updates it a number of times on the version
 * that it knows, reads it, and goes on to a new one; after a failure it does so at once.
 */
final class Writers implements AutoCloseable {
    private static final int WRITERS = 16;
    private static final int WRITES_PER_OBJECT = 20;
    private static final Duration EVENT_LIMIT = Duration.ofMinutes(1);

    private final StrictRequests requests;
    private final Workspace workspace;
    private final ApiPath path;
    private final long turnNanos;
    private final WriteJournal journal = new WriteJournal(System::nanoTime);
    private final Latencies latencies = new Latencies();
    private final AtomicInteger objects = new AtomicInteger();
    private final CountDownLatch warm = new CountDownLatch(WRITERS);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();

    Writers(StrictRequests requests, Workspace workspace, InformerFactory informers, int perSecond) {
        this.requests = requests;
        this.workspace = workspace;
        this.path = workspace.path(Resources.CONFIG_MAPS);
        this.turnNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        informers.informer(InformerSpec.of(Resources.CONFIG_MAPS, map -> version(map)).in(workspace.name()))
                .addHandler(new InformerHandler<>() {
                    @Override
                    public void added(ObjectKey key, Long now, boolean initial) {
                        journal.event(now);
                    }

                    @Override
                    public void updated(ObjectKey key, Long before, Long now) {
                        journal.event(now);
                    }
                });
    }

    /** Starts writing. Each writer's first request, which opens a connection, is not timed. */
    void start() throws InterruptedException {
        IntStream.range(0, WRITERS).forEach(writer -> threads.add(Thread.startVirtualThread(() -> run(writer))));
        warm.await();
        journal.take(0);
        latencies.reset();
    }

    private void run(int writer) {
        try {
            write(writer, objects.getAndIncrement(), 0);
        } finally {
            warm.countDown();
        }
        try {
            while (stopped.getCount() > 0) {
                writeObject(writer, objects.getAndIncrement());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeObject(int writer, int number) throws InterruptedException {
        long version = 0;
        for (int i = 0; i < WRITES_PER_OBJECT; i++) {
            long waitNanos = Math.floorMod(writer * turnNanos - System.nanoTime(), WRITERS * turnNanos);
            version = stopped.await(waitNanos, TimeUnit.NANOSECONDS) ? 0 : write(writer, number, version);
            if (version == 0) {
                return;
            }
        }
        long acknowledged = version;
        requests.send(writer, ApiRequest.of("GET", path.named(name(number)).text()))
                .ifPresent(read -> journal.read(name(number), acknowledged, version(read.object())));
    }

    /** Writes on top of a version, or creates the object for 0. Returns the new version, or 0 after a failure. */
    private long write(int writer, int number, long version) {
        ObjectNode map = workspace.objects().object("v1", "ConfigMap", name(number));
        map.putObject("data").put("previous", Long.toString(version));
        if (version != 0) {
            map.withObject("metadata").put("resourceVersion", Long.toString(version));
        }
        ApiRequest request = version == 0
                ? workspace.creation(Resources.CONFIG_MAPS, map)
                : workspace.replacement(Resources.CONFIG_MAPS, map);
        long sentNanos = System.nanoTime();
        Optional<Long> written = requests.send(writer, request).map(response -> version(response.object()));
        latencies.add(System.nanoTime() - sentNanos);
        written.ifPresent(now -> journal.acknowledged(name(number), now, sentNanos));
        return written.orElse(0L);
    }

    private static String name(int number) {
        return "written-" + number;
    }

    private static long version(ApiObject object) {
        return Long.parseLong(object.resourceVersion());
    }

    /** Compares all acknowledged writes with what is stored. */
    void verify(ApiClient client) {
        Map<String, Long> acknowledged = journal.latest();
        Map<String, Long> stored = new HashMap<>();
        Lists.all(client, path, Selection.METADATA, map -> Map.entry(map.name(), version(map)))
                .forEach(map -> stored.put(map.getKey(), map.getValue()));
        acknowledged.forEach((name, version) -> journal.read(name, version, stored.getOrDefault(name, 0L)));
    }

    /** Returns the 99th percentile of the latencies since the last call. */
    Figure takeLatency() {
        Figure figure = new Figure("write, p99", latencies.millis(99), Figure.Unit.MILLIS, ServiceLevel.WRITE);
        latencies.reset();
        return figure;
    }

    /** Waits for the events of the writes so far, and ends a phase. */
    WriteJournal.Summary take() throws InterruptedException {
        long newest = journal.latest().values().stream().mapToLong(Long::longValue).max().orElse(0);
        Waiting.until(EVENT_LIMIT, () -> journal.hasEventsUpTo(newest));
        return journal.take(newest);
    }

    @Override
    public void close() throws InterruptedException {
        stopped.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
