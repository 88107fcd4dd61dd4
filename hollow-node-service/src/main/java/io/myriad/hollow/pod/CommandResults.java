package io.myriad.hollow.pod;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.command.PodOutcome;
import io.myriad.hollow.model.PodCommands;

/**
 * Caches the outcomes of pod commands. Each command runs once, on another thread, for all pods that share it. Confined
 * to the {@code NodeLoop} thread.
 */
final class CommandResults {
    /** Maximum number of cached results. */
    private static final int KNOWN_MAX = 4_096;
    /** Results of pods with more containers than this are not cached. */
    private static final int KNOWN_CONTAINERS_MAX = 16;

    private record Run(Future<?> future, boolean shared, Set<PodWorker> waiting) {}

    private final PodApi api;
    private final Cache<String, PodOutcome> known = Caches.withMaximumSize(KNOWN_MAX);
    private final Map<String, Run> running = new HashMap<>();

    CommandResults(PodApi api) {
        this.api = api;
    }

    /** Returns the cached result. On a miss, returns null and notifies the pod when the result is available. */
    @Nullable
    PodOutcome request(PodWorker pod, PodCommands commands) {
        PodOutcome outcome = known.getIfPresent(commands.key());
        if (outcome == null) {
            running.computeIfAbsent(commands.key(), key -> new Run(
                    api.runCommands(pod.node().index, pod.pod(), commands), !commands.individual(),
                    new LinkedHashSet<>()))
                    .waiting().add(pod);
        }
        return outcome;
    }

    /** Stops waiting on behalf of a pod, and cancels the run if no other pod waits for it. */
    void cancel(PodWorker pod, String key) {
        Run run = running.get(key);
        if (run != null && run.waiting().remove(pod) && run.waiting().isEmpty()) {
            running.remove(key);
            run.future().cancel(false);
        }
    }

    void finished(NodeInput.CommandsRun result) {
        Run run = running.remove(result.key());
        if (run == null) {
            return;
        }
        PodOutcome outcome = result.outcome();
        if (run.shared() && outcome != null && outcome.runs().size() <= KNOWN_CONTAINERS_MAX) {
            known.put(result.key(), outcome);
        }
        run.waiting().forEach(pod -> pod.run(runtime -> runtime.commandsRun(result)));
    }
}
