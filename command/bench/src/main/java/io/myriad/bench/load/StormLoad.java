package io.myriad.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.terminal.Progress;

/** Opens many watches at once, each for the pods of one node, and waits until each has received its initial events. */
final class StormLoad implements LoadGenerator {
    private static final int LIMIT_SECONDS = 300;
    /**
     * One in this many watches is opened beforehand as a warm-up, since a cold client would dominate the measurement.
     */
    private static final int WARM_UP_SHARE = 10;
    /** The annotation of the bookmark that ends the initial events. */
    private static final String STATE_ENDS = "k8s.io/initial-events-end";

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        int watches = settings.count(LoadOption.WATCHES);
        List<Selection> nodes = SelectionLoad.nodes(target.client(), watches);
        open(target, settings, nodes, Math.ceilDiv(watches, WARM_UP_SHARE), step);
        Outcome outcome = open(target, settings, nodes, watches, step);
        List<Figure> figures = new ArrayList<>(outcome.latencies.figures("state of a watch", ServiceLevel.LIST));
        figures.add(Figure.of("state of all watches", outcome.millis, Figure.Unit.MILLIS));
        if (outcome.failures > 0) {
            figures.add(Figure.of("watches without state", outcome.failures, Figure.Unit.FAILURES));
        }
        target.usage().ifPresent(usage -> figures.add(usage.memory()));
        return figures;
    }

    /** The watches' latencies, the total time, and the number that did not receive their initial events. */
    private record Outcome(Latencies latencies, double millis, long failures) {}

    private static Outcome open(Target target, Settings settings, List<Selection> nodes, int watches,
            Progress.Step step) throws InterruptedException {
        Latencies latencies = new Latencies();
        CountDownLatch left = new CountDownLatch(watches);
        AtomicInteger failures = new AtomicInteger();
        try (ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS), watches)) {
            long start = System.nanoTime();
            for (int i = 0; i < watches; i++) {
                client.watch(ApiPath.of(Resources.PODS), nodes.get(i % nodes.size()), new WatchOptions("0", true, 0),
                        new State(() -> latencies.add(System.nanoTime() - start), failures::incrementAndGet, left));
            }
            while (!left.await(1, TimeUnit.SECONDS) && System.nanoTime() - start < LIMIT_SECONDS * 1e9) {
                step.detail(watches - left.getCount() + "/" + watches);
            }
            return new Outcome(latencies, (System.nanoTime() - start) / 1e6, left.getCount() + failures.get());
        }
    }

    /** Waits for the end of a watch's initial events. */
    private static final class State implements WatchListener {
        private final Runnable complete;
        private final Runnable failed;
        private final CountDownLatch left;
        private boolean ended;

        State(Runnable complete, Runnable failed, CountDownLatch left) {
            this.complete = complete;
            this.failed = failed;
            this.left = left;
        }

        @Override
        public void event(EventType type, ApiObject object) {
            if (!ended && type == EventType.BOOKMARK && object.annotations().containsKey(STATE_ENDS)) {
                end(complete);
            }
        }

        @Override
        public void closed(@Nullable Throwable why) {
            if (!ended) {
                end(failed);
            }
        }

        private void end(Runnable outcome) {
            ended = true;
            outcome.run();
            left.countDown();
        }
    }
}
