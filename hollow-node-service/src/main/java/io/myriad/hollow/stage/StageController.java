package io.myriad.hollow.stage;

import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.process.LogMarkers;

/**
 * Keeps a {@link StagePlayer} and a watch for each kind that has stages, from the behavior file or as Stage objects. A
 * kind without stages has neither. Thread-safe.
 */
public final class StageController implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StageController.class);
    private static final GroupVersionKind STAGE = GroupVersionKind.of(StageReader.API_VERSION, StageReader.KIND);
    private static final GroupVersionResource STAGES = new GroupVersionResource(STAGE.group(), STAGE.version(),
            "stages");
    /** How long to wait for further changes, since the stages of one file arrive one by one. */
    private static final long SETTLE_MILLIS = 100;
    private static final long RETRY_FIRST_MILLIS = 250;
    private static final long RETRY_MAX_MILLIS = 16_000;

    /** @param informer feeds the player, and caches only UIDs */
    private record Running(List<Stage> stages, StagePlayer player, Informer<String> informer) {}

    private final List<Stage> fromFile;
    private final boolean fileHoldsPods;
    private final boolean fileHoldsNodes;
    private final boolean first;
    private final ApiClient client;
    private final InformerFactory informers;
    private final StageWriter writer;
    private final StageHost host;
    private final InstantSource clock;
    private final AppliedStages applied = new AppliedStages(this::reportInvalid);
    private final Map<GroupVersionKind, Running> running = new HashMap<>();
    private final Map<GroupVersionKind, StagePlayer> players = new ConcurrentHashMap<>();
    private final Semaphore changed = new Semaphore(0);
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private final Thread thread = Thread.ofVirtual().name("stage-controller").unstarted(this::run);
    private volatile @Nullable StagePlayer pods;
    private @Nullable Informer<ObjectNode> stageObjects;

    /**
     * @param fromFile the stages of the behavior file, which take all objects of their kinds from the kubelets
     * @param first whether this is the first of the processes that share the nodes. Only that one reports invalid
     *         stages, and plays those for objects that belong to no node
     */
    public StageController(List<Stage> fromFile, boolean first, ApiClient client, InformerFactory informers,
            EventRecorder events, StageHost host, InstantSource clock) {
        this.fromFile = fromFile;
        this.fileHoldsPods = fromFile.stream().anyMatch(stage -> stage.kind().equals(Stage.POD));
        this.fileHoldsNodes = fromFile.stream().anyMatch(stage -> stage.kind().equals(Stage.NODE));
        this.first = first;
        this.client = client;
        this.informers = informers;
        this.writer = new StageWriter(client, new Discovery(client, System::nanoTime), events);
        this.host = host;
        this.clock = clock;
    }

    /** Starts in the background. */
    public void start() {
        thread.start();
    }

    /** Completes when the stages that existed at the start are in effect. Kubelets must not touch pods before. */
    public CompletableFuture<Void> loaded() {
        return loaded;
    }

    /** Matches a version of a pod before its kubelet gets it, so that {@link #holdsPod} is up to date by then. */
    public void podSeen(ApiObject pod) {
        StagePlayer player = pods;
        if (player != null) {
            player.observe(pod);
        }
    }

    /** Forgets a pod that was passed to {@link #podSeen}. */
    public void podDeleted(String uid) {
        StagePlayer player = pods;
        if (player != null) {
            player.forget(uid);
        }
    }

    /** Whether the kubelet must leave a pod alone. */
    public boolean holdsPod(String uid) {
        StagePlayer player = pods;
        return fileHoldsPods || (player != null && player.holds(uid));
    }

    /** Whether the kubelet must leave the conditions of a node alone. */
    public boolean holdsNode(String name) {
        StagePlayer player = players.get(Stage.NODE);
        return fileHoldsNodes || (player != null && player.holds(name));
    }

    /** Matches a node that this process may have begun to simulate since the watch reported it. Does not block. */
    public void nodeChanged(String name) {
        StagePlayer player = players.get(Stage.NODE);
        if (player != null && host.has(name)) {
            var _ = client.sendAsync(ApiRequest.of("GET", ApiPath.of(Resources.NODES).named(name).text()))
                    .thenAcceptAsync(response -> player.observe(response.object()), Thread::startVirtualThread);
        }
    }

    private void run() {
        long retryMillis = RETRY_FIRST_MILLIS;
        try {
            while (true) {
                if (tryReconcile()) {
                    retryMillis = RETRY_FIRST_MILLIS;
                    changed.acquire();
                } else {
                    var _ = changed.tryAcquire(retryMillis, TimeUnit.MILLISECONDS);
                    retryMillis = Math.min(2 * retryMillis,
                            loaded.isDone() ? RETRY_MAX_MILLIS : 4 * RETRY_FIRST_MILLIS);
                }
                TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
                changed.drainPermits();
            }
        } catch (InterruptedException e) {
            log.debug("Stages are no longer played");
        } finally {
            players.values().forEach(StagePlayer::close);
        }
    }

    /** Returns false if something has to be tried again. */
    private boolean tryReconcile() {
        try {
            boolean complete = reconcile(stageObjects());
            loaded.complete(null);
            return complete && stageObjects != null;
        } catch (TransportException e) {
            log.debug("Failed to load the stages, retrying", e);
        } catch (RuntimeException | Error e) {
            log.warn(LogMarkers.MAY_FLOOD, "Failed to load the stages, retrying: {}", e.toString());
            if (!(e instanceof StatusException refused && isTemporary(refused))) {
                loaded.complete(null); // the kubelets must not wait for ever
            }
        }
        return false;
    }

    private static boolean isTemporary(StatusException e) {
        return e.status().code() == 429 || e.status().code() == 503 || e.status().code() == 504;
    }

    /** Returns the Stage objects. They are watched only once a list succeeds, since a cluster need not have the kind. */
    private Collection<ObjectNode> stageObjects() {
        Informer<ObjectNode> informer = stageObjects;
        if (informer != null && informer.synced().isDone()) {
            return informer.values();
        }
        List<ObjectNode> listed;
        try {
            listed = client.list(ApiPath.of(STAGES), Selection.ALL, 0, "").items().stream().map(ApiObject::content)
                    .toList();
        } catch (StatusException e) {
            if (e.status().code() != 403 && e.status().code() != 404) {
                throw e;
            }
            log.debug("Stage objects cannot be listed: {}", e.getMessage());
            return List.of();
        }
        if (informer == null) {
            informer = informers.informer(InformerSpec.<ObjectNode>of(STAGES, ApiObject::content))
                    .addHandler(InformerHandler.ofKey(key -> changed.release()));
            var _ = informer.synced().thenRun(changed::release);
            stageObjects = informer;
            informers.start();
        }
        return listed;
    }

    private boolean reconcile(Collection<ObjectNode> objects) {
        Map<GroupVersionKind, List<Stage>> wanted = Stream.concat(fromFile.stream(), applied.update(objects).stream())
                .filter(stage -> first || Stage.hasKubelet(stage.kind())).collect(Collectors.groupingBy(Stage::kind));
        for (GroupVersionKind kind : List.copyOf(running.keySet())) {
            Running stopped = wanted.containsKey(kind) ? null : running.remove(kind);
            if (stopped != null) {
                informers.stop(stopped.informer);
                players.remove(kind);
                pods = players.get(Stage.POD);
                stopped.player.release();
            }
        }
        boolean complete = true;
        for (Map.Entry<GroupVersionKind, List<Stage>> entry : wanted.entrySet()) {
            try {
                play(entry.getKey(), entry.getValue());
            } catch (IllegalArgumentException e) {
                String problem = "spec.resourceRef: " + e.getMessage();
                entry.getValue().forEach(stage -> applied.report(stage, "Stage " + stage.name() + ": " + problem));
                entry.getValue().stream().filter(fromFile::contains).forEach(
                        stage -> log.warn(LogMarkers.MAY_FLOOD, "--behavior: Stage {}: {}", stage.name(), problem));
                complete = false;
            }
        }
        return complete;
    }

    /** Puts the stages of a kind into effect. A new watch lists all objects, which matches them again. */
    private void play(GroupVersionKind kind, List<Stage> stages) {
        Running before = running.get(kind);
        if (before != null && before.stages.equals(stages)) {
            return;
        }
        GroupVersionResource resource = before != null ? before.informer.resource() : resource(kind);
        if (before != null) {
            informers.stop(before.informer);
        }
        StagePlayer player = before != null
                ? before.player
                : new StagePlayer(kind, resource, kind.equals(Stage.NODE) && !fileHoldsNodes, writer, host, clock,
                        new Random());
        int generation = player.use(stages);
        players.put(kind, player);
        pods = players.get(Stage.POD);
        Informer<String> informer = informers.informer(InformerSpec.<String>of(resource, object -> {
            player.observe(object);
            return object.uid();
        })).addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, String replaced, String uid) {
                player.forget(replaced);
            }

            @Override
            public void deleted(ObjectKey key, String uid) {
                player.forget(uid);
            }
        });
        var _ = informer.synced().thenRunAsync(() -> player.forgetUnobserved(generation), Thread::startVirtualThread);
        running.put(kind, new Running(stages, player, informer));
        informers.start();
    }

    /** @throws IllegalArgumentException if the kind is not served, or this process may not list it */
    private GroupVersionResource resource(GroupVersionKind kind) {
        if (Stage.hasKubelet(kind)) {
            return kind.equals(Stage.POD) ? Resources.PODS : Resources.NODES;
        }
        Discovery.ApiResource found = writer.discovery().since(System.nanoTime()).kind(kind);
        if (found == null) {
            throw new IllegalArgumentException("the cluster has no kind \"" + kind + "\"");
        }
        try {
            client.list(ApiPath.of(found.name()), Selection.ALL, 1, "");
        } catch (StatusException e) {
            throw new IllegalArgumentException(e.getMessage() + (e.status().code() == 403
                    ? "; bind a ClusterRole for this resource to the group myriad:hollow-nodes"
                    : ""), e);
        }
        return found.name();
    }

    private void reportInvalid(ObjectNode stage, String problem) {
        if (first) {
            log.warn("Ignoring a stage: {}", problem);
            writer.event(STAGE, stage, true, "InvalidStage", problem);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
