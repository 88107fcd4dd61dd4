package io.myriad.leader.host;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.kubernetes.commons.leader.LeaderProperties;
import org.springframework.cloud.kubernetes.commons.leader.LeaderRecordWatcher;
import org.springframework.cloud.kubernetes.fabric8.leader.Fabric8LeaderRecordWatcher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

import io.myriad.control.election.Leadership;
import io.myriad.leader.LeaderEvents;

/**
 * Updates the host cluster's ConfigMap after every change of leadership and once per update period. It replaces the
 * library's {@code LeaderInitiator}, which fails the application's start if the host cluster is unavailable.
 *
 * <p>A standby reads the ConfigMap too, so that the client is initialized when it acquires the Lease.
 */
final class LeaderPublisher implements SmartLifecycle {
    private static final Logger log = LoggerFactory.getLogger(LeaderPublisher.class);
    /** How soon the leader retries after a failure. */
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(1);
    /** How long shutdown waits for the entry to be removed. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final Leadership leadership;
    private final LeaseLeadershipController controller;
    private final LeaderRecordWatcher watcher;
    private final LeaderProperties properties;
    private final Semaphore changes = new Semaphore(0);
    private volatile @Nullable Thread thread;
    private boolean watching;
    private String lastFailure = "";

    LeaderPublisher(Leadership leadership, LeaseLeadershipController controller, KubernetesClient client,
            LeaderProperties properties) {
        this.leadership = leadership;
        this.controller = controller;
        this.watcher = new Fabric8LeaderRecordWatcher(properties, controller, client) {
            // Leaves the update to the publisher's thread, which handles failures.
            @Override
            public void eventReceived(Action action, ConfigMap configMap) {
                changes.release();
            }
        };
        this.properties = properties;
    }

    /** Implements {@link Leadership.Listener}. */
    void leadershipChanged(boolean leader) {
        if (leader) {
            controller.beginTerm();
        }
        changes.release();
    }

    @Override
    public void start() {
        // A platform thread, because a new leader's workers can saturate the scheduler of virtual threads.
        Thread publishing = Thread.ofPlatform().daemon().name("leader-publisher").unstarted(this::run);
        thread = publishing;
        publishing.start();
    }

    private void run() {
        try {
            while (Thread.currentThread().equals(thread)) {
                boolean retry = !attempt(this::publish) && leadership.isLeader();
                Duration delay = retry ? RETRY_PERIOD : properties.getUpdatePeriod();
                if (changes.tryAcquire(delay.toMillis(), TimeUnit.MILLISECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        attempt(this::withdraw);
    }

    /** The leader watches the ConfigMap, to restore its entry at once if that is edited or deleted. */
    private void publish() {
        controller.update();
        if (!leadership.isLeader()) {
            watcher.stop();
            watching = false;
        } else if (!watching) {
            watcher.start();
            watching = true;
            // Checks again: the watch does not report a deletion that happened before it started.
            changes.release();
        }
    }

    private void withdraw() {
        watcher.stop();
        watching = false;
        controller.revoke();
    }

    /** Returns whether the action succeeded. Logs a failure only if it differs from the previous one. */
    private boolean attempt(Runnable action) {
        try {
            action.run();
            lastFailure = "";
            return true;
        } catch (RuntimeException failure) {
            String cause = NestedExceptionUtils.getMostSpecificCause(failure).toString();
            if (!cause.equals(lastFailure)) {
                log.warn("Failed to update ConfigMap {} in the host cluster; leader election is not affected: {}",
                        properties.getConfigMapName(), cause);
                lastFailure = cause;
            }
            return false;
        }
    }

    @Override
    public void stop() {
        Thread publishing = thread;
        if (publishing == null) {
            return;
        }
        thread = null;
        changes.release();
        try {
            publishing.join(STOP_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() { return thread != null; }

    @Override
    public boolean isAutoStartup() { return properties.isAutoStartup(); }

    /** Stops after the service, so that a slow host cluster cannot delay the release of the Lease. */
    @Override
    public int getPhase() { return LeaderEvents.PHASE; }
}
