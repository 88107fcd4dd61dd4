package io.myriad.hollow.container;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.myriad.hollow.model.Behavior;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.ContainerState;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.ReportedStatus;
import io.myriad.hollow.model.RestartRules;
import io.myriad.hollow.time.Millis;

/**
 * Orders the lives of a pod's containers. Init containers start one after the other, each once the previous one has
 * completed or, if that is a sidecar, has started. Regular containers follow. Sidecars stop last, in reverse order.
 */
public final class PodContainers {
    private enum Mode {
        RUNNING,
        /** The containers are being stopped for a RestartAllContainers rule. */
        RESTARTING_ALL,
        /** The containers are being stopped for good. */
        STOPPING,
        STOPPED
    }

    /** In the order of {@link PodSpec#containers}. */
    private List<ContainerLife> lives;
    private Mode mode = Mode.RUNNING;
    /** The number of init containers that no longer hold up the next container. */
    private int passed;
    /** When the init containers had first passed, or 0. */
    private long initializedAt;
    /** When the last restart of all containers began, or 0. */
    private long restartedAllAt;
    private boolean interrupted;

    /** Creates the containers of a pod, in the state that its status reports. */
    public PodContainers(PodView pod, PodSpec spec) {
        ContainerLife[] all = new ContainerLife[spec.containers().size()];
        boolean ran = pod.startedMillis() > 0 || pod.phase().equals("Running");
        for (int i = 0; i < all.length; i++) {
            Container container = spec.containers().get(i);
            all[i] = new ContainerLife(container, spec);
            ReportedStatus.Entry reported = pod.reported().find(container.name());
            if (reported == null && pod.startedMillis() > 0 && container.kind() != Container.Kind.EPHEMERAL) {
                reported = implied(container, pod.startedMillis());
            }
            if (reported != null) {
                all[i].adopt(reported, spec);
            }
            ran |= container.kind() == Container.Kind.REGULAR && all[i].hasRun();
        }
        lives = List.of(all);
        while (ran && passed < spec.initCount()
                && (all[passed].hasSucceeded() || (isSidecar(all[passed]) && all[passed].hasRun()))) {
            passed++;
        }
        initializedAt = ran ? Math.max(1, Math.max(pod.startedMillis(), pod.startTimeMillis())) : 0;
    }

    /** Returns the status of a container in a pod whose regular containers have run since the given time. */
    private static ReportedStatus.Entry implied(Container container, long started) {
        return new ReportedStatus.Entry(container.name(), container.kind() == Container.Kind.INIT
                ? new ContainerState.Terminated(0, "Completed", "", 0, started, started)
                : new ContainerState.Running(started), null, 0, true, true);
    }

    // ---- state

    public List<ContainerLife> all() {
        return lives;
    }

    /** Whether the containers are being stopped for good, or have been. */
    public boolean areEnding() {
        return mode == Mode.STOPPING || mode == Mode.STOPPED;
    }

    public boolean haveEnded() {
        return mode == Mode.STOPPED;
    }

    /** Whether the pod has ended while it was pending, without a failure of its containers. */
    public boolean wereInterrupted() {
        return interrupted;
    }

    public boolean areRestartingAll() {
        return mode == Mode.RESTARTING_ALL;
    }

    /** Returns when the init containers had first completed, or 0. */
    public long initializedAt() {
        return initializedAt;
    }

    /** Returns when the last restart of all containers began, or 0. */
    public long restartedAllAt() {
        return restartedAllAt;
    }

    /** Whether all regular containers and sidecars are ready. */
    public boolean areReady() {
        return every(Container.Kind.REGULAR, ContainerLife::isReady)
                && every(Container.Kind.SIDECAR, ContainerLife::isReady);
    }

    /** Whether the status shows all regular containers as running. */
    public boolean areRunning() {
        return every(Container.Kind.REGULAR, life -> life.isRunning() && !life.isInPostStart());
    }

    /** Returns the pod's phase, as far as the containers decide it. */
    public String phase() {
        if (mode == Mode.STOPPED) {
            return every(Container.Kind.REGULAR, ContainerLife::hasSucceeded) ? "Succeeded" : "Failed";
        }
        return every(Container.Kind.REGULAR, ContainerLife::hasRun)
                && every(Container.Kind.INIT, life -> life.hasRun() && !life.isRunning()) ? "Running" : "Pending";
    }

    private boolean every(Container.Kind kind, Predicate<ContainerLife> test) {
        for (int i = 0; i < lives.size(); i++) {
            if (lives.get(i).spec().kind() == kind && !test.test(lives.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSidecar(ContainerLife life) {
        return life.spec().kind() == Container.Kind.SIDECAR;
    }

    /** Returns when the annotations have the pod evicted, or {@link Millis#NEVER}. */
    public long evictionTime(Behavior behavior) {
        if (behavior.fault() != Behavior.Fault.EVICTION) {
            return Millis.NEVER;
        }
        return lives.stream().filter(life -> behavior.appliesTo(life.spec()))
                .mapToLong(life -> life.state() instanceof ContainerState.Running running
                        ? running.started() + behavior.runMillis()
                        : Millis.NEVER)
                .min().orElse(Millis.NEVER);
    }

    // ---- running

    /**
     * Takes the steps that are due.
     *
     * @param mayStart whether the pod has a sandbox in which containers can start
     */
    public void sync(boolean mayStart, SyncPass sync) {
        if (mode == Mode.RUNNING) {
            addEphemeral(sync.spec());
            run(mayStart, sync);
            sync.wakeAt(mode == Mode.RUNNING ? evictionTime(sync.spec().behavior()) : Millis.NEVER);
        }
        if ((mode == Mode.RESTARTING_ALL || mode == Mode.STOPPING) && syncStops(sync)) {
            if (mode == Mode.STOPPING) {
                finish(sync);
            } else if (sync.isDue(restartedAllAt + SyncPass.PERIOD_MILLIS)) {
                lives.stream().filter(PodContainers::takesPartInRestart).forEach(life -> life.remove(sync));
                passed = 0;
                mode = Mode.RUNNING;
                sync.change();
            }
        }
    }

    private void addEphemeral(PodSpec spec) {
        if (spec.containers().size() > lives.size()) {
            lives = Stream.concat(lives.stream(),
                    spec.containers().stream().skip(lives.size()).map(added -> new ContainerLife(added, spec)))
                    .toList();
        }
    }

    private void run(boolean mayStart, SyncPass sync) {
        PodSpec spec = sync.spec();
        // A kubelet starts containers one at a time, so a postStart hook holds up those that follow.
        boolean free = mayStart;
        boolean restartAll = false;
        for (int i = 0; i < lives.size(); i++) {
            ContainerLife life = lives.get(i);
            boolean isNext = Math.min(i, spec.initCount()) <= passed || !takesPartInRestart(life);
            life.sync(i < spec.containers().size() ? spec.containers().get(i) : life.spec(),
                    free && isNext && !restartAll, sync);
            free &= !life.isInPostStart() && !sync.awaitsLookup();
            restartAll |= life.action() == RestartRules.Action.RESTART_ALL;
            if (i == passed && i < spec.initCount() && (isSidecar(life) ? life.isStarted() : life.hasSucceeded())) {
                passed++;
            }
        }
        if (initializedAt == 0 && passed == spec.initCount()) {
            initializedAt = sync.now();
        }
        if (restartAll) {
            restartAll(sync);
            return;
        }
        if (hasNamedContainerFinished(spec.behavior().container())) {
            lives.forEach(life -> life.exitWithNamedContainer(sync));
        }
        if (every(Container.Kind.REGULAR, ContainerLife::isFinished)
                || hasInitFailed()) {
            stop(spec.graceMillis(), sync);
        }
    }

    private boolean hasInitFailed() {
        return !every(Container.Kind.INIT, life -> life.hasSucceeded() || !life.isFinished());
    }

    private boolean hasNamedContainerFinished(String name) {
        return !name.isEmpty() && lives.stream().anyMatch(life -> life.spec().name().equals(name) && life.isFinished());
    }

    private static boolean takesPartInRestart(ContainerLife life) {
        return life.spec().kind() != Container.Kind.EPHEMERAL;
    }

    private void restartAll(SyncPass sync) {
        mode = Mode.RESTARTING_ALL;
        restartedAllAt = sync.now();
        lives.stream().filter(PodContainers::takesPartInRestart).forEach(life -> life.stop("killing", 0, sync));
        sync.change();
    }

    // ---- changes

    public void annotationsChanged(PodSpec spec) {
        lives.forEach(life -> life.annotationsChanged(spec));
    }

    /** Ends the named container, if it is running, with an exit code that its command did not determine. */
    public void exit(String container, int exitCode, SyncPass sync) {
        for (ContainerLife life : lives) {
            if (life.spec().name().equals(container) && life.exit(ContainerExit.of(sync.now(), exitCode), sync)) {
                sync.change();
            }
        }
    }

    /** Loses all processes, because the node has rebooted. If the pod goes on, it is initialized again. */
    public void reboot(SyncPass sync) {
        lives.forEach(life -> life.reboot(sync));
        if (mode == Mode.RUNNING && !every(Container.Kind.REGULAR, ContainerLife::isFinished)) {
            lives.stream().filter(life -> life.spec().kind() == Container.Kind.INIT).forEach(life -> life.rerun(sync));
            passed = 0;
        }
        sync.change();
    }

    // ---- stopping

    /** Begins to stop all containers for good. */
    public void stop(long graceMillis, SyncPass sync) {
        if (mode != Mode.STOPPED) {
            mode = Mode.STOPPING;
            for (ContainerLife life : lives) {
                life.stop("Stopping container " + life.spec().name(), graceMillis, sync);
            }
        }
    }

    /** Ends all containers for good with SIGKILL. */
    public void kill(SyncPass sync) {
        stop(0, sync);
        lives.forEach(life -> life.exit(ContainerExit.of(sync.now(), ContainerExit.KILLED), sync));
    }

    /** Advances the stops and returns whether all are complete. A kubelet reports no exit before that. */
    private boolean syncStops(SyncPass sync) {
        boolean laterStopped = true;
        boolean allStopped = true;
        for (ContainerLife life : lives.reversed()) {
            life.syncProcess(!isSidecar(life) || laterStopped || mode == Mode.RESTARTING_ALL, sync);
            laterStopped &= !life.isRunning() || !takesPartInRestart(life);
            allStopped &= !life.isRunning();
        }
        return mode == Mode.RESTARTING_ALL ? laterStopped : allStopped;
    }

    private void finish(SyncPass sync) {
        mode = Mode.STOPPED;
        interrupted = !every(Container.Kind.REGULAR, ContainerLife::hasRun) && !hasInitFailed();
        boolean initialized = initializedAt > 0 || sync.spec().initCount() == 0;
        for (ContainerLife life : lives) {
            life.finish(life.spec().kind() == Container.Kind.REGULAR ? initialized : life.hasRun());
        }
        sync.change();
    }
}
