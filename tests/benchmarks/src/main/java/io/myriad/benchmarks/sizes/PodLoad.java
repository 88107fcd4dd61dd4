package io.myriad.benchmarks.sizes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.benchmarks.processes.Processes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.Watch;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;

/**
 * Creates workloads and waits until their pods are Running. A single watch with a field selector sees each pod once, so
 * watching adds almost no load.
 */
final class PodLoad {
    private static final String NAMESPACE = "first-sizes";
    private static final long SAMPLE_MILLIS = 1_000;
    /** The run counts as stalled if no further pod becomes Running for this long. */
    private static final long STALL_MILLIS = 60_000;

    private final ApiClient client;
    private final int pods;
    private final Workload workload;
    private final int objects;

    /** @param objects the number of workload objects over which the pods are spread */
    PodLoad(ApiClient client, int pods, Workload workload, int objects) {
        this.client = client;
        this.pods = pods;
        this.workload = workload;
        this.objects = objects;
    }

    /**
     * The result of a run.
     *
     * @param running the number of Running pods
     * @param seconds the time from creating the first workload until the last pod was Running
     * @param cpuSeconds the CPU time of the cluster's processes in that period
     * @param runningBySecond the number of Running pods after each second
     */
    record Outcome(int running, double seconds, double cpuSeconds, List<Integer> runningBySecond) {
        double podsPerSecond() {
            return running / seconds;
        }

        double cpuMillisPerPod() {
            return 1000 * cpuSeconds / running;
        }
    }

    private static final class Running implements WatchListener {
        private final Set<String> uids = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Void> opened = new CompletableFuture<>();
        private volatile @Nullable Throwable failure;
        private volatile boolean closed;
        private volatile long lastNanos;

        @Override
        public void opened() {
            opened.complete(null);
        }

        @Override
        public void event(EventType type, ApiObject object) {
            if (type == EventType.ADDED && uids.add(object.uid())) {
                lastNanos = System.nanoTime();
            }
        }

        @Override
        public void closed(@Nullable Throwable why) {
            failure = why;
            closed = true;
            opened.complete(null);
        }
    }

    /** Creates the workloads and returns when all pods are Running or the run has stalled. */
    Outcome run(Processes processes) throws IOException, InterruptedException {
        ApiPath namespaces = ApiPath.of(Resources.NAMESPACES);
        client.create(namespaces, named("v1", "Namespace", NAMESPACE));
        Running running = new Running();
        Watch watch = client.watch(ApiPath.of(Resources.PODS).in(NAMESPACE),
                Selection.fields("status.phase=Running"), new WatchOptions("", false, 0), running);
        running.opened.join();
        double cpuBefore = processes.totalCpuSeconds();
        long start = System.nanoTime();
        List<CompletableFuture<ObjectNode>> created = new ArrayList<>();
        for (int i = 0; i < objects; i++) {
            int replicas = pods / objects + (i < pods % objects ? 1 : 0);
            created.add(client.createAsync(ApiPath.of(workload.resource).in(NAMESPACE),
                    workload.object("web-" + i, replicas)));
        }
        created.forEach(ApiClient::await);
        List<Integer> bySecond = new ArrayList<>();
        running.lastNanos = start;
        while (running.uids.size() < pods && !running.closed
                && System.nanoTime() - running.lastNanos < TimeUnit.MILLISECONDS.toNanos(STALL_MILLIS)) {
            Thread.sleep(SAMPLE_MILLIS - (System.nanoTime() - start) / 1_000_000 % SAMPLE_MILLIS);
            bySecond.add(running.uids.size());
        }
        watch.close();
        if (running.closed && running.uids.size() < pods) {
            throw new IOException("the watch ended with " + running.uids.size() + " pods running", running.failure);
        }
        return new Outcome(running.uids.size(), (running.lastNanos - start) / 1e9,
                processes.totalCpuSeconds() - cpuBefore, bySecond);
    }

    private static ObjectNode named(String apiVersion, String kind, String name) {
        ObjectNode object = JsonNodes.FACTORY.objectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

}
