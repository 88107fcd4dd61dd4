package io.myriad.hollow.command;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Timestamps;
import io.myriad.hollow.command.ContainerMounts.Layer;
import io.myriad.hollow.command.ContainerPrediction.Start;
import io.myriad.hollow.preflight.ContainerChecks;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.Volume;

/**
 * Runs all containers of a pod in virtual time, one after the other. The volumes keep the time of each write, so a
 * container sees what the earlier ones had written by then. If a later container writes what an earlier one may have
 * waited for, all are run again. Not thread-safe.
 */
final class PodPrediction {
    /** The work limit of a pod. Once it is spent, the remaining commands are not run. */
    private static final long WORK_MAX = 4 * CommandRun.WORK_MAX;
    /** Later runs of a container are assumed to be like the last of these. */
    static final int RUNS_MAX = 16;
    private static final int PASSES_MAX = 4;
    /** The assumed time until something happens that the commands do not determine. */
    private static final long LATER_MILLIS = Duration.ofDays(1).toMillis();
    private static final long BACK_OFF_MILLIS = 10_000;
    private static final long BACK_OFF_MILLIS_MAX = 300_000;

    final JsonNode pod;
    final List<ContainerView> containers;
    final ContainerChecks checks;
    /** Whether a decision or a message depends on a value that differs between pods. */
    boolean needsPod;
    private final Runnable checkpoint;
    private final LongPredicate memory;
    /** The budget for the containers' environments and files. */
    private final Budget budget;
    private final Budget.Holding fileMemory;
    private final List<Budget> openBudgets = new ArrayList<>();
    private final Map<String, Volume> volumes = new HashMap<>();
    private final Instant origin;
    private long spent;

    /**
     * @param objects null for a prediction that all pods with this spec share
     * @param memory reserves memory; see {@link Budget}
     */
    PodPrediction(JsonNode pod, @Nullable ObjectSource objects, Runnable checkpoint, LongPredicate memory) {
        this.pod = pod;
        this.checks = new ContainerChecks(pod.path("spec"));
        this.checkpoint = checkpoint;
        this.memory = memory;
        this.budget = new Budget(WORK_MAX, checkpoint, memory);
        this.fileMemory = budget.hold();
        this.containers = PodInputs.containers(pod.path("spec"))
                .map(container -> new ContainerView(objects, pod, container, budget)).toList();
        JsonNode created = pod.path("metadata").path("creationTimestamp");
        this.origin = created.isString() ? Timestamps.parse(created.asString()) : Instant.EPOCH;
    }

    // ---- limits

    /** Returns the budget for one process, whose work counts against the pod's limit. */
    Budget newBudget(long workMax) {
        Budget own = new Budget(workMax, checkpoint, memory);
        openBudgets.add(own);
        return own;
    }

    void charge(long work) {
        spent += work;
    }

    /** Returns the work so far. Call it only between processes. */
    private long spent() {
        openBudgets.forEach(own -> spent += own.spent());
        openBudgets.clear();
        return spent + budget.spent();
    }

    boolean isExhausted() { return spent() >= WORK_MAX; }

    /** Charges the memory of files. */
    boolean reserve(long bytes) {
        fileMemory.add(bytes);
        return true;
    }

    // ---- volumes

    Layer volumes() {
        return name -> volumes.computeIfAbsent(name, absent -> new Volume(this::reserve));
    }

    /** Returns copies of the volumes as they would be if a container had not run from the given start on. */
    Layer volumesBefore(Start start) {
        Map<String, Volume> copies = new HashMap<>();
        return name -> copies.computeIfAbsent(name, absent -> {
            Volume copy = volumes().apply(name).copy();
            charge(4L * copy.undo(start.index(), start.podMillis()));
            return copy;
        });
    }

    // ---- containers

    private int count(String list) {
        return pod.path("spec").path(list).size();
    }

    private boolean isInit(int index) {
        return index < count("initContainers");
    }

    private boolean isEphemeral(int index) {
        return index >= count("initContainers") + count("containers");
    }

    /** Whether the next containers wait for this one to succeed. */
    private boolean isAwaited(int index) {
        return isInit(index) && !restartPolicy(index).equals("Always");
    }

    /**
     * Whether a run finds only the predicted files in the volumes, also if its start is retried: the containers that
     * write to them have ended before it, without waiting for a session.
     */
    boolean areWritesKnown(Start start) {
        budget.spend((long) containers.size() * count("volumes"));
        return start.podMillis() < LATER_MILLIS && IntStream.range(0, containers.size())
                .allMatch(i -> i == start.index() || isAwaited(i)
                        || !ContainerMounts.sharesFiles(pod, containers.get(i).spec));
    }

    /** Returns the effective restart policy of a container. */
    String restartPolicy(int index) {
        String ofPod = pod.path("spec").path("restartPolicy").asString("Always");
        String inherited = isEphemeral(index) ? "Never" : isInit(index) && ofPod.equals("Always") ? "OnFailure" : ofPod;
        return containers.get(index).spec.path("restartPolicy").asString(inherited);
    }

    /** Returns the successive runs of each container; none if the work limit was reached before it. */
    List<List<ContainerPrediction>> run() {
        List<List<ContainerPrediction>> runs = pass();
        for (int pass = 1; pass < PASSES_MAX && readsBeforeWrite(runs) && spent() < WORK_MAX / 2; pass++) {
            List<List<Ending>> before = endings(runs);
            runs = pass();
            if (endings(runs).equals(before)) {
                break;
            }
        }
        return runs;
    }

    private static List<List<Ending>> endings(List<List<ContainerPrediction>> runs) {
        return runs.stream().map(own -> own.stream().map(ContainerPrediction::ending).toList()).toList();
    }

    private boolean readsBeforeWrite(List<List<ContainerPrediction>> runs) {
        boolean read = false;
        for (int i = 0; i < runs.size() && !isEphemeral(i); i++) {
            if (read && runs.get(i).stream().anyMatch(ContainerPrediction::writesShared)) {
                return true;
            }
            read |= !isAwaited(i) && runs.get(i).stream().anyMatch(ContainerPrediction::readsShared);
        }
        return false;
    }

    private List<List<ContainerPrediction>> pass() {
        List<List<ContainerPrediction>> runs = new ArrayList<>();
        long millis = 0;
        for (int i = 0; i < containers.size(); i++) {
            List<ContainerPrediction> own = isExhausted()
                    ? List.of()
                    : runs(i, isEphemeral(i) ? millis + LATER_MILLIS : millis);
            runs.add(own);
            if (isAwaited(i) && !own.isEmpty()) {
                millis = end(own.getLast());
            }
        }
        return runs;
    }

    private static long end(ContainerPrediction run) {
        return run.start.podMillis() + switch (run.ending()) {
            case Ending.Exit exit -> exit.millis();
            case Ending.Never _,Ending.AwaitsStdin _ -> LATER_MILLIS;
            case Ending.Unknown _,Ending.StartError _ -> 0;
        };
    }

    private List<ContainerPrediction> runs(int index, long firstMillis) {
        for (Volume volume : volumes.values()) {
            charge(1 + volume.undo(index, 0));
        }
        List<ContainerPrediction> runs = new ArrayList<>();
        long millis = firstMillis;
        while (true) {
            Start start = new Start(containers.get(index), index, runs.size(), millis, origin.plusMillis(millis));
            ContainerPrediction run = new ContainerPrediction(this, start, volumes(), null).checkAndRun(false);
            runs.add(run);
            if (runs.size() == RUNS_MAX || !run.mayVary() || !restarts(run) || isExhausted()) {
                return runs;
            }
            millis = end(run)
                    + (runs.size() == 1 ? 1 : Math.min(BACK_OFF_MILLIS << (runs.size() - 2), BACK_OFF_MILLIS_MAX));
        }
    }

    private boolean restarts(ContainerPrediction run) {
        JsonNode spec = run.start.view().spec;
        String policy = restartPolicy(run.start.index());
        if (run.ending() instanceof Ending.Exit exit) {
            return policy.equals("Always") || (policy.equals("OnFailure") && exit.code() != 0)
                    || spec.has("restartPolicyRules");
        }
        return run.start.number() == 0 && run.writesShared() && run.ending().equals(Ending.NEVER)
                && (spec.has("livenessProbe") || spec.has("startupProbe"));
    }
}
