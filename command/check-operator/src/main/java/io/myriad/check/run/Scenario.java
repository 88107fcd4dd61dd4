package io.myriad.check.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.check.input.Samples;
import io.myriad.check.launch.Fault;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Run;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.terminal.UserError;
import io.myriad.throwaway.Await;
import io.myriad.throwaway.Installer;
import io.myriad.throwaway.Manifest;

/** One run: starts the operator, applies the samples and their revisions, deletes them, and waits after each step. */
final class Scenario {
    static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration BRIEF = Duration.ofMillis(Settling.BRIEF_MILLIS);
    /** The time in which an operator reacts to a fault or to a deletion, even if the state is already the expected one. */
    private static final Duration REACTION = Duration.ofSeconds(1);
    /** A longer time between two polls is not counted as quiet. */
    private static final Duration STALL = Duration.ofMillis(2500);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration HOLD_MIN = Duration.ofMillis(700);
    private static final Duration HOLD_MAX = Duration.ofSeconds(3);

    private final ClusterRunner runner;
    private final Plan plan;
    private final ApiClient client;
    private final RunObserver observer;
    private final SupervisedOperator operator;
    private final CallLog log;
    /** In the order of creation. */
    private final Map<ObjectKey, ApiPath> samples = new LinkedHashMap<>();
    private final List<Run.Step> steps = new ArrayList<>();
    private @Nullable SampleDeletion deletion;
    /** When the samples were last changed. */
    private long changeNanos;

    /** The current step as if it ended now. */
    private record Reading(Run.Step step, Settling.State state) {}

    Scenario(ClusterRunner runner, Plan plan) {
        this.runner = runner;
        this.plan = plan;
        this.client = runner.cluster.client();
        this.observer = new RunObserver(runner, plan);
        this.operator = observer.operator;
        this.log = operator.recording.log;
    }

    /** Returns the samples, and the objects that the operator has written. */
    Set<ObjectKey> written() {
        return observer.written();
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
        return observer.run(steps, exit);
    }

    private void takeSteps() throws IOException, InterruptedException, SupervisedOperator.Exited {
        operator.start();
        steps.add(observer.step(Run.Action.START, "the operator has started", true, runner.objects.newPods()));
        operator.recording.transfers.forgetChanges();
        for (List<Manifest> revision : plan.revisions()) {
            begin(() -> apply(revision));
            String title = steps.size() == 1 ? "the samples were created" : "revision " + steps.size() + " was applied";
            if (settle(Run.Action.APPLY, title) == Plan.Status.DEVIATING) {
                return;
            }
        }
        List<ApiPath> created = plan.deletion() == Plan.Deletion.CHILDREN
                ? observer.run(steps, "").children().stream().map(runner.objects::pathOf).toList()
                : List.copyOf(samples.values());
        // Cluster-scoped samples have no namespace to be deleted with.
        if (plan.deletion() == Plan.Deletion.NONE || (plan.deletion() == Plan.Deletion.NAMESPACE
                && created.stream().allMatch(sample -> sample.namespace().isEmpty()))) {
            return;
        }
        String operatorNamespace = runner.installation.namespace();
        SampleDeletion.groups(plan.deletion(), created, operatorNamespace).stream().flatMap(List::stream)
                .map(ClusterObjects::keyOf)
                .forEach(observer.samples::add);
        deletion = new SampleDeletion(client, runner.traffic.watches, plan.deletion(), created, operatorNamespace);
        begin(this::continueDeletion);
        settle(Run.Action.DELETE, plan.deletion().title());
    }

    /** Begins a step with a change of the samples. */
    private void begin(Runnable change) throws IOException, InterruptedException, SupervisedOperator.Exited {
        log.beginStep(steps.size());
        operator.resetPeak();
        operator.injector.beforeStep();
        changeNanos = System.nanoTime();
        if (plan.fault().equals(Fault.at(Fault.Kind.DOWN, steps.size()))
                || (deletion != null && plan.fault().equals(Fault.DOWN_CHILDREN))) {
            changeWhileDown(change);
        } else {
            despiteWebhooks(change);
        }
        changeNanos = System.nanoTime();
    }

    private void changeWhileDown(Runnable change) throws IOException, InterruptedException, SupervisedOperator.Exited {
        operator.injected();
        if (runner.webhookPort > 0) {
            // Its webhooks have to admit the change, so it is killed afterwards, before it gets any event.
            runner.traffic.watches.hold(_ -> true);
            despiteWebhooks(change);
            operator.stop();
        } else {
            operator.stop();
            change.run();
        }
        Await.until("the cluster keeps changing",
                () -> exceeds(runner.traffic.clusterQuiet(), BRIEF) || exceeds(since(changeNanos), HOLD_MAX));
        operator.supervise();
    }

    private void apply(List<Manifest> revision) {
        Installer installer = new Installer(client);
        String namespace = runner.installation.defaultNamespace();
        List<Manifest> placed = plan.deletion() == Plan.Deletion.NAMESPACE
                ? SampleNamespaces.deletable(revision, sample -> installer.path(sample, namespace).namespace(),
                        runner.installation.namespace())
                : revision;
        for (Manifest sample : placed) {
            if (Samples.isPrerequisite(sample)) {
                installer.apply(List.of(sample), namespace);
                runner.cluster.namespaces().awaitUsable(sample.name());
            } else {
                ApiPath path = installer.path(sample, namespace);
                samples.put(ClusterObjects.keyOf(path), path);
            }
        }
        observer.samples.addAll(samples.keySet());
        installer.apply(placed, namespace);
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
                        || exceeds(since(changeNanos), runner.limits.step())) {
                    throw e;
                }
            }
            Thread.sleep(BRIEF);
            operator.supervise();
        }
    }

    private void continueDeletion() {
        while (deletion != null && deletion.advance(since(changeNanos),
                exceeds(runner.traffic.clusterQuiet(), BRIEF) && exceeds(since(changeNanos), BRIEF))) {
            changeNanos = System.nanoTime();
        }
    }

    /** Waits until the step is complete, and records it. */
    private Plan.Status settle(Run.Action action, String title)
            throws IOException, InterruptedException, SupervisedOperator.Exited {
        Settling settling = new Settling(plan, runner.limits);
        long settlingNanos = changeNanos;
        long pollNanos = changeNanos;
        long stalledNanos = changeNanos;
        while (true) {
            operator.supervise();
            despiteWebhooks(this::continueDeletion);
            if (settlingNanos != changeNanos) {
                settling = new Settling(plan, runner.limits);
                settlingNanos = changeNanos;
            }
            // The operator cannot react while its events are delayed, or while the machine stalls.
            if (runner.traffic.watches.hasDelayedEvents() || exceeds(since(pollNanos), STALL)) {
                stalledNanos = System.nanoTime();
            }
            pollNanos = System.nanoTime();
            Duration quiet = Collections.min(List.of(log.sinceWrite(), since(changeNanos), since(stalledNanos),
                    operator.sinceDisturbance(), runner.traffic.clusterQuiet()));
            if (operator.injector.isHolding()) {
                if (exceeds(since(changeNanos), HOLD_MAX) || exceeds(quiet, HOLD_MIN)) {
                    operator.injector.release();
                }
            } else if (deletion == null || !deletion.hasScheduledAction()) {
                Optional<Reading> last = poll(settling, action, title, quiet);
                if (last.isPresent()) {
                    steps.add(last.get().step);
                    return last.get().state.status();
                }
            }
            Thread.sleep(exceeds(quiet, HOLD_MAX) ? IDLE : exceeds(quiet, BRIEF) ? BRIEF : POLL_INTERVAL);
        }
    }

    /** Returns the reading with which the step ends; empty if it continues. */
    private Optional<Reading> poll(Settling settling, Run.Action action, String title, Duration quiet) {
        long now = since(changeNanos).toMillis();
        Settling.Activity activity = new Settling.Activity(now, now - log.sinceWrite().toMillis(),
                now - quiet.toMillis(),
                isBusy(), log.mostWritesInStep());
        SingletonSupplier<Reading> reading = SingletonSupplier.of(() -> read(action, title, true, quiet));
        return switch (settling.decide(activity, () -> reading.obtain().state)) {
            case WAIT -> Optional.empty();
            case SETTLED -> Optional.of(reading.obtain());
            case KEEPS_WRITING -> Optional.of(read(action, title, false, quiet));
            case TIMED_OUT -> {
                observer.gaps.add(describeTimeout(reading.obtain().state, now));
                yield Optional.of(reading.obtain());
            }
        };
    }

    private Reading read(Run.Action action, String title, boolean settled, Duration quiet) {
        List<ObjectNode> pods = runner.objects.newPods();
        Run.Step step = observer.step(action, title, settled, pods);
        Plan.Status status = plan.goal()
                .assess(observer.run(Stream.concat(steps.stream(), Stream.of(step)).toList(), ""));
        return new Reading(step,
                new Settling.State(status == Plan.Status.REACHED && !hasReacted(quiet) ? Plan.Status.OPEN : status,
                        pods.stream().anyMatch(pod -> Readiness.ofPod(pod).isPresent()),
                        pods.stream().anyMatch(Readiness::isInGracePeriod)));
    }

    private boolean hasReacted(Duration quiet) {
        return plan.fault().equals(Fault.NONE)
                ? exceeds(quiet, REACTION)
                : operator.hasReconnected() && exceeds(operator.sinceDisturbance(), REACTION)
                        && exceeds(operator.recording.transfers.sinceWatchOpened(), BRIEF);
    }

    private String describeTimeout(Settling.State state, long millis) {
        if (state.hasTerminatingPods() && millis > Settling.MAX_GRACE_MILLIS) {
            return "a pod was still in its grace period after " + Settling.MAX_GRACE_MILLIS / 1000 + " s";
        }
        String limit = "a step reached the limit of --wait, while ";
        if (!exceeds(runner.traffic.clusterQuiet(), plan.quietPeriod())) {
            return limit + "the cluster was still changing " + runner.traffic.lastClusterWrite();
        }
        return limit + (isBusy()
                ? "the operator was still busy"
                : "the operator was delayed by a fault or an overloaded machine");
    }

    private boolean isBusy() { return plan.measuring() && !exceeds(operator.sinceBusy(), IDLE); }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private static boolean exceeds(Duration duration, Duration limit) {
        return duration.compareTo(limit) > 0;
    }
}
