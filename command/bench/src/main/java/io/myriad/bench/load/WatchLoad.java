package io.myriad.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.OpenLoop;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Updates ConfigMaps at a constant rate while many watches receive each update. */
final class WatchLoad implements LoadGenerator {
    /** The number of ConfigMaps, which are updated in rotation so that updates of the same one do not contend. */
    private static final int CONFIG_MAPS = 100;
    private static final int UPDATES_AT_A_TIME = 1_000;
    private static final int OPEN_LIMIT_SECONDS = 60;
    private static final int DELIVERY_LIMIT_SECONDS = 30;

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        int watches = settings.count(LoadOption.WATCHES);
        Deliveries deliveries = new Deliveries(watches);
        Requests updates = new Requests(UPDATES_AT_A_TIME);
        long missing;
        try (Workspace workspace = target.workspace();
                ApiClient writer = target.connect(1);
                ApiClient watcher = target.connect(settings.count(LoadOption.CONNECTIONS));
                updates) {
            for (int i = 0; i < CONFIG_MAPS; i++) {
                writer.create(workspace.path(Resources.CONFIG_MAPS), workspace.objects().stamped(i, 0));
            }
            for (int i = 0; i < watches; i++) {
                watcher.watch(workspace.path(Resources.CONFIG_MAPS), Selection.ALL, new WatchOptions("", false, 0),
                        deliveries);
            }
            if (!deliveries.open.await(OPEN_LIMIT_SECONDS, TimeUnit.SECONDS)) {
                throw new UserError(deliveries.open.getCount() + " of " + watches + " watches were not opened within "
                        + OPEN_LIMIT_SECONDS + " s");
            }
            int[] sent = new int[1];
            OpenLoop.inRealTime().run(settings.get(LoadOption.RATE), settings.get(LoadOption.DURATION),
                    deliveries.latencies::reset, (number, dueNanos) -> {
                        sent[0]++;
                        updates.send(dueNanos, () -> workspace.update(writer, Resources.CONFIG_MAPS,
                                workspace.objects().stamped(number % CONFIG_MAPS, dueNanos)));
                    });
            int expected = Math.multiplyExact(sent[0], watches);
            missing = deliveries.received.tryAcquire(expected, DELIVERY_LIMIT_SECONDS, TimeUnit.SECONDS)
                    ? 0
                    : expected - deliveries.received.availablePermits();
        }
        List<Figure> figures = new ArrayList<>(deliveries.latencies.figures("delivery", null));
        if (missing > 0) {
            figures.add(Figure.of("events that did not come", missing, Figure.Unit.FAILURES));
        }
        return figures;
    }

    /** Records the event deliveries of all watches. */
    private static final class Deliveries implements WatchListener {
        private final CountDownLatch open;
        private final Semaphore received = new Semaphore(0);
        private final Latencies latencies = new Latencies();

        Deliveries(int watches) {
            this.open = new CountDownLatch(watches);
        }

        @Override
        public void opened() {
            open.countDown();
        }

        @Override
        public void event(EventType type, ApiObject object) {
            if (type == EventType.MODIFIED) {
                object.bytes().annotations((name, due) -> {
                    if (name.equals(Workspace.LABEL)) {
                        latencies.add(System.nanoTime() - Long.parseLong(due));
                    }
                });
                received.release();
            }
        }

        @Override
        public void closed(@Nullable Throwable why) {
            // The events of a closed watch are reported as missing at the end.
        }
    }
}
