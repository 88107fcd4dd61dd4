package io.myriad.hollow.server;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.command.ContainerReplay;
import io.myriad.interpreter.limit.MemoryPool;

/** The state that sessions have left in one run of a container. Thread-safe. */
final class LiveContainer {
    final String name;
    final ContainerRun run;
    final SessionLog log;
    /** Whether a session is running the container's own command, or has run it to its end. */
    final AtomicBoolean commandStarted = new AtomicBoolean();
    private final WrittenFiles root;
    private final Function<String, WrittenFiles> volumes;
    private final Set<Runnable> sessions = new HashSet<>();
    private @Nullable Future<?> exit;
    private Instant exitTime = Instant.MAX;
    private boolean ended;

    LiveContainer(String name, ContainerRun run, MemoryPool memory, String namespace,
            Function<String, WrittenFiles> volumes) {
        this.name = name;
        this.run = run;
        this.log = new SessionLog(memory.open(namespace));
        this.root = new WrittenFiles(memory.open(namespace));
        this.volumes = volumes;
    }

    /** Returns this run with the files that sessions have written. */
    ContainerReplay.Run replay(JsonNode pod) {
        return new ContainerReplay.Run(pod, name, run.number(), run.started(),
                volume -> (volume.equals(ContainerReplay.ROOT) ? root : volumes.apply(volume)).volume());
    }

    /** Registers an action that ends a session with the container. Runs it at once if the container has ended. */
    void onEnd(Runnable stop) {
        synchronized (this) {
            if (!ended) {
                sessions.add(stop);
                return;
            }
        }
        stop.run();
    }

    synchronized void forget(Runnable stop) {
        sessions.remove(stop);
    }

    /** Starts a timer for the container's exit, unless it has one for an earlier time. */
    synchronized void exitAt(Instant time, Supplier<Future<?>> timer) {
        if (!ended && time.isBefore(exitTime)) {
            cancelExit();
            exitTime = time;
            exit = timer.get();
        }
    }

    private void cancelExit() {
        if (exit != null) {
            exit.cancel(false);
        }
    }

    /** Frees the container's own files and ends its sessions. */
    void end() {
        List<Runnable> stops;
        synchronized (this) {
            ended = true;
            cancelExit();
            stops = List.copyOf(sessions);
            sessions.clear();
        }
        stops.forEach(Runnable::run);
        root.close();
    }
}
