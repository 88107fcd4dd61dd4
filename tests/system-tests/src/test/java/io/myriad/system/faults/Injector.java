package io.myriad.system.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;

import static io.myriad.system.faults.Waits.require;

/** Begins and heals the faults of one episode. */
final class Injector {
    private static final List<String> SYNC_FAILPOINTS = List.of("/walBeforeSync", "/beforeCommit");
    private static final String ENCRYPTION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
              - resources: [secrets]
                providers: [{aescbc: {keys: [{name: first, secret: "%s"}]}}, {identity: {}}]
            """.formatted(Base64.getEncoder().encodeToString(new byte[32]));

    private final FaultyCluster cluster;
    private final Processes processes;
    private final Network network;
    private final Disks disks;
    private final History history;
    private final Waits waits;
    private final Workload workload;
    private final Optional<Backup> backup;
    private final RandomGenerator random;
    /** The operator's commands, which go on while the other faults are healed. */
    private final List<FutureTask<Boolean>> operations = new ArrayList<>();

    Injector(FaultyCluster cluster, History history, Waits waits, Workload workload, Optional<Backup> backup,
            long seed) {
        this.cluster = cluster;
        this.history = history;
        this.waits = waits;
        this.workload = workload;
        this.backup = backup;
        processes = cluster.processes();
        network = new Network(cluster);
        disks = new Disks(cluster);
        random = new SplittableRandom(seed);
    }

    void begin(Fault fault) throws IOException, InterruptedException {
        history.note("begin: " + fault);
        switch (fault) {
            case Fault.Kill kill -> hold(kill.victims());
            case Fault.Pause pause -> {
                history.add(time -> new Event.Paused(time, pause.victim(), true));
                processes.signal(pause.victim(), "STOP");
            }
            case Fault.Partition partition -> network.cut(partition);
            case Fault.SlowDisk disk -> setSyncDelay(disk.victim(), disk.syncMillis());
            case Fault.FullDisk disk -> {
                for (Instance member : disk.victims()) {
                    disks.fill(member, disk.freeMebibytes());
                }
            }
            case Fault.FileLoss loss -> lose(loss);
            case Fault.RollingRestart restart -> operate(() -> roll(restart.order()));
            case Fault.Restore _ -> {
                waits.beginReset();
                operate(this::tryRestore);
            }
            case Fault.Encryption encryption -> {
                for (Instance server : Instance.SERVERS) {
                    setEncryption(server, server == encryption.server());
                }
            }
            case Fault.OldEncoding _ -> waits.until("an owner has an old encoding", () -> {
                String name = workload.createOwned(workload.clients().getFirst(), "cronjobs", OldEncoding.CRON_JOB)
                        .at("/metadata/name").asString();
                OldEncoding.rewrite(cluster.gateway(Instance.STORE_1), workload.namespace(), name);
            });
        }
    }

    void heal(Fault fault) throws IOException, InterruptedException {
        history.note("heal: " + fault);
        switch (fault) {
            case Fault.Kill kill -> start(kill);
            case Fault.Pause pause -> {
                processes.signal(pause.victim(), "CONT");
                history.add(time -> new Event.Paused(time, pause.victim(), false));
            }
            case Fault.Partition partition -> network.heal(partition);
            case Fault.SlowDisk disk -> setSyncDelay(disk.victim(), 0);
            case Fault.FullDisk disk -> disk.victims().forEach(disks::makeRoom);
            case Fault.Encryption _ -> {
                for (Instance server : Instance.SERVERS) {
                    setEncryption(server, true);
                }
            }
            case Fault.FileLoss _, Fault.RollingRestart _, Fault.Restore _, Fault.OldEncoding _ -> {
                // The cluster has to cope with these by itself.
            }
        }
    }

    private void hold(List<Instance> victims) throws IOException {
        for (Instance victim : victims) {
            processes.hold(victim);
        }
    }

    private void start(Fault.Kill kill) throws IOException, InterruptedException {
        for (Instance victim : kill.victims()) {
            long logged = Files.size(cluster.log(victim));
            processes.release(victim);
            history.note("released: " + victim);
            if (victim != kill.victims().getLast() && !processes.isHeld(victim)) {
                waits.until(victim + " has started", () -> require(
                        cluster.listens(victim) || Files.size(cluster.log(victim)) > logged, "it has logged nothing"));
                LoadClock.pass(kill.gapMillis());
            }
        }
    }

    /** A member that is down or restarts has no delay. */
    private void setSyncDelay(Instance member, int millis) throws InterruptedException {
        try {
            for (String failpoint : SYNC_FAILPOINTS) {
                cluster.failpoints(member).send("PUT", failpoint, millis == 0 ? "off" : "sleep(" + millis + ")");
            }
        } catch (Endpoint.Refusal e) {
            throw new AssertionError(member + " rejects a failpoint", e);
        } catch (IOException e) {
            history.note(member + " does not take the delay of its disk: " + e);
        }
    }

    /** Ends the delay of a member that was paused when its disk was healed. */
    void endSyncDelay(Fault.SlowDisk disk) throws InterruptedException {
        setSyncDelay(disk.victim(), 0);
    }

    private void lose(Fault.FileLoss loss) throws IOException {
        hold(loss.impaired());
        if (loss.leavesNothing()) {
            waits.beginReset();
        } else if (loss.losesQuorum()) {
            history.add(Event.QuorumLost::new);
        }
        for (Map.Entry<Instance, Damage> entry : loss.damage().entrySet()) {
            disks.damage(entry.getKey(), entry.getValue(), random);
        }
        for (Instance member : loss.impaired()) {
            processes.release(member);
        }
    }

    private void setEncryption(Instance server, boolean enabled) throws IOException {
        Path file = processes.encryptionFile(server);
        if (Files.exists(file) != enabled) {
            processes.hold(server);
            if (enabled) {
                Files.writeString(file, ENCRYPTION);
            } else {
                Files.delete(file);
            }
            processes.release(server);
        }
    }

    private boolean roll(List<Instance> order) throws IOException, InterruptedException {
        for (Instance instance : order) {
            history.note("terminating: " + instance);
            Optional<ProcessHandle> old = processes.terminate(instance);
            while (old.filter(ProcessHandle::isAlive).isPresent() || !isReady(instance)) {
                LoadClock.pass(300);
            }
        }
        return true;
    }

    private boolean isReady(Instance instance) throws InterruptedException {
        try {
            cluster.requireReady(instance);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean tryRestore() throws IOException, InterruptedException {
        String failure = backup.orElseThrow().tryRestore("1m");
        history.note("restore: " + (failure.isEmpty() ? "done" : failure));
        return failure.isEmpty();
    }

    private void operate(Callable<Boolean> operation) {
        operations.add(new FutureTask<>(operation));
        Thread.ofVirtual().start(operations.getLast());
    }

    /** Waits for the operator's commands, and returns whether all have succeeded. */
    boolean awaitOperations() throws InterruptedException, ExecutionException {
        boolean succeeded = true;
        for (FutureTask<Boolean> operation : operations) {
            // A command may itself wait for a minute, and a rolling restart has three steps.
            waits.until("the operator's command has ended", history.now() + 3 * Waits.RECOVERY.toNanos(),
                    () -> require(operation.isDone(), "it still waits"));
            succeeded &= operation.get();
        }
        return succeeded;
    }

    /** Ends a rolling restart that cannot finish. */
    void cancelOperations() {
        operations.forEach(operation -> operation.cancel(true));
        operations.clear();
    }

    /** Empties all members, as a new installation does. */
    void reinstall() throws IOException {
        hold(Instance.STORES);
        for (Instance member : Instance.STORES) {
            disks.damage(member, Damage.EVERYTHING_DELETED, random);
        }
        for (Instance member : Instance.STORES) {
            processes.release(member);
        }
    }
}
