package io.myriad.hollow.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.TransportException;
import io.myriad.interpreter.limit.MemoryPool;

/**
 * The state that sessions leave in containers. A pod has an entry from its first session until it is deleted, and its
 * files are freed as soon as their container or the pod has ended. Thread-safe.
 */
final class LiveContainers {
    private static final Logger log = LoggerFactory.getLogger(LiveContainers.class);
    private static final long RETRY_MILLIS = 1_000;
    /** The interval for dropping the pods of nodes that are no longer simulated, which report no deletions. */
    private static final long SWEEP_SECONDS = 60;

    private record PodName(String namespace, String name) {
        static PodName of(JsonNode pod) {
            return new PodName(pod.path("metadata").path("namespace").asString(""),
                    pod.path("metadata").path("name").asString(""));
        }
    }

    /** The state of one pod. Guarded by its own lock. */
    private static final class LivePod {
        private final String uid;
        private final String node;
        private final Map<String, WrittenFiles> volumes = new HashMap<>();
        /** The current and the previous run of each container. */
        private final List<LiveContainer> runs = new ArrayList<>();

        LivePod(JsonNode pod) {
            this.uid = uid(pod);
            this.node = pod.path("spec").path("nodeName").asString("");
        }
    }

    private final PodReader objects;
    private final ScheduledExecutorService timer;
    private final Executor threads;
    private final MemoryPool memory;
    private final ConcurrentHashMap<PodName, LivePod> pods = new ConcurrentHashMap<>();

    /** @param memory the memory for all files and logs that sessions write */
    LiveContainers(PodReader objects, Predicate<String> nodes, ScheduledExecutorService timer, Executor threads,
            MemoryPool memory) {
        this.objects = objects;
        this.timer = timer;
        this.threads = threads;
        this.memory = memory;
        var _ = timer.scheduleWithFixedDelay(() -> pods.forEach((name, pod) -> {
            if (!nodes.test(pod.node)) {
                update(name, pod, null);
            }
        }), SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
    }

    private static String uid(JsonNode pod) {
        return pod.path("metadata").path("uid").asString("");
    }

    /** Returns the state of a run, or null if the pod has had no session. */
    @Nullable
    LiveContainer find(JsonNode pod, String container, ContainerRun run) {
        LivePod known = pods.get(PodName.of(pod));
        return known == null || !known.uid.equals(uid(pod)) ? null : open(pod, container, run);
    }

    /** Returns the state of a run, and creates it if necessary. */
    LiveContainer open(JsonNode pod, String container, ContainerRun run) {
        PodName name = PodName.of(pod);
        LivePod replaced = pods.get(name);
        if (replaced != null && !replaced.uid.equals(uid(pod))) {
            update(name, replaced, null);
        }
        LivePod live = pods.computeIfAbsent(name, key -> new LivePod(pod));
        LiveContainer created;
        synchronized (live) {
            for (LiveContainer known : live.runs) {
                if (known.name.equals(container) && known.run.isSameAs(run)) {
                    return known;
                }
            }
            created = new LiveContainer(container, run, memory, name.namespace, volume -> volume(name, live, volume));
            live.runs.add(created);
        }
        if (live != pods.get(name)) {
            update(name, live, null);
        }
        podChanged(name.namespace, name.name); // the pod may have changed since it was read
        return created;
    }

    private WrittenFiles volume(PodName name, LivePod pod, String volume) {
        synchronized (pod) {
            WrittenFiles files = pod.volumes.computeIfAbsent(volume,
                    key -> new WrittenFiles(memory.open(name.namespace)));
            if (pod != pods.get(name)) {
                files.close();
            }
            return files;
        }
    }

    /** Frees what belongs to the ended runs of a pod that has changed. Cheap if it has had no session. */
    void podChanged(String namespace, String name) {
        PodName key = new PodName(namespace, name);
        LivePod live = pods.isEmpty() ? null : pods.get(key);
        if (live == null) {
            return;
        }
        threads.execute(() -> {
            try {
                List<LiveContainer> runs;
                synchronized (live) {
                    runs = List.copyOf(live.runs); // a later run must not be judged by this version of the pod
                }
                JsonNode pod = objects.pod(namespace, name);
                update(key, live, pod != null && uid(pod).equals(live.uid) ? pod : null, runs);
            } catch (StatusException | TransportException e) {
                var _ = timer.schedule(() -> podChanged(namespace, name), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RuntimeException e) {
                log.warn("Failed to update the containers of pod {}/{}", namespace, name, e);
            }
        });
    }

    private void update(PodName name, LivePod live, @Nullable JsonNode pod) {
        update(name, live, pod, List.of());
    }

    /** @param pod null if it is gone, which ends all of its runs */
    private void update(PodName name, LivePod live, @Nullable JsonNode pod, List<LiveContainer> runs) {
        if (pod == null) {
            pods.remove(name, live);
        }
        synchronized (live) {
            for (LiveContainer container : pod == null ? List.copyOf(live.runs) : runs) {
                if (pod == null || !container.run.isCurrentIn(pod, container.name)) {
                    container.end();
                }
                if (pod == null || ContainerRun.restartCount(pod, container.name) > container.run.number() + 1) {
                    container.log.close();
                    live.runs.remove(container);
                }
            }
            if (pod == null || List.of("Succeeded", "Failed").contains(pod.path("status").path("phase").asString(""))) {
                live.volumes.values().forEach(WrittenFiles::close);
            }
        }
    }
}
