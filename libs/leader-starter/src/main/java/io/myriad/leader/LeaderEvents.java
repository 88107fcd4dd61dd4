package io.myriad.leader;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

import io.myriad.control.election.Leadership;

/**
 * Publishes one {@link OnGrantedEvent} or {@link OnRevokedEvent} per change of leadership, in order. Listeners run on a
 * dedicated thread, so a slow one delays neither renewals nor a hand-over.
 */
public final class LeaderEvents implements SmartLifecycle {
    /** Starts before the service and stops after it, so that the end of the last term is published. */
    public static final int PHASE = Integer.MIN_VALUE / 2;

    private static final Logger log = LoggerFactory.getLogger(LeaderEvents.class);
    /** How long shutdown waits for listeners to handle pending events. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final LeaseContext context;
    private final ApplicationEventPublisher publisher;
    private @Nullable ExecutorService executor;
    private boolean leader;
    private boolean granted;

    LeaderEvents(LeaseContext context, ApplicationEventPublisher publisher) {
        this.context = context;
        this.publisher = publisher;
    }

    /** Implements {@link Leadership.Listener}. */
    synchronized void leadershipChanged(boolean isLeader) {
        leader = isLeader;
        enqueue(isLeader);
    }

    private synchronized void enqueue(boolean grant) {
        if (executor != null && granted != grant) {
            granted = grant;
            executor.execute(() -> publish(grant));
        }
    }

    private void publish(boolean grant) {
        String role = context.getRole();
        log.info("This replica is {} leader of {}", grant ? "the" : "no longer the", role);
        try {
            publisher.publishEvent(
                    grant ? new OnGrantedEvent(this, context, role) : new OnRevokedEvent(this, context, role));
        } catch (RuntimeException failure) {
            log.error("A listener for leader events failed", failure);
        }
    }

    @Override
    public synchronized void start() {
        executor = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("leader-events").factory());
        enqueue(leader);
    }

    /** Revokes a grant that is still open: listeners cannot be called once the context destroys its beans. */
    @Override
    public void stop() {
        ExecutorService draining;
        synchronized (this) {
            enqueue(false);
            draining = executor;
            executor = null;
        }
        if (draining == null) {
            return;
        }
        draining.shutdown();
        try {
            if (!draining.awaitTermination(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("Listeners for leader events did not finish within {} s", DRAIN_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized boolean isRunning() { return executor != null; }

    @Override
    public int getPhase() { return PHASE; }
}
