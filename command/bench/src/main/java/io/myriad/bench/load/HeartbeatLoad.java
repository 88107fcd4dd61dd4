package io.myriad.bench.load;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.FillLoad;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.OpenLoop;
import io.myriad.bench.Requests;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.bench.local.LocalCluster;
import io.myriad.bench.local.StoreFiles;
import io.myriad.bench.rollout.ProductionNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.terminal.Progress;

/**
 * Sends the heartbeats of nodes in both ways: as patches of the status of Nodes of 15 kB, and as renewals of Leases.
 * Each way runs twice, first as a warm-up.
 */
final class HeartbeatLoad implements LoadGenerator {
    /** The interval between the heartbeats of one node, which determines the number of nodes for a given rate. */
    private static final int SECONDS_BETWEEN_HEARTBEATS = 2;
    private static final int NODES_MAX = 10_000;
    /** The heartbeats of 10,000 nodes in a minute, at the kubelet's interval of ten seconds. */
    private static final int HEARTBEATS_OF_A_MINUTE = 60_000;
    private static final int LOG_SAMPLE_INTERVAL = 500;
    private static final List<String> CONDITIONS = List.of("MemoryPressure", "DiskPressure", "PIDPressure", "Ready");

    /** What a heartbeat costs; empty if the server does not tell. */
    private record Cost(Optional<Double> cpuMillis, Optional<Double> logBytes, List<Figure> latencies) {}

    /** The heartbeats that have been sent. A heartbeat that repeated its node's last time would not be stored. */
    private long sent;

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        int count = (int) Math.min(SECONDS_BETWEEN_HEARTBEATS * settings.get(LoadOption.RATE), NODES_MAX);
        try (Workspace workspace = target.workspace();
                ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS))) {
            createNodes(count, workspace, client);
            LeaseLoad.Leases leases = LeaseLoad.Leases.create(count, workspace, client);
            Instant start = Instant.now();
            Heartbeat status = () -> () -> patch(client, workspace, (int) (sent % count),
                    start.plusSeconds(1 + sent / count));
            step.detail("warm-up");
            measure("Node status", status, count, target, settings);
            measure("Lease", leases::nextRenewal, count, target, settings);
            step.detail("measuring");
            Cost ofStatus = measure("Node status", status, count, target, settings);
            Cost ofLease = measure("Lease", leases::nextRenewal, count, target, settings);

            List<Figure> figures = new ArrayList<>();
            figures.add(ProductionNodes.size(client, workspace.objects().nodeName(0)));
            addFigures(figures, "Node status", ofStatus);
            addFigures(figures, "Lease", ofLease);
            ratio("processor time", ofStatus.cpuMillis, ofLease.cpuMillis).ifPresent(figures::add);
            ratio("log", ofStatus.logBytes, ofLease.logBytes).ifPresent(figures::add);
            return figures;
        }
    }

    /** Returns the request for the next heartbeat. */
    private interface Heartbeat {
        Supplier<CompletableFuture<?>> next() throws InterruptedException;
    }

    private Cost measure(String name, Heartbeat heartbeat, int nodes, Target target, Settings settings)
            throws InterruptedException {
        ClusterProcesses processes = new ClusterProcesses(settings.processes(target.server()));
        Optional<StoreFiles> log = LocalCluster.find(settings, target.server()).map(LocalCluster::firstMemberFiles);
        Optional<ServerUsage> usage = processes.cpuMillis() == 0 ? target.usage() : Optional.empty();
        Optional<Long> logBytes = log.map(StoreFiles::logBytes);
        long cpuMillis = processes.cpuMillis();
        long first = sent;
        Requests writes = new Requests(Math.min(nodes, FillLoad.WRITES_AT_A_TIME));
        try (writes) {
            OpenLoop.inRealTime().run(settings.get(LoadOption.RATE), settings.get(LoadOption.DURATION),
                    writes.latencies()::reset, (number, dueNanos) -> {
                        writes.send(dueNanos, heartbeat.next());
                        if (++sent % LOG_SAMPLE_INTERVAL == 0) {
                            log.ifPresent(StoreFiles::logBytes);
                        }
                    });
        }
        long heartbeats = sent - first;
        Optional<Double> cpu = cpuMillis > 0
                ? Optional.of((double) (processes.cpuMillis() - cpuMillis) / heartbeats)
                : ServerUsage.processorTime(name, usage, target.usage(), heartbeats).map(Figure::value);
        return new Cost(cpu,
                log.flatMap(files -> logBytes.map(before -> (double) (files.logBytes() - before) / heartbeats)),
                writes.figures(name, ServiceLevel.WRITE));
    }

    private static void addFigures(List<Figure> figures, String name, Cost cost) {
        figures.addAll(cost.latencies);
        cost.cpuMillis.ifPresent(
                millis -> figures.add(Figure.of(name + ", processor time per heartbeat", millis, Figure.Unit.MILLIS)));
        cost.logBytes.ifPresent(bytes -> {
            figures.add(Figure.of(name + ", log per heartbeat", bytes / 1e3, Figure.Unit.KILOBYTES));
            figures.add(Figure.of(name + ", log per minute of 10,000 nodes", bytes * HEARTBEATS_OF_A_MINUTE / 1e6,
                    Figure.Unit.MEGABYTES));
        });
    }

    private static Optional<Figure> ratio(String name, Optional<Double> status, Optional<Double> lease) {
        return status.flatMap(first -> lease.filter(second -> second > 0)
                .map(second -> Figure.of(name + ", Node status against Lease", first / second, Figure.Unit.FACTOR)));
    }

    private static void createNodes(int count, Workspace workspace, ApiClient client) throws InterruptedException {
        Requests creations = new Requests(FillLoad.WRITES_AT_A_TIME);
        try (creations) {
            for (int i = 0; i < count; i++) {
                ObjectNode node = workspace.objects().node(i);
                ArrayNode conditions = node.putObject("status").putArray("conditions");
                String now = Timestamps.format(Instant.now());
                CONDITIONS.forEach(type -> conditions.addObject().put("type", type)
                        .put("status", type.equals("Ready") ? "True" : "False").put("reason", "KubeletReports" + type)
                        .put("message", "the kubelet has checked the condition " + type)
                        .put("lastHeartbeatTime", now).put("lastTransitionTime", now));
                ProductionNodes.addImages(node.withObject("status").putArray("images"), i, count);
                creations.send(() -> workspace.create(client, Resources.NODES, node));
            }
        }
        creations.requireSuccess("creating a Node");
    }

    /** Sends the strategic merge patch with which a kubelet reports that nothing has changed. */
    private static CompletableFuture<?> patch(ApiClient client, Workspace workspace, int node, Instant time) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ArrayNode order = patch.putObject("status").putArray("$setElementOrder/conditions");
        ArrayNode conditions = patch.withObject("status").putArray("conditions");
        for (String type : CONDITIONS) {
            order.addObject().put("type", type);
            conditions.addObject().put("type", type).put("lastHeartbeatTime", Timestamps.format(time));
        }
        String path = workspace.path(Resources.NODES).named(workspace.objects().nodeName(node)).sub("status").text();
        return client.sendAsync(ApiRequest.of("PATCH", path)
                .withBody(PatchType.STRATEGIC.mediaType(), JsonWriter.write(patch)).withAccept(ApiRequest.PROTOBUF));
    }
}
