package io.myriad.bench.rollout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.myriad.bench.Figure;
import io.myriad.bench.Kubectl;
import io.myriad.bench.Latencies;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.Resources;

/**
 * Creates Deployments without pods during a rollout, as another user of the cluster would: with a request on a
 * connection of its own, and with {@code kubectl create deployment} if there is a kubectl. The shape {@code bare}
 * has no such user.
 */
final class UserCreations implements AutoCloseable {
    /** The pause between creations, which keeps kubectl's own CPU time small against that of the cluster. */
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration REQUEST_LIMIT = Duration.ofMinutes(1);

    private interface Creation {
        void run(int number) throws IOException, InterruptedException;
    }

    /** A way to create a Deployment, and its results. */
    private static final class Way {
        private final String name;
        private final Creation creation;
        private final Latencies latencies = new Latencies();
        private volatile @Nullable Exception failure;

        Way(String name, Creation creation) {
            this.name = name;
            this.creation = creation;
        }

        void measure(int number) throws InterruptedException {
            long startNanos = System.nanoTime();
            try {
                creation.run(number);
                latencies.add(System.nanoTime() - startNanos);
            } catch (IOException | RuntimeException e) {
                failure = e;
            }
        }

        void addFigures(List<Figure> figures) {
            if (latencies.count() > 0) {
                figures.add(Figure.of(name + ", p50", latencies.millis(50), Figure.Unit.MILLIS));
                figures.add(Figure.of(name + ", maximum", latencies.millis(100), Figure.Unit.MILLIS));
            }
            Exception last = failure;
            if (last != null) {
                figures.add(Figure.failure(name, last));
            }
        }
    }

    private final ApiClient client;
    private final List<Way> ways = new ArrayList<>();
    private final AtomicInteger numbers;
    private final ScheduledExecutorService thread = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("user").factory());

    /** @param applications the number of the rollout's own Deployments, after which these are numbered */
    UserCreations(Target target, Settings settings, Workspace workspace, Shape shape, int applications) {
        this.client = target.connectWithoutRetries(REQUEST_LIMIT);
        this.numbers = new AtomicInteger(applications);
        if (shape == Shape.MINIMAL) {
            return;
        }
        ways.add(new Way("a user's request to create a Deployment", number -> ApiClient.await(workspace.create(client,
                Resources.DEPLOYMENTS, shape.deployment(workspace.objects(), number, 0)))));
        if (settings.has(Settings.KUBECTL)) {
            Kubectl kubectl = new Kubectl(settings.file(Settings.KUBECTL), target);
            ways.add(new Way("kubectl create deployment", number -> kubectl.run("create", "deployment",
                    "user-" + number, "--image=nginx", "--replicas=0", "--namespace=" + workspace.name(),
                    "--request-timeout=" + REQUEST_LIMIT.toSeconds() + "s")));
        }
    }

    /** Opens the connection and fills kubectl's cache of the discovery documents, with unmeasured creations. */
    void warmUp() throws InterruptedException {
        for (Way way : ways) {
            way.measure(numbers.getAndIncrement());
            way.latencies.reset();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Each way keeps its failure.
    void start() {
        thread.scheduleWithFixedDelay(() -> {
            try {
                for (Way way : ways) {
                    way.measure(numbers.getAndIncrement());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, FIRST_PAUSE.toMillis(), PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits for the creation in progress, which may be the slowest, and returns the figures. */
    List<Figure> finish() {
        thread.close();
        List<Figure> figures = new ArrayList<>();
        ways.forEach(way -> way.addFigures(figures));
        return figures;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        client.close();
    }
}
