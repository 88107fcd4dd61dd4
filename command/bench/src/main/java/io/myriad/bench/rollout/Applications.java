package io.myriad.bench.rollout;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.Figure;
import io.myriad.bench.Requests;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.Resources;
import io.myriad.terminal.UserError;

/** Creates the applications of a rollout on a thread of its own, because the first pods are ready before it ends. */
final class Applications implements AutoCloseable {
    static final int AT_A_TIME = 32;
    /** As long as the API server's own limit, because these requests compete with the pods that they cause. */
    static final Duration REQUEST_LIMIT = Duration.ofMinutes(1);

    private final ApiClient client;
    private final Workspace workspace;
    private final Shape shape;
    private final int count;
    private final int replicas;
    private final AtomicInteger failed = new AtomicInteger();
    private final Thread thread = Thread.ofPlatform().daemon().name("applications").unstarted(this::createAll);
    private volatile @Nullable Throwable failure;

    Applications(ApiClient client, Workspace workspace, Shape shape, int count, int replicas) {
        this.client = client;
        this.workspace = workspace;
        this.shape = shape;
        this.count = count;
        this.replicas = replicas;
    }

    void start() {
        thread.start();
    }

    private void createAll() {
        try (Requests writes = new Requests(AT_A_TIME)) {
            for (int i = 0; i < count; i++) {
                int number = i;
                writes.send(() -> create(number).whenComplete((response, error) -> {
                    if (error != null) {
                        failure = error;
                        failed.incrementAndGet();
                    }
                }));
            }
        } catch (UserError e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private CompletableFuture<?> create(int number) {
        ObjectNode deployment = shape.deployment(workspace.objects(), number, replicas);
        return CompletableFuture
                .allOf(shape.dependencies(workspace.objects(), number).entrySet().stream()
                        .map(object -> create(object.getKey(), object.getValue()))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(created -> create(Resources.DEPLOYMENTS, deployment));
    }

    private CompletableFuture<?> create(GroupVersionResource resource, ObjectNode object) {
        return client.sendAsync(workspace.creation(resource, object).withTimeoutMillis(REQUEST_LIMIT.toMillis()));
    }

    /**
     * Returns the number of pods that can still become ready.
     *
     * @throws UserError if no application could be created
     */
    int expectedPods() {
        int missing = failed.get();
        Throwable cause = failure;
        if (missing == count && cause != null) {
            throw new UserError("writing a Deployment failed: " + Figure.reason(cause));
        }
        return (count - missing) * replicas;
    }

    List<Figure> failures() {
        Throwable cause = failure;
        return cause == null ? List.of() : List.of(Figure.failure("creating an application", cause));
    }

    /** Stops creating, and waits for the requests in progress, so that no object outlasts its workspace. */
    @Override
    public void close() throws InterruptedException {
        thread.interrupt();
        thread.join();
    }
}
