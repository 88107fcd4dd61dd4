package io.myriad.system.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

import io.myriad.system.MyriadCommand;
import io.myriad.system.faults.Event.Write;

import static io.myriad.system.faults.Waits.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Runs the episodes of one seed on a healthy cluster, and leaves it healthy. A violation throws an AssertionError. */
final class SeedRun {
    private static final String REMEDY = "--force-new-cluster";

    private final FaultyCluster cluster;
    private final long seed;
    private final History history;
    private final Waits waits;
    private final Workload workload;

    private SeedRun(FaultyCluster cluster, long seed, History history, Workload workload) {
        this.cluster = cluster;
        this.seed = seed;
        this.history = history;
        this.workload = workload;
        waits = new Waits(history);
    }

    static void run(FaultyCluster cluster, long seed, History history)
            throws IOException, InterruptedException, ExecutionException {
        try (Workload workload = new Workload(cluster, "seed-" + seed, history)) {
            new SeedRun(cluster, seed, history, workload).runEpisodes();
        }
    }

    private void runEpisodes() throws IOException, InterruptedException, ExecutionException {
        waits.until("the workload is installed", workload::install);
        workload.start(seed);
        Members members = converge();
        for (Episode episode : Schedule.of(seed)) {
            inject(episode, members);
            Members before = members;
            members = converge();
            Waits.fail(members.violationsAfter(before, episode));
        }
        workload.close();
        Waits.fail(Checks.finalViolations(history.events(), history.now()));
        waits.until("the workload is deleted", workload::uninstall);
    }

    private void inject(Episode episode, Members before) throws IOException, InterruptedException, ExecutionException {
        Optional<Fault.FileLoss> quorumLoss = episode.find(Fault.FileLoss.class).filter(Fault.FileLoss::losesQuorum);
        boolean restores = episode.find(Fault.Restore.class).isPresent();
        boolean lacksSurvivor = quorumLoss.filter(loss -> loss.damage().size() == Instance.STORES.size()).isPresent();
        Optional<Backup> backup = restores || lacksSurvivor ? Optional.of(Backup.save(cluster)) : Optional.empty();
        if (backup.isPresent()) {
            // The snapshot must lack some acknowledged write.
            awaitWrite(Instance.APISERVER_1, waits.deadline());
        }
        Map<Instance, Long> logged = new EnumMap<>(Instance.class);
        for (Instance member : Instance.STORES) {
            logged.put(member, Files.size(cluster.log(member)));
        }
        Injector injector = new Injector(cluster, history, waits, workload, backup, seed);
        waits.until("a rollout has begun", () -> workload.beginRollout(workload.clients().getFirst()));
        for (Fault fault : episode.faults()) {
            injector.begin(fault);
            LoadClock.pass(episode.gapMillis());
        }
        LoadClock.pass(episode.holdMillis());
        requireService(episode);
        for (Fault fault : episode.healing()) {
            injector.heal(fault);
            LoadClock.pass(episode.gapMillis());
        }
        Optional<Fault.SlowDisk> slowDisk = episode.find(Fault.SlowDisk.class);
        if (slowDisk.isPresent()) {
            injector.endSyncDelay(slowDisk.get());
        }
        if (quorumLoss.isPresent()) {
            injector.cancelRollingRestart();
            recover(quorumLoss.get(), injector, before, backup, logged);
        } else {
            injector.finishRollingRestart();
            injector.finishRestore();
            injector.finishMaintenance();
        }
        if (backup.isPresent()) {
            waits.endReset(backup.get().revision(), true);
        }
    }

    /** While the faults last, the intact part of the cluster works, and each watch follows or ends. */
    private void requireService(Episode episode) throws InterruptedException {
        long deadline = waits.deadline();
        for (Instance server : episode.writableServers()) {
            awaitWrite(server, deadline);
        }
        if (episode.allowsRollouts()) {
            Client client = workload.clients().get(Instance.SERVERS.indexOf(episode.writableServers().getFirst()));
            waits.until("a rollout has begun under faults", deadline, () -> workload.beginRollout(client));
            waits.until("the rollout is complete under faults", () -> workload.requireRolledOut(client));
        }
        if (episode.find(Fault.Restore.class).isEmpty()
                && episode.find(Fault.FileLoss.class).filter(Fault.FileLoss::leavesNothing).isEmpty()) {
            long version = lastWatchedWrite();
            for (Client client : workload.clients()) {
                if (!episode.faults().contains(new Fault.Pause(client.server()))) {
                    waits.until("the watch of " + client.server() + " follows or ends", () -> require(
                            !client.isWatching() || client.watchedVersion() >= version, "it is behind"));
                }
            }
        }
    }

    private long lastWatchedWrite() {
        return Checks.all(history.events(), Write.class).filter(write -> write.key().startsWith(WatchCheck.WATCHED))
                .toList().getLast().value().version();
    }

    private void awaitWrite(Instance server, long deadline) throws InterruptedException {
        long since = history.now();
        waits.until(server + " accepts writes", deadline, () -> require(Checks.all(history.events(), Write.class)
                .anyMatch(write -> write.began() > since && write.server() == server), "none was acknowledged"));
    }

    /** Without a quorum's data, the members name the remedy. The operator continues from a survivor or a snapshot. */
    private void recover(Fault.FileLoss loss, Injector injector, Members before, Optional<Backup> backup,
            Map<Instance, Long> logged) throws IOException, InterruptedException {
        if (!loss.leavesNothing()) {
            for (Instance member : loss.impaired()) {
                waits.until(member + " names the remedy", () -> require(
                        Files.readString(cluster.log(member), ISO_8859_1).indexOf(REMEDY,
                                logged.getOrDefault(member, 0L).intValue()) >= 0,
                        "its log lacks " + REMEDY));
            }
            waits.beginReset();
        }
        if (backup.isEmpty()) {
            history.note(cluster.myriad().run("recover"));
            waits.endReset(before.revision(), false);
            return;
        }
        if (!loss.leavesNothing()) {
            injector.reinstall();
        }
        if (awaitMembers(waits.deadline()).clusterId().equals(before.clusterId())) {
            throw new AssertionError("old identity: a new cluster has the ID of the lost one");
        }
        MyriadCommand.Result restored = backup.get().restore("4m");
        if (restored.exitCode() != 0) {
            throw new AssertionError("the restore into a new cluster fails: " + restored.output());
        }
    }

    /** Within a minute, all processes are ready, each server is current, and the workload has rolled out. */
    private Members converge() throws InterruptedException {
        long deadline = waits.deadline();
        for (Instance instance : Instance.ALL) {
            waits.until(instance + " is ready", deadline, () -> cluster.requireReady(instance));
        }
        for (Instance server : Instance.SERVERS) {
            awaitWrite(server, deadline);
        }
        long version = lastWatchedWrite();
        for (Client client : workload.clients()) {
            waits.until(client.server() + " is current", deadline, () -> {
                require(client.isWatching() && client.watchedVersion() >= version, "its watch is behind");
                for (String resource : Workload.RECORDED_RESOURCES) {
                    client.list(resource);
                }
                client.listAllocations();
            });
        }
        waits.until("the rollout is complete", deadline, () -> workload.requireRolledOut(workload.clients().getLast()));
        Members members = awaitMembers(deadline);
        workload.requireRunning();
        waits.check();
        return members;
    }

    private Members awaitMembers(long deadline) throws InterruptedException {
        AtomicReference<Optional<Members>> members = new AtomicReference<>(Optional.empty());
        waits.until("three members vote", deadline, () -> members.set(Optional.of(Members.of(cluster))));
        history.note(members.get().orElseThrow().toString());
        return members.get().orElseThrow();
    }
}
