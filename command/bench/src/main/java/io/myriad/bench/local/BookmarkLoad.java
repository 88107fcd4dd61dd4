package io.myriad.bench.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.bench.Figure;
import io.myriad.bench.FillLoad;
import io.myriad.bench.Load;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.OpenLoop;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.StoredObjects;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.WatchListener;
import io.myriad.control.client.WatchOptions;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Watches the pods of each node, as kubelets do, while those of a tenth of the nodes change. It then restarts the API
 * server, and resumes every watch twice: from its last bookmark, and from its last event, as a client without bookmarks
 * would. A watch whose resource version has expired lists its pods again.
 *
 * <p>A new API server reads the history that the store has. The load therefore compacts the first half of its changes,
 * as the API server does with those that are older than five minutes.
 */
public final class BookmarkLoad implements LoadGenerator {
    private static final int CHANGING_NODES_SHARE = 10;
    private static final int WRITES_AT_A_TIME = 64;
    /** How long a resumed watch stays open, in which the server sends what it has missed. */
    private static final int RESUMED_SECONDS = 3;
    private static final ApiPath PODS = ApiPath.of(Resources.PODS);

    /** What a client knows of the pods of one node. */
    static final class NodeWatch implements WatchListener {
        private final Selection pods;
        private final CompletableFuture<Void> accepted = new CompletableFuture<>();
        private final CompletableFuture<@Nullable Throwable> ended = new CompletableFuture<>();
        private String lastEvent;
        private String lastEventOrBookmark;
        private int events;

        NodeWatch(Selection pods, String resourceVersion) {
            this.pods = pods;
            this.lastEvent = resourceVersion;
            this.lastEventOrBookmark = resourceVersion;
        }

        NodeWatch start(ApiClient client, int timeoutSeconds) {
            client.watch(PODS, pods, new WatchOptions(lastEvent(), false, timeoutSeconds), this);
            return this;
        }

        @Override
        public void opened() {
            accepted.complete(null);
        }

        @Override
        public synchronized void event(EventType type, ApiObject object) {
            lastEventOrBookmark = object.resourceVersion();
            if (type != EventType.BOOKMARK) {
                lastEvent = lastEventOrBookmark;
                events++;
            }
        }

        @Override
        public void closed(@Nullable Throwable why) {
            ended.complete(why);
        }

        synchronized String lastEvent() {
            return lastEvent;
        }

        synchronized String lastEventOrBookmark() {
            return lastEventOrBookmark;
        }

        synchronized int events() {
            return events;
        }
    }

    private record Resumption(int relists, long events) {}

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step)
            throws IOException, InterruptedException {
        LocalCluster local = LocalCluster.requireSeparate(settings, target.server(), "--separate");
        int nodes = settings.count(LoadOption.NODES);
        if (nodes == 0 || settings.count(LoadOption.PODS) < nodes) {
            throw new UserError("this load needs a node, and at least as many --pods as --nodes");
        }
        Duration limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        try (Workspace workspace = target.workspace()) {
            FillLoad.fill(workspace, target, settings.of(Load.FILL).with(LoadOption.LEASES, 0)
                    .with(LoadOption.EVENTS, 0), step);
            List<NodeWatch> watches = new ArrayList<>();
            try (ApiClient client = target.connect(1, nodes)) {
                String listed = client.list(PODS, Selection.METADATA, 1, "").resourceVersion();
                for (int node = 0; node < nodes; node++) {
                    watches.add(new NodeWatch(Selection.fields("spec.nodeName=" + workspace.objects().nodeName(node)),
                            listed).start(client, 0));
                }
                require(limit, watches, watch -> watch.accepted);
                step.detail("changing pods");
                change(target.client(), workspace, settings);
                long compacted = StoreMaintenance.cachedRevision(target.client());
                change(target.client(), workspace, settings);
                new StoreMaintenance(local, limit).compact(compacted);
                if (watches.stream().anyMatch(watch -> watch.ended.isDone())) {
                    throw new UserError("a watch has ended before the restart");
                }
                step.detail("restarting the API server");
                for (Component server : local.cluster().components(ServiceKind.APISERVER).toList()) {
                    local.restart(server);
                    local.awaitReady(ServiceKind.APISERVER, limit);
                }
                require(limit, watches, watch -> watch.ended);
            }
            try (ApiClient client = target.connect(1, nodes)) {
                return figures(resume(client, watches, NodeWatch::lastEventOrBookmark, limit),
                        resume(client, watches, NodeWatch::lastEvent, limit));
            }
        }
    }

    /** Changes the first pod of each of the first nodes in turn. */
    private static void change(ApiClient client, Workspace workspace, Settings settings) throws InterruptedException {
        int changing = Math.ceilDiv(settings.count(LoadOption.NODES), CHANGING_NODES_SHARE);
        Requests writes = new Requests(Math.min(changing, WRITES_AT_A_TIME));
        try (writes) {
            OpenLoop.inRealTime().run(settings.get(LoadOption.RATE), settings.get(LoadOption.DURATION), () -> {},
                    (number, dueNanos) -> writes.send(() -> client.patchAsync(
                            workspace.path(Resources.PODS).named(StoredObjects.podName(number % changing)),
                            PatchType.MERGE, StoredObjects.stamp(dueNanos))));
        }
        writes.requireSuccess("changing a pod");
    }

    private static Resumption resume(ApiClient client, List<NodeWatch> before, Function<NodeWatch, String> from,
            Duration limit) throws InterruptedException {
        client.list(PODS, Selection.METADATA, 1, ""); // Waits until the new server's cache is up to date.
        List<NodeWatch> watches = before.stream()
                .map(watch -> new NodeWatch(watch.pods, from.apply(watch)).start(client, RESUMED_SECONDS)).toList();
        require(limit, watches, watch -> watch.ended);
        int relists = 0;
        long events = 0;
        for (NodeWatch watch : watches) {
            Throwable failure = watch.ended.join();
            events += watch.events();
            if (failure instanceof StatusException refusal && refusal.status().code() == StatusReason.GONE.code()) {
                relists++;
                events += client.list(PODS, watch.pods, 0, "").items().size();
            } else if (failure != null) {
                throw new UserError("resuming a watch failed: " + failure.getMessage(), failure);
            }
        }
        return new Resumption(relists, events);
    }

    private static void require(Duration limit, List<NodeWatch> watches,
            Function<NodeWatch, CompletableFuture<?>> stage) throws InterruptedException {
        if (!Waiting.until(limit, () -> watches.stream().map(stage).allMatch(CompletableFuture::isDone))) {
            throw new UserError("a watch did not start or end in time; --timeout raises the time limit");
        }
    }

    private static List<Figure> figures(Resumption with, Resumption without) {
        List<Figure> figures = new ArrayList<>(List.of(
                Figure.of("watches that relist, with bookmarks", with.relists, Figure.Unit.COUNT),
                Figure.of("watches that relist, without bookmarks", without.relists, Figure.Unit.COUNT),
                Figure.of("events sent again, with bookmarks", (double) with.events, Figure.Unit.COUNT),
                Figure.of("events sent again, without bookmarks", (double) without.events, Figure.Unit.COUNT)));
        if (without.events > 0) {
            figures.add(Figure.of("events sent again, with against without", 100.0 * with.events / without.events,
                    Figure.Unit.PERCENT));
        }
        return figures;
    }
}
