package io.myriad.system.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

import io.myriad.system.MyriadCommand;

import static io.myriad.system.faults.Waits.require;

/** Begins and heals the faults of one episode. */
final class Injector {
    private static final List<String> SYNC_FAILPOINTS = List.of("/walBeforeSync", "/beforeCommit");
    private static final String NEW_KEY = "  providers:\n  - aescbc: {keys: [{name: key-%d, secret: '"
            + Base64.getEncoder().encodeToString(new byte[32]) + "'}]}\n";

    private final FaultyCluster cluster;
    private final Processes processes;
    private final Network network;
    private final Disks disks;
    private final History history;
    private final Waits waits;
    private final Workload workload;
    private final Optional<Backup> backup;
    private final RandomGenerator random;
    private final AtomicInteger rolled = new AtomicInteger();
    /** The operator's commands, which go on while the other faults begin and end. */
    private Optional<FutureTask<Integer>> rollingRestart = Optional.empty();
    private Optional<FutureTask<Boolean>> restore = Optional.empty();
    private Optional<FutureTask<Boolean>> maintenance = Optional.empty();
    private final Queue<String> commands = new ArrayDeque<>();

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
            case Fault.RollingRestart restart -> rollingRestart = inBackground(() -> roll(restart.order()));
            case Fault.Restore _ -> {
                waits.beginReset();
                restore = inBackground(() -> tryRestore("1m"));
            }
            case Fault.Maintenance job -> {
                commands.addAll(job.commands());
                maintenance = inBackground(this::tryCommands);
            }
            case Fault.Encryption encryption -> addKeyOnlyTo(encryption.server());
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
            case Fault.Encryption encryption -> {
                Files.delete(processes.encryptionFile(otherThan(encryption.server())));
                restart(otherThan(encryption.server()));
            }
            case Fault.FileLoss _,Fault.RollingRestart _,Fault.Restore _,Fault.OldEncoding _,Fault.Maintenance _ -> {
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

    private void addKeyOnlyTo(Instance server) throws IOException {
        Path keys = cluster.directory().resolve("pki/encryption.yaml");
        Files.copy(keys, processes.encryptionFile(otherThan(server)));
        restart(otherThan(server));
        Path changed = Files.writeString(keys.resolveSibling("encryption.new"),
                Files.readString(keys).replace("  providers:\n", NEW_KEY.formatted(random.nextInt(Integer.MAX_VALUE))));
        Files.move(changed, keys, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Instance otherThan(Instance server) {
        return Instance.SERVERS.get(1 - Instance.SERVERS.indexOf(server));
    }

    private void restart(Instance instance) throws IOException {
        processes.hold(instance);
        processes.release(instance);
    }

    /** Runs the remaining commands of a job until one fails, and returns whether all have succeeded. */
    private boolean tryCommands() throws IOException, InterruptedException {
        for (; !commands.isEmpty(); commands.remove()) {
            MyriadCommand.Result result = cluster.myriad().call((commands.element() + " --wait=2m").split(" ", -1));
            history.note(commands.element() + ": " + result);
            if (result.exitCode() != 0) {
                return false;
            }
            cluster.loadCredentials();
        }
        return true;
    }

    /** Waits for the end of a job, and repeats its command if another fault has made that fail. */
    void finishMaintenance() throws InterruptedException, ExecutionException {
        if (maintenance.isPresent() && !maintenance.get().get()) {
            waits.until("the job is finished", () -> require(tryCommands(), commands.peek() + " fails"));
        }
    }

    private int roll(List<Instance> order) throws IOException, InterruptedException {
        for (Instance instance : order) {
            history.note("terminating: " + instance);
            Optional<ProcessHandle> old = processes.terminate(instance);
            while (old.filter(ProcessHandle::isAlive).isPresent() || !isReady(instance)) {
                history.pace(300);
            }
            rolled.incrementAndGet();
        }
        return rolled.get();
    }

    private boolean isReady(Instance instance) throws InterruptedException {
        try {
            cluster.requireReady(instance);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean tryRestore(String wait) throws IOException, InterruptedException {
        MyriadCommand.Result result = backup.orElseThrow().restore(wait);
        history.note("restore: " + result);
        return result.exitCode() == 0;
    }

    private static <T> Optional<FutureTask<T>> inBackground(Callable<T> operation) {
        FutureTask<T> task = new FutureTask<>(operation);
        Thread.ofVirtual().start(task);
        return Optional.of(task);
    }

    /** Waits for the end of a rolling restart, with a minute for each process. */
    void finishRollingRestart() throws InterruptedException, ExecutionException {
        if (rollingRestart.isPresent()) {
            FutureTask<Integer> task = rollingRestart.get();
            while (!task.isDone()) {
                int before = rolled.get();
                waits.until("the rolling restart proceeds",
                        () -> require(task.isDone() || rolled.get() > before, "step " + (before + 1) + " still waits"));
            }
            task.get();
        }
    }

    /** Ends a rolling restart that cannot finish. */
    void cancelRollingRestart() {
        rollingRestart.ifPresent(task -> task.cancel(true));
    }

    /** Waits for the end of a restore, and repeats it if another fault has made it fail. */
    void finishRestore() throws InterruptedException, ExecutionException {
        if (restore.isPresent() && !restore.get().get()) {
            waits.until("the snapshot is restored", () -> require(tryRestore("4m"), "the command fails"));
        }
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
