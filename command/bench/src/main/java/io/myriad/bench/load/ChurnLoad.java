package io.myriad.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.OpenLoop;
import io.myriad.bench.Requests;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Creates pods at a steady rate and deletes each as soon as it runs. */
final class ChurnLoad implements LoadGenerator {
    /** Maximum number of pods that are not running yet, so that a stalled cluster is not flooded. */
    private static final int WAITING_MAX = 2_000;
    private static final int START_LIMIT_SECONDS = 60;

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        Requests creations = new Requests(WAITING_MAX);
        Requests deletions = new Requests(WAITING_MAX);
        Starts starts;
        long waiting;
        try (Workspace workspace = target.workspace();
                ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS));
                creations;
                deletions) {
            starts = new Starts(pod -> deletions.send(
                    () -> client.deleteAsync(workspace.path(Resources.PODS).named(pod), DeleteOptions.DEFAULT)));
            // Each pod is reported once, when it starts matching the selector.
            client.watch(workspace.path(Resources.PODS), Selection.fields("status.phase=Running"),
                    new WatchOptions("", false, 0), starts);
            OpenLoop.inRealTime().run(settings.get(LoadOption.RATE), settings.get(LoadOption.DURATION), () -> {
                creations.latencies().reset();
                starts.latencies.reset();
            }, (number, dueNanos) -> {
                if (!starts.room.tryAcquire(START_LIMIT_SECONDS, TimeUnit.SECONDS)) {
                    throw noneStarts();
                }
                ObjectNode pod = workspace.objects().job(number);
                starts.dueNanos.put(pod.path("metadata").path("name").asString(), dueNanos);
                creations.send(dueNanos, () -> workspace.create(client, Resources.PODS, pod));
            });
            step.detail("waiting for the last pods");
            waiting = starts.room.tryAcquire(WAITING_MAX, START_LIMIT_SECONDS, TimeUnit.SECONDS)
                    ? 0
                    : starts.dueNanos.size();
        }
        if (starts.latencies.count() == 0) {
            throw noneStarts();
        }
        List<Figure> figures = new ArrayList<>(creations.figures("creation", ServiceLevel.WRITE));
        figures.addAll(starts.latencies.figures("pod start", ServiceLevel.POD_START));
        if (waiting > 0) {
            figures.add(Figure.of("pods that did not start", waiting, Figure.Unit.FAILURES));
        }
        return figures;
    }

    private static UserError noneStarts() {
        return new UserError("no pod ran within " + START_LIMIT_SECONDS
                + " s. The cluster needs a scheduler and nodes that are ready: kubectl get nodes");
    }

    private interface Deletion {
        void start(String pod) throws InterruptedException;
    }

    /** Records the startup latency of pods. */
    private static final class Starts implements WatchListener {
        private final Deletion deletion;
        private final Semaphore room = new Semaphore(WAITING_MAX);
        private final Map<String, Long> dueNanos = new ConcurrentHashMap<>();
        private final Latencies latencies = new Latencies();

        Starts(Deletion deletion) {
            this.deletion = deletion;
        }

        @Override
        public void event(EventType type, ApiObject pod) {
            Long due = type == EventType.ADDED ? dueNanos.remove(pod.name()) : null;
            if (due != null) {
                latencies.add(System.nanoTime() - due);
                room.release();
                try {
                    deletion.start(pod.name());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        @Override
        public void closed(@Nullable Throwable why) {
            // The pods that this watch would have reported show up as timeouts later.
        }
    }
}
