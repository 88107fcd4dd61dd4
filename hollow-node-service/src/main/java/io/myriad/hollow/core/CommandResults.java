package io.myriad.hollow.core;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

/**
 * How the commands of pods end. Each command is run once for all pods that have it, away from the loop. Used by the thread
 * of {@link NodeLoop}.
 */
final class CommandResults {
    /** Results that are remembered; the least recently used is dropped first. */
    private static final int KNOWN_MAX = 4_096;
    /** The results of pods with more containers are not remembered. */
    private static final int KNOWN_CONTAINERS_MAX = 16;

    private record Run(Future<?> future, Set<PodWorker> waiting) {}

    private final NodeApi api;
    private final LinkedHashMap<String, CommandEnds> known = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, Run> running = new HashMap<>();

    CommandResults(NodeApi api) {
        this.api = api;
    }

    /** The result if it is known. Otherwise returns null, and the pod is told later. */
    @Nullable
    CommandEnds request(PodWorker pod, PodCommands commands) {
        CommandEnds ends = known.get(commands.key());
        if (ends == null) {
            running.computeIfAbsent(commands.key(), key -> new Run(
                    api.runCommands(pod.kubelet().index, pod.pod().namespace(), commands), new LinkedHashSet<>()))
                    .waiting().add(pod);
        }
        return ends;
    }

    /** The pod no longer waits. Commands that no pod waits for are cancelled. */
    void cancel(PodWorker pod, String key) {
        Run run = running.get(key);
        if (run != null && run.waiting().remove(pod) && run.waiting().isEmpty()) {
            running.remove(key);
            run.future().cancel(false);
        }
    }

    void finished(NodeInput.CommandsRun result) {
        CommandEnds ends = result.ends();
        if (ends != null && ends.all().size() <= KNOWN_CONTAINERS_MAX) {
            known.put(result.key(), ends);
            if (known.size() > KNOWN_MAX) {
                known.pollFirstEntry();
            }
        }
        Run run = running.remove(result.key());
        if (run != null) {
            run.waiting().forEach(pod -> pod.commandsRun(result));
        }
    }
}
