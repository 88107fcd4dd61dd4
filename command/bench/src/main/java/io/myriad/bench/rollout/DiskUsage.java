package io.myriad.bench.rollout;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.myriad.bench.Figure;
import io.myriad.bench.local.LocalCluster;
import io.myriad.bench.local.StoreFiles;
import io.myriad.bench.local.StoreMaintenance;
import io.myriad.control.client.ApiClient;

/** Follows the size of a local cluster's data directory, which has the page file and the log of each store member. */
public final class DiskUsage implements AutoCloseable {
    private static final long SAMPLE_SECONDS = 1;

    private final LocalCluster local;
    private final StoreFiles files;
    private final ScheduledExecutorService sampler = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("disk").factory());

    @SuppressWarnings("FutureReturnValueIgnored") // Sampling ignores the files that it cannot read.
    public DiskUsage(LocalCluster local) {
        this.local = local;
        this.files = new StoreFiles(local.cluster().directory().data());
        sampler.scheduleWithFixedDelay(files::bytes, 0, SAMPLE_SECONDS, TimeUnit.SECONDS);
    }

    public Figure peak() {
        files.bytes();
        return figure("disk space, peak", (double) files.peakBytes());
    }

    /** Compacts and then defragments the store, and reports the figures of each step as soon as it has ended. */
    void shrink(ApiClient client, Duration limit, Consumer<Figure> figures) throws IOException, InterruptedException {
        StoreMaintenance store = new StoreMaintenance(local, limit);
        store.compact(StoreMaintenance.cachedRevision(client));
        figures.accept(figure("disk space, after compaction", (double) files.bytes()));
        store.defragment();
        figures.accept(figure("disk space, after compaction and defragmentation", (double) files.bytes()));
    }

    private static Figure figure(String name, double bytes) {
        return Figure.of(name, bytes / (1 << 20), Figure.Unit.MEBIBYTES);
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}
