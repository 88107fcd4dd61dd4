package io.myriad.check.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.check.model.Run;
import io.myriad.check.model.SecretValues;
import io.myriad.check.model.Snapshot;
import io.myriad.control.client.DeleteOptions;
import io.myriad.throwaway.Installer;

/** The operator during one run. After a fault it is restarted, as a kubelet would do. */
final class SupervisedOperator implements Injector.Target {
    private static final int MAX_RESTARTS = 4;
    /** An operator has started once it watches, and has sent no new kind of request for this time. */
    private static final Duration START_QUIET = Duration.ofSeconds(1);
    private static final Duration MEASUREMENT_INTERVAL = Duration.ofMillis(400);
    /** Processes are busy while they use more than this share of a core. */
    private static final double BUSY_SHARE = 0.1;
    private static final Duration OUTAGE_POLL = Duration.ofMillis(20);

    final Recording recording;
    final Injector injector;
    private final ClusterRunner runner;
    private final Supplier<Snapshot> state;
    private final SecretValues secrets;
    private volatile @Nullable OperatorProcess process;
    private volatile long faultMillis = -1;
    /** Lies in the future during an outage. */
    private volatile long disturbedNanos = System.nanoTime();
    private volatile int expectedWatches;
    private int restarts;
    private Run.@Nullable Restart firstRestart;
    private long peakBytes;
    private long measuredNanos = System.nanoTime();
    private long busyNanos = measuredNanos;
    private Duration cpuTime = Duration.ZERO;

    /** The operator has exited, and is not restarted. */
    static final class Exited extends Exception {
        private static final long serialVersionUID = 1;

        Exited(String message) {
            super(message);
        }
    }

    SupervisedOperator(ClusterRunner runner, Plan plan, Supplier<Snapshot> state) {
        this.state = state;
        this.secrets = runner.traffic.secrets;
        this.runner = runner;
        this.injector = new Injector(plan.fault(), runner.traffic, runner.cluster.client(), this);
        this.recording = new Recording(runner.cluster.client(), secrets, runner.installation.user(), !plan.measuring(),
                injector);
    }

    /** Returns when the operator has started. */
    void start() throws IOException, InterruptedException, Exited {
        recording.transfers.forgetWatches();
        recording.log.processStarts();
        OperatorProcess started = runner.startOperator(recording::printed);
        process = started;
        long deadlineNanos = System.nanoTime() + runner.limits.step().toNanos();
        while (started.isAlive() && !hasStarted()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                requireUsable(started);
                break;
            }
            Thread.sleep(Scenario.POLL_INTERVAL);
            measure(started);
        }
        disturbedNanos = Math.max(disturbedNanos, System.nanoTime() - START_QUIET.toNanos());
        supervise();
    }

    private boolean hasStarted() {
        Duration needed = recording.transfers.openWatches() > 0 ? START_QUIET : runner.limits.quietPeriod();
        return recording.log.hasRequestsOfProcess() && recording.log.sinceNewKind().compareTo(needed) > 0
                && (!runner.needsWebhooks() || runner.isWebhookPortOpen());
    }

    private void requireUsable(OperatorProcess started) throws Exited {
        String within = " within " + runner.limits.step().toSeconds() + " s; ";
        if (!recording.log.hasRequestsOfProcess()) {
            throw new Exited("the operator sent no request" + within
                    + "it must use the kubeconfig in $KUBECONFIG, and a slow start needs a longer --wait. "
                    + started.describeOutput(secrets));
        }
        if (runner.needsWebhooks() && !runner.isWebhookPortOpen()) {
            throw new Exited("the operator did not serve its webhooks on port " + runner.webhookPort + within
                    + "enable its webhook server, or remove the webhooks from the manifests. Its certificate is in"
                    + " $WEBHOOK_CERT_DIR, and --webhook-port names another port. "
                    + started.describeOutput(secrets));
        }
    }

    /** Measures the operator, and restarts it if it has exited after a fault. */
    void supervise() throws IOException, InterruptedException, Exited {
        OperatorProcess current = Objects.requireNonNull(process);
        if (current.isAlive()) {
            measure(current);
            return;
        }
        if (faultMillis < 0 || ++restarts > MAX_RESTARTS) {
            throw new Exited(current.describeExit(secrets));
        }
        current.stop();
        if (firstRestart == null) {
            firstRestart = new Run.Restart(recording.log.step(), state.get());
        }
        while (sinceDisturbance().isNegative()) {
            Thread.sleep(OUTAGE_POLL);
        }
        // The new process need not wait for the lease of the old one to expire.
        recording.locks().forEach(
                lock -> Installer.unlessDeleted(() -> runner.cluster.client().delete(lock, DeleteOptions.DEFAULT)));
        start();
    }

    private void measure(OperatorProcess current) {
        long now = System.nanoTime();
        if (now - measuredNanos > MEASUREMENT_INTERVAL.toNanos()) {
            peakBytes = Math.max(peakBytes, current.memoryBytes());
            Duration before = cpuTime;
            cpuTime = current.cpuTime();
            if (cpuTime.minus(before).toNanos() > BUSY_SHARE * (now - measuredNanos)) {
                busyNanos = now;
            }
            measuredNanos = now;
        }
    }

    /** Returns the time for which the operator's processes have been idle. */
    Duration sinceBusy() {
        return Duration.ofNanos(measuredNanos - busyNanos);
    }

    /** Returns the highest memory usage since {@link #resetPeak}. */
    long peakBytes() {
        return Math.max(peakBytes, Objects.requireNonNull(process).memoryBytes());
    }

    void resetPeak() {
        peakBytes = 0;
    }

    /** Returns the time since the last start or fault has ended. */
    Duration sinceDisturbance() {
        return Duration.ofNanos(System.nanoTime() - disturbedNanos);
    }

    /** Whether the operator has as many watches as before it was cut off. */
    boolean hasReconnected() {
        return recording.transfers.openWatches() >= expectedWatches;
    }

    Run.Injection injection() {
        return new Run.Injection(faultMillis, injector.failure(), firstRestart);
    }

    @Override
    public void kill() {
        disturbedNanos = System.nanoTime();
        Objects.requireNonNull(process).kill();
    }

    @Override
    public void disconnecting(Duration duration) {
        expectedWatches = recording.transfers.openWatches();
        disturbedNanos = System.nanoTime() + duration.toNanos();
    }

    @Override
    public void injected() {
        if (faultMillis < 0) {
            faultMillis = recording.log.millis();
        }
    }

    void stop() throws IOException, InterruptedException {
        OperatorProcess last = process;
        if (last != null) {
            last.stop();
        }
    }
}
