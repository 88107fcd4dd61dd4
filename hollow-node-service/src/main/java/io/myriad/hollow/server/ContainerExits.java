package io.myriad.hollow.server;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerReplay;
import io.myriad.hollow.command.Ending;
import io.myriad.interpreter.limit.Slot;

/** Reports the exits of containers that sessions cause, and that a node therefore cannot predict. Thread-safe. */
final class ContainerExits {
    /** A session's files are checked against the commands of at most this many containers. */
    private static final int CONTAINERS_MAX = 8;
    private static final int TERMINATED = 143;

    private final PodReader objects;
    private final LiveContainers containers;
    private final InstantSource clock;
    private final ScheduledExecutorService timer;
    private final Executor threads;
    private volatile KubeletServer.ExitListener listener = (node, podUid, container, exitCode) -> {};

    ContainerExits(PodReader objects, LiveContainers containers, InstantSource clock, ScheduledExecutorService timer,
            Executor threads) {
        this.objects = objects;
        this.containers = containers;
        this.clock = clock;
        this.timer = timer;
        this.threads = threads;
    }

    void reportTo(KubeletServer.ExitListener to) {
        listener = to;
    }

    /** Makes a container exit at the given time, unless it has ended by then. */
    void exit(JsonNode pod, LiveContainer container, Instant time, int code) {
        String node = pod.path("spec").path("nodeName").asString("");
        String uid = pod.path("metadata").path("uid").asString("");
        container.exitAt(time, () -> timer.schedule(
                () -> threads.execute(() -> listener.exited(node, uid, container.name, code)),
                Duration.between(clock.instant(), time).toMillis(), TimeUnit.MILLISECONDS));
    }

    /** Sends SIGTERM to a container's command. An unknown program is assumed to exit with 143, as when its pod is deleted. */
    void terminate(JsonNode pod, LiveContainer container, Slot slot, LongPredicate memory) {
        Instant now = clock.instant();
        Ending reaction = new ContainerReplay(container.replay(pod), objects, slot::checkpoint, memory)
                .terminate(Duration.between(container.run.started(), now).toMillis());
        if (reaction instanceof Ending.Exit exit) {
            exit(pod, container, now.plusMillis(exit.millis()), exit.code());
        } else if (reaction instanceof Ending.Unknown) {
            exit(pod, container, now, TERMINATED);
        }
    }

    /** Lets the commands of a pod's running containers react to the files that a session has written. */
    void filesChanged(JsonNode pod, Slot slot) {
        Stream.of("containers", "initContainers").flatMap(list -> pod.path("spec").path(list).valueStream())
                .filter(ContainerReplay::hasCommand).map(spec -> spec.path("name").asString(""))
                .filter(name -> ContainerRun.isRunning(pod, name) && !ContainerAnnotations.setsExit(pod, name))
                .limit(CONTAINERS_MAX).forEach(name -> reconsider(pod, name, slot));
    }

    private void reconsider(JsonNode pod, String name, Slot slot) {
        ContainerRun run = ContainerRun.find(pod, name, false);
        LiveContainer container = containers.open(pod, name, run);
        if (ending(container.replay(pod), slot) instanceof Ending.Exit exit
                && !exit.equals(ending(run.replay(pod, name), slot))) {
            exit(pod, container, run.started().plusMillis(exit.millis()), exit.code());
        }
    }

    private Ending ending(ContainerReplay.Run run, Slot slot) {
        return new ContainerReplay(run, objects, slot::checkpoint, bytes -> true).ending();
    }
}
