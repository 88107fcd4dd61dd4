package io.myriad.controller.loop;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
/** Runs a controller only once its own informers have synced, so that it never acts on a partial cache. */
public final class GatedController implements Controller {
    private static final Logger log = LoggerFactory.getLogger(GatedController.class);

    private final Controller controller;
    private final List<CompletableFuture<Void>> synced;
    private boolean waiting;

    public GatedController(Controller controller, List<CompletableFuture<Void>> synced) {
        this.controller = controller;
        this.synced = List.copyOf(synced);
    }

    @Override
    public String name() {
        return controller.name();
    }

    @Override
    public CompletableFuture<Void> prepare() {
        return controller.prepare();
    }

    @Override
    public synchronized void start() {
        waiting = !synced.stream().allMatch(CompletableFuture::isDone);
        if (!waiting) {
            controller.start();
            return;
        }
        log.warn("{} does not run until its caches have synced", name());
        var _ = CompletableFuture.allOf(synced.toArray(CompletableFuture[]::new))
                .thenRun(() -> Thread.startVirtualThread(this::startLate));
    }

    private synchronized void startLate() {
        if (waiting) {
            log.info("Starting {}, whose caches have synced", name());
            start();
        }
    }

    @Override
    public synchronized CompletableFuture<Void> stop(long graceMillis) {
        waiting = false;
        return controller.stop(graceMillis);
    }
}
