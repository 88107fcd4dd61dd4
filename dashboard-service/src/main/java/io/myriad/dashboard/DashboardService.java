package io.myriad.dashboard;

import java.io.IOException;
import java.time.Duration;

import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import io.myriad.dashboard.cluster.ClusterWatch;
import io.myriad.dashboard.controlplane.ControlPlaneMonitor;
import io.myriad.dashboard.feed.Feed;
import io.myriad.dashboard.web.PageServer;
import io.myriad.starter.Service;

/** Runs the informers, the periodic tasks and the page's server. */
final class DashboardService implements Service {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    /** Two polls may wait for a server, while the other tasks go on. */
    private static final int THREADS = 3;

    private final ClusterWatch cluster;
    private final ControlPlaneMonitor controlPlane;
    private final PageServer server;
    private final Runnable parentCheck;
    private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

    DashboardService(ClusterWatch cluster, ControlPlaneMonitor controlPlane, PageServer server, Runnable parentCheck) {
        this.cluster = cluster;
        this.controlPlane = controlPlane;
        this.server = server;
        this.parentCheck = parentCheck;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The scheduler logs failures, and repeats the task.
    public void start() throws IOException {
        server.start();
        cluster.start();
        scheduler.setPoolSize(THREADS);
        scheduler.initialize();
        scheduler.scheduleWithFixedDelay(cluster.flow()::sample, Feed.INTERVAL);
        scheduler.scheduleWithFixedDelay(cluster::checkConnection, POLL_INTERVAL);
        scheduler.scheduleWithFixedDelay(controlPlane::poll, POLL_INTERVAL);
        scheduler.scheduleWithFixedDelay(parentCheck, POLL_INTERVAL);
    }

    @Override
    public void close() {
        scheduler.shutdown();
        server.stop();
    }
}
