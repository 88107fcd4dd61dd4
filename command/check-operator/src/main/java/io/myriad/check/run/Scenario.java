package io.myriad.check.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.api.StatusException;
import io.myriad.check.model.Grant;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.check.model.Snapshot;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Installer;
import io.myriad.throwaway.Manifest;

/** One run: starts the operator, applies the samples and their revisions, deletes them, and waits after each step. */
final class Scenario {
    static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /** A step whose state is the expected one ends after this time without writes, or after a longer one if disturbed. */
    private static final Duration BRIEF = Duration.ofMillis(300);
    private static final Duration AFTER_DISTURBANCE = Duration.ofSeconds(1);
    /** A longer time between two polls is not counted as quiet. */
    private static final Duration STALL = Duration.ofMillis(1500);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration HOLD_MIN = Duration.ofMillis(700);
    private static final Duration HOLD_MAX = Duration.ofSeconds(3);
    /** After this many writes to one object, and one quiet period, a step does not wait for its time limit. */
    private static final int ENDLESS_WRITES = 100;
    /** Finalizers may need such samples, so they are deleted after the others are gone. */
    private static final Set<String> CONFIGURATION = Set.of("Secret", "ConfigMap", "ServiceAccount", "Role",
            "RoleBinding",
            "ClusterRole", "ClusterRoleBinding");

    private final ClusterRunner runner;
    private final Plan plan;
    private final ApiClient client;
    private final SupervisedOperator operator;
    private final CallLog log;
    private final Set<ObjectKey> samples = new HashSet<>();
    private final List<Run.Step> steps = new ArrayList<>();
    /** The groups of samples whose deletion has not begun. */
    private final Deque<List<ApiPath>> deletions = new ArrayDeque<>();
    private final Set<String> gaps = new LinkedHashSet<>();
    private List<ApiPath> deleting = List.of();
    private long stepNanos;

    Scenario(ClusterRunner runner, Plan plan) {
        this.runner = runner;
        this.plan = plan;
        this.client = runner.cluster.client();
        this.operator = new SupervisedOperator(runner, plan);
        this.log = operator.recording.log;
    }

    /** Returns the samples, and the objects that the operator has written. */
    Set<ObjectKey> written() {
        return Stream.concat(samples.stream(), log.written().stream()).collect(Collectors.toSet());
    }

    Run run() throws IOException, InterruptedException {
        String exit = "";
        operator.injector.beforeRun();
        runner.traffic.recordTo(operator.recording);
        try {
            takeSteps();
        } catch (SupervisedOperator.Exited e) {
            exit = String.valueOf(e.getMessage());
        } finally {
            operator.stop();
            runner.traffic.recordTo(null);
            operator.injector.afterRun();
        }
        Transfers transfers = operator.recording.transfers;
        Map<Run.Transfer, Long> bytes = transfers.bytes();
        if (log.isTruncated() || transfers.isTruncated()) {
            gaps.add("the operator exceeded the limits of the recording: " + CallLog.MAX_CALLS + " requests, or "
                    + CallLog.MAX_DISTINCT + " objects written");
        }
        return new Run(List.copyOf(steps), log.calls(), bytes, transfers.takeChanging(),
                operator.faultMillis(),
                operator.recording.contacts(), List.copyOf(gaps), exit);
    }

    private void takeSteps() throws IOException, InterruptedException, SupervisedOperator.Exited {
        operator.start();
        end(Run.Action.START, "the operator has started", true);
        operator.recording.transfers.takeChanging();
        for (List<Manifest> revision : plan.revisions()) {
            begin();
            apply(revision);
            end(Run.Action.APPLY,
                    steps.size() == 1 ? "the samples were created" : "revision " + steps.size() + " was applied",
                    settle(false));
            if (deviates()) {
                return;
            }
        }
        if (!plan.deleted().isEmpty()) {
            begin();
            Installer installer = new Installer(client);
            for (boolean configuration : List.of(false, true)) {
                deletions.add(plan.deleted().reversed().stream()
                        .filter(sample -> CONFIGURATION.contains(sample.kind()) == configuration)
                        .map(sample -> installer.path(sample, runner.installation.defaultNamespace())).toList());
            }
            end(Run.Action.DELETE, "the samples were deleted", settle(true));
        }
    }

    private void begin() {
        log.beginStep(steps.size());
        operator.injector.beforeStep();
        stepNanos = System.nanoTime();
    }

    private Duration elapsed() {
        return since(stepNanos);
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private void end(Run.Action action, String title, boolean settled) {
        List<Snapshot.Item> items = managed();
        List<String> unready = Stream
                .concat(items.stream().filter(item -> item.custom() && samples.contains(item.key()))
                        .flatMap(item -> Readiness.ofSample(item).stream()), unreadyPods())
                .toList();
        Set<ObjectKey> written = log.written();
        Stream<Grant> delegated = items.stream()
                .filter(item -> item.key().group().equals(Grant.RBAC_GROUP) && written.contains(item.key()))
                .flatMap(item -> Grant.of(item.object(), item.key().namespace()).stream());
        operator.readOutput();
        steps.add(new Run.Step(action, title, settled, log.millis(), Snapshot.of(items), unready,
                Stream.concat(delegated, operator.recording.requiredGrants().stream()).toList(),
                operator.takePeakBytes()));
    }

    private boolean deviates() {
        return !plan.expected().isEmpty()
                && !plan.expected().get(steps.size() - 1).differences(steps.getLast().state()).isEmpty();
    }

    private List<Snapshot.Item> managed() {
        return runner.objects.managed(written(), operator.recording.locks());
    }

    private Stream<String> unreadyPods() {
        return runner.objects.newPods().stream().flatMap(pod -> Readiness.ofPod(pod).stream());
    }

    private void apply(List<Manifest> revision) throws IOException, InterruptedException, SupervisedOperator.Exited {
        Installer installer = new Installer(client);
        String namespace = runner.installation.defaultNamespace();
        revision.forEach(sample -> samples.add(ClusterObjects.keyOf(installer.path(sample, namespace))));
        despiteWebhooks(() -> installer.apply(revision, namespace));
    }

    /** Repeats requests that fail because the operator, and with it its webhook server, is restarting. */
    private void despiteWebhooks(Runnable requests)
            throws IOException, InterruptedException, SupervisedOperator.Exited {
        while (true) {
            try {
                requests.run();
                return;
            } catch (UserError | StatusException e) {
                if (!String.valueOf(e.getMessage()).matches("(?s).*(failed calling|conversion) webhook.*")
                        || exceeds(elapsed(), runner.limits.step())) {
                    throw e;
                }
            }
            Thread.sleep(BRIEF);
            operator.supervise();
        }
    }

    private void continueDeletion() {
        while (!deletions.isEmpty() && deleting.stream().allMatch(path -> client.find(path) == null)) {
            deletions.getFirst().forEach(path -> Installer
                    .unlessDeleted(() -> client.delete(path, DeleteOptions.DEFAULT.withPropagation("Background"))));
            deleting = deletions.removeFirst();
            stepNanos = System.nanoTime();
        }
    }

    /** Waits until the step is complete. Returns false if the operator does not stop writing. */
    private boolean settle(boolean deletes) throws IOException, InterruptedException, SupervisedOperator.Exited {
        Duration limit = runner.limits.step();
        stepNanos = System.nanoTime();
        long pollNanos = stepNanos;
        long busyNanos = stepNanos;
        while (true) {
            operator.supervise();
            despiteWebhooks(this::continueDeletion);
            // The operator cannot react while its events are delayed, or while the machine stalls.
            if (runner.traffic.watches.hasDelayedEvents() || exceeds(since(pollNanos), STALL)) {
                busyNanos = System.nanoTime();
            }
            pollNanos = System.nanoTime();
            Duration quiet = Collections
                    .min(List.of(log.sinceWrite(), elapsed(), since(busyNanos), operator.sinceDisturbance(),
                            runner.traffic.clusterQuiet()));
            if (operator.injector.isHolding()) {
                if (exceeds(elapsed(), HOLD_MAX) || exceeds(quiet, HOLD_MIN)) {
                    operator.injector.release();
                }
            } else if (keepsWriting()) {
                return false;
            } else if (exceeds(elapsed(), limit.plus(plan.quietPeriod()))) {
                if (!exceeds(quiet, plan.quietPeriod()) || isBusy()) {
                    gaps.add("a step reached the limit of --wait, while " + activity());
                }
                return true;
            } else if (exceeds(quiet, BRIEF) && !isBusy()) {
                if (isComplete(quiet, deletes)) {
                    return true;
                }
                Thread.sleep(BRIEF);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private String activity() {
        if (!exceeds(runner.traffic.clusterQuiet(), plan.quietPeriod())) {
            return "the cluster was still changing " + runner.traffic.lastClusterWrite();
        }
        return isBusy()
                ? "the operator was still busy"
                : "the operator was delayed by a fault or an overloaded machine";
    }

    private boolean isBusy() { return plan.measuring() && !exceeds(operator.sinceBusy(), IDLE); }

    private boolean keepsWriting() {
        return exceeds(elapsed().minus(log.sinceWrite()), runner.limits.step())
                || (log.mostWritesInStep() >= ENDLESS_WRITES
                        && exceeds(elapsed(), plan.quietPeriod()) && !exceeds(log.sinceWrite(), BRIEF));
    }

    private boolean isComplete(Duration quiet, boolean deletes) {
        // A pod that becomes ready can make the operator write again.
        if (exceeds(quiet, plan.quietPeriod())) {
            return unreadyPods().findAny().isEmpty();
        }
        if (!plan.expected().isEmpty()) {
            return operator.hasReconnected() && exceeds(operator.sinceDisturbance(), AFTER_DISTURBANCE)
                    && exceeds(operator.recording.transfers.sinceWatchOpened(), BRIEF)
                    && plan.expected().get(steps.size()).differences(Snapshot.of(managed())).isEmpty();
        }
        return deletes && exceeds(quiet, AFTER_DISTURBANCE)
                && steps.getFirst().state().objects().keySet().containsAll(Snapshot.of(managed()).added());
    }

    private static boolean exceeds(Duration duration, Duration limit) {
        return duration.compareTo(limit) > 0;
    }
}
