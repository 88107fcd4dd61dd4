package io.myriad.leaderpublisher;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.kubernetes.commons.leader.LeaderRecordWatcher;
import org.springframework.cloud.kubernetes.commons.leader.LeadershipController;
import org.springframework.cloud.kubernetes.commons.leader.PodReadinessWatcher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Takes part in the leader election of the host cluster on a thread of its own, so that an unavailable host cluster
 * never affects the service.
 */
final class LeaderPublisher implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderPublisher.class);
    /** How long a stopping service waits for the host cluster. */
    private static final Duration RELEASE_LIMIT = Duration.ofSeconds(2);

    private final LeadershipController controller;
    private final LeaderRecordWatcher records;
    private final PodReadinessWatcher pod;
    private final Duration period;
    private @Nullable Thread thread;

    /** @param period how often the record is looked at, beside the watches */
    LeaderPublisher(LeadershipController controller, LeaderRecordWatcher records, PodReadinessWatcher pod,
            Duration period) {
        this.controller = controller;
        this.records = records;
        this.pod = pod;
        this.period = period;
    }

    @Override
    public void start() {
        thread = Thread.ofVirtual().name("leader-publisher").start(this::publish);
    }

    private void publish() {
        String problem = "";
        while (true) {
            try {
                // Both do nothing when they run already.
                records.start();
                pod.start();
                controller.update();
                problem = "";
            } catch (RuntimeException failure) {
                String text = String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure));
                if (!text.equals(problem)) {
                    LOG.warn("Failed to publish the leader to the host cluster, retrying every {} s: {}",
                            period.toSeconds(), text);
                    problem = text;
                }
            }
            try {
                Thread.sleep(period);
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    @Override
    public void stop() {
        Thread running = thread;
        if (running == null) {
            return;
        }
        thread = null;
        running.interrupt();
        try {
            Thread.ofVirtual().name("leader-publisher-release").start(this::release).join(RELEASE_LIMIT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void release() {
        try {
            pod.stop();
            records.stop();
            controller.revoke();
        } catch (RuntimeException failure) {
            LOG.warn("Failed to release the leadership published to the host cluster: {}", failure.getMessage());
        }
    }

    @Override
    public boolean isRunning() { return thread != null; }
}
