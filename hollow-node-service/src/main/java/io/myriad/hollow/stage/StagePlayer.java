package io.myriad.hollow.stage;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.ResourceVersions;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.TransportException;
import io.myriad.control.informer.ObjectKey;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.process.LogMarkers;

/**
 * Plays the stages of one kind, as KWOK does: whenever an object changes, the stages are matched again, and the chosen
 * one is played after its delay. An object is retained only while a stage is planned for it. Versions of an object may
 * arrive from several watches and in any order. Thread-safe.
 *
 * <p>The player <em>holds</em> a pod or node, which its kubelet then leaves alone, while the chosen stage would compete
 * with the kubelet, and afterwards while the object stays in the scope of the last stage that wrote its status.
 */
final class StagePlayer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StagePlayer.class);

    /** Maximum number of stages played concurrently; others wait. */
    private static final int PLAYS_MAX = 64;
    private static final long RETRY_MILLIS = 1_000;

    /** The state of one object, guarded by its monitor. */
    private static final class Tracked {
        final ObjectKey key;
        final String uid;
        String node = "";
        String version = "";
        /** The generation of the stages that {@link #version} was matched against. */
        int matched;
        @Nullable
        Future<?> planned;
        /** Counts the plans, so that one that was replaced too late to cancel it does nothing. */
        int plans;
        boolean playing;
        /** The latest version that arrived while a stage was being played. */
        @Nullable
        ObjectNode deferred;
        /** The name of the last stage that wrote the status, or null. */
        @Nullable
        String statusWriter;
        /** A pod IP that a template has allocated and the pod's status does not have yet, or empty. */
        String allocated = "";
        boolean gone;

        Tracked(ObjectKey key, String uid) {
            this.key = key;
            this.uid = uid;
        }
    }

    private final GroupVersionKind kind;
    private final GroupVersionResource resource;
    private final boolean assumesPhase;
    private final StageWriter writer;
    private final StageHost host;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Map<String, Tracked> byUid = new ConcurrentHashMap<>();
    /** The UID of each held object by its ID, which a Node shares with one that replaces it. */
    private final Map<String, String> held = new ConcurrentHashMap<>();
    private final Semaphore plays = new Semaphore(PLAYS_MAX);
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().daemon().name("stages").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final ExecutorService players = Executors.newVirtualThreadPerTaskExecutor();
    private volatile Stages stages;
    private volatile boolean closed;

    /**
     * @param assumesPhase whether an object with conditions and without a phase counts as {@code Running}. KWOK's
     *         stages recognize an initialized node by that phase, which kubelets do not report
     * @param random must be thread-safe
     */
    StagePlayer(GroupVersionKind kind, GroupVersionResource resource, boolean assumesPhase, StageWriter writer,
            StageHost host,
            InstantSource clock, RandomGenerator random) {
        this.kind = kind;
        this.resource = resource;
        this.assumesPhase = assumesPhase;
        this.writer = writer;
        this.host = host;
        this.clock = clock;
        this.random = random;
        this.stages = new Stages(List.of(), 0, random);
        timer.setRemoveOnCancelPolicy(true);
    }

    /**
     * Replaces the stages. Each object is matched against them when it is observed again.
     *
     * @return the generation of these stages
     */
    int use(List<Stage> all) {
        stages = new Stages(all, stages.generation() + 1, random);
        return stages.generation();
    }

    /** Whether the kubelet must leave an object alone: a pod given by its UID, or a node by its name. */
    boolean holds(String id) {
        return held.containsKey(id);
    }

    /** Matches a version of an object, unless it or a later one has been matched against the current stages. */
    void observe(ApiObject object) {
        Tracked known = byUid.get(object.uid());
        if (known != null) {
            synchronized (known) {
                if (!isNew(known, object.resourceVersion())) {
                    return;
                }
            }
        }
        ObjectNode content = object.content();
        String node = node(content);
        if (closed || (Stage.hasKubelet(kind) && !host.has(node))) {
            forget(object.uid());
            return;
        }
        Tracked tracked = byUid.computeIfAbsent(object.uid(),
                uid -> new Tracked(new ObjectKey(object.namespace(), object.name()), uid));
        boolean handedOver;
        synchronized (tracked) {
            tracked.node = node;
            handedOver = isNew(tracked, object.resourceVersion()) && match(tracked, content);
        }
        announceIf(handedOver, tracked);
    }

    private boolean isNew(Tracked tracked, String version) {
        return !tracked.gone && (version.equals(tracked.version)
                ? tracked.matched != stages.generation()
                : ResourceVersions.isOlder(tracked.version, version));
    }

    /** Forgets an object that was deleted, or whose node this process no longer simulates. */
    void forget(String uid) {
        Tracked tracked = byUid.remove(uid);
        if (tracked != null) {
            synchronized (tracked) {
                tracked.gone = true;
                cancel(tracked);
                held.remove(id(tracked), uid);
                if (!tracked.allocated.isEmpty()) {
                    host.release(tracked.node, tracked.allocated);
                }
            }
        }
    }

    /**
     * Forgets the objects that were deleted while the watch was replaced after a change of the stages. Call it when the
     * new watch has listed all objects: those that still exist have then been matched against this generation.
     */
    void forgetUnobserved(int generation) {
        for (Tracked tracked : byUid.values()) {
            boolean unobserved;
            synchronized (tracked) {
                unobserved = tracked.matched != 0 && tracked.matched < generation && !tracked.playing;
            }
            if (unobserved) {
                forget(tracked.uid);
                announceIf(true, tracked);
            }
        }
    }

    private String node(JsonNode object) {
        return kind.equals(Stage.NODE)
                ? object.path("metadata").path("name").asString("")
                : kind.equals(Stage.POD) ? object.path("spec").path("nodeName").asString("") : "";
    }

    private String id(Tracked tracked) {
        return kind.equals(Stage.NODE) ? tracked.node : tracked.uid;
    }

    /** Plans the object's next stage. Returns whether that changes who is in charge of the object. */
    private boolean match(Tracked tracked, ObjectNode object) {
        Stages current = stages;
        tracked.version = object.path("metadata").path("resourceVersion").asString("");
        tracked.matched = current.generation();
        if (tracked.playing) {
            tracked.deferred = object;
            return false;
        }
        cancel(tracked);
        complete(tracked, object);
        boolean holds = false;
        try {
            Stage stage = current.next(object,
                    (failed, error) -> failed("match stage " + failed.name(), object, error));
            boolean terminating = kind.equals(Stage.POD) && object.path("metadata").has("deletionTimestamp");
            if (terminating || !current.hasInScope(tracked.statusWriter, object)) {
                tracked.statusWriter = null;
            }
            holds = tracked.statusWriter != null
                    || (stage != null && (stage.writesStatus() || (terminating && stage.deletes())));
            if (stage != null) {
                plan(tracked, current.delay(stage, object, clock.instant()), object, stage);
            }
        } catch (RuntimeException | Error e) {
            failed("choose a stage", object, e);
        }
        return holds ? held.put(id(tracked), tracked.uid) == null : held.remove(id(tracked)) != null;
    }

    private void complete(Tracked tracked, ObjectNode object) {
        if (address(object).equals(tracked.allocated)) {
            tracked.allocated = ""; // from now on the kubelet accounts for it
        }
        if (assumesPhase && object.path("status") instanceof ObjectNode status
                && !status.path("conditions").isEmpty() && status.path("phase").asString("").isEmpty()) {
            status.put("phase", "Running");
        }
    }

    private String address(JsonNode object) {
        return kind.equals(Stage.POD) ? object.path("status").path("podIP").asString("") : "";
    }

    /** Called without the object's monitor, since the kubelets' mailbox may block. */
    private void announceIf(boolean handedOver, Tracked tracked) {
        if (handedOver && kind.equals(Stage.POD)) {
            host.podHandedOver(tracked.node, tracked.uid);
        } else if (handedOver && kind.equals(Stage.NODE)) {
            host.nodeHandedOver(tracked.node);
        }
    }

    /** Reports a failed stage. The object is not processed again until it or the stages change. */
    private void failed(String what, ObjectNode object, Throwable error) {
        boolean expected = error instanceof LimitException || error instanceof IllegalArgumentException
                || error instanceof StatusException;
        String cause = expected ? String.valueOf(error.getMessage()) : error.toString();
        log.warn(LogMarkers.MAY_FLOOD, "Failed to {} of {} {}: {}", what, kind.kind(),
                object.path("metadata").path("name").asString(""), cause, expected ? null : error);
        writer.event(kind, object, true, "StageFailed", "Failed to " + what + ": " + cause);
    }

    private void plan(Tracked tracked, long millis, ObjectNode object, Stage stage) {
        int plan = ++tracked.plans;
        tracked.planned = timer.schedule(() -> players.execute(() -> playIfCurrent(tracked, plan, object, stage)),
                millis, TimeUnit.MILLISECONDS);
    }

    private static void cancel(Tracked tracked) {
        tracked.plans++;
        if (tracked.planned != null) {
            tracked.planned.cancel(false);
            tracked.planned = null;
        }
    }

    private void playIfCurrent(Tracked tracked, int plan, ObjectNode object, Stage stage) {
        plays.acquireUninterruptibly();
        try {
            if (begin(tracked, plan, object, stage)) {
                play(tracked, object, stage);
            }
        } finally {
            plays.release();
        }
    }

    private boolean begin(Tracked tracked, int plan, ObjectNode object, Stage stage) {
        synchronized (tracked) {
            if (plan != tracked.plans || closed || !stages.all().contains(stage)) {
                return false;
            }
            tracked.planned = null;
            if (!tracked.node.isEmpty() && !host.has(tracked.node)) {
                forget(tracked.uid);
                return false;
            }
            if ((!tracked.node.isEmpty() && host.isDown(tracked.node))
                    || (kind.equals(Stage.POD) && !host.hasListedPods(tracked.node))) {
                plan(tracked, RETRY_MILLIS, object, stage);
                return false;
            }
            if (stage.writesStatus()) {
                tracked.statusWriter = stage.name();
            }
            tracked.playing = true;
            return true;
        }
    }

    private void play(Tracked tracked, ObjectNode object, Stage stage) {
        ObjectNode result = null;
        boolean retry = false;
        try {
            result = writer.play(stage, ApiPath.of(resource).in(tracked.key.namespace()).named(tracked.key.name()),
                    object, functions(tracked, object));
        } catch (StatusException e) {
            retry = e.status().code() == 429 || e.status().code() == 503 || ApiClient.mayBeApplied(e);
            // Status 500 is retried for a lost store, and reported since a failing webhook causes it too.
            if ((!retry || e.status().code() == 500) && e.status().reason() != StatusReason.NOT_FOUND) {
                failed("play stage " + stage.name(), object, e);
            }
        } catch (TransportException e) {
            retry = true;
        } catch (RuntimeException | Error e) {
            failed("play stage " + stage.name(), object, e);
        }
        boolean handedOver = false;
        synchronized (tracked) {
            tracked.playing = false;
            ObjectNode next = tracked.deferred;
            tracked.deferred = null;
            // The result supersedes the versions between the steps, which could select the stage again.
            if (result != null && (isNew(tracked, result.path("metadata").path("resourceVersion").asString(""))
                    || (next == null && stage.immediate()))) {
                next = result;
            }
            if (tracked.gone || closed) {
                return;
            }
            if (next != null) {
                handedOver = match(tracked, next);
            } else if (retry) {
                plan(tracked, RETRY_MILLIS, object, stage);
            }
        }
        announceIf(handedOver, tracked);
    }

    private StageFunctions functions(Tracked tracked, ObjectNode object) {
        String node = node(object);
        return new StageFunctions(clock, node, new StageFunctions.Network() {
            @Override
            public List<String> ofNode(String name) {
                return host.addresses(name);
            }

            @Override
            public List<String> ofPod() {
                if (!kind.equals(Stage.POD)) {
                    return List.of();
                }
                String address = address(object);
                synchronized (tracked) {
                    if (address.isEmpty() && tracked.allocated.isEmpty()) {
                        tracked.allocated = host.allocate(node);
                    }
                    return host.withOtherFamily(node, address.isEmpty() ? tracked.allocated : address);
                }
            }

            @Override
            public int kubeletPort() {
                return host.kubeletPort();
            }
        });
    }

    /** Stops playing, and returns all objects to their kubelets. */
    void release() {
        close();
        for (Tracked tracked : new ArrayList<>(byUid.values())) {
            boolean wasHeld = holds(id(tracked));
            forget(tracked.uid);
            announceIf(wasHeld, tracked);
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        players.shutdown();
    }
}
