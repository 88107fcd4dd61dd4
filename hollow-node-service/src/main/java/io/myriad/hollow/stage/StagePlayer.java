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

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Index;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerFactory;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.hollow.core.SimulatedNetwork;
import io.myriad.hollow.program.LimitException;

/**
 * Plays stages on pods or nodes, as KWOK does: whenever an object changes, the stages are matched again, and the chosen
 * one is played after its delay.
 */
public final class StagePlayer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StagePlayer.class);

    /** Maximum number of stages played concurrently; others wait. */
    private static final int PLAYS_MAX = 64;
    private static final long RETRY_MILLIS = 1_000;

    private final String kind;
    private final GroupVersionResource resource;
    private final Stages stages;
    private final ApiClient client;
    private final EventRecorder events;
    private final SimulatedNetwork network;
    private final InstantSource clock;
    private final Map<ObjectKey, Future<?>> waiting = new ConcurrentHashMap<>();
    /** The latest state of each object that is waiting to be matched against the stages. */
    private final Map<ObjectKey, ObjectNode> unmatched = new ConcurrentHashMap<>();
    private final Semaphore plays = new Semaphore(PLAYS_MAX);
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().daemon().name("stages").factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final ExecutorService players = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * @param kind {@code Pod} or {@code Node}
     * @param stages the stages for this kind
     * @param network the nodes that this process simulates; other nodes and their pods are ignored
     */
    public StagePlayer(String kind, List<Stage> stages, ApiClient client, EventRecorder events,
            SimulatedNetwork network, InstantSource clock, RandomGenerator random) {
        this.kind = kind;
        this.resource = kind.equals("Pod") ? Resources.PODS : Resources.NODES;
        this.stages = new Stages(stages, random);
        this.client = client;
        this.events = events;
        this.network = network;
        this.clock = clock;
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Starts watching all objects of the kind. */
    public void start(InformerFactory informers) {
        Index<ObjectNode> byNode = new Index<>("node", (key, object) -> List.of(node(object)));
        Informer<ObjectNode> objects = informers
                .informer(InformerSpec.<ObjectNode>of(resource, ApiObject::content).indexed(byNode));
        network.onChange(node -> timer.execute(() -> objects.byIndex(byNode, node).forEach(object -> {
            JsonNode metadata = object.path("metadata");
            seen(new ObjectKey(metadata.path("namespace").asString(""), metadata.path("name").asString("")), object);
        })));
        objects.addHandler(new InformerHandler<>() {
            @Override
            public void added(ObjectKey key, ObjectNode now, boolean initial) {
                seen(key, now);
            }

            @Override
            public void updated(ObjectKey key, ObjectNode before, ObjectNode now) {
                added(key, now, false);
            }

            @Override
            public void deleted(ObjectKey key, ObjectNode last) {
                network.release(node(last), address(last));
                unmatched.remove(key);
                timer.execute(() -> cancel(waiting.remove(key)));
            }
        });
        informers.start();
    }

    private void seen(ObjectKey key, ObjectNode object) {
        network.reserve(node(object), address(object));
        changed(key, object);
    }

    private String node(JsonNode object) {
        return kind.equals("Pod")
                ? object.path("spec").path("nodeName").asString("")
                : object.path("metadata").path("name").asString("");
    }

    private static String address(JsonNode object) {
        return object.path("status").path("podIP").asString("");
    }

    /** Schedules the matching of an object's next stage on the player's thread. */
    void changed(ObjectKey key, ObjectNode object) {
        if (unmatched.put(key, object) == null) {
            timer.execute(() -> choose(key));
        }
    }

    private void choose(ObjectKey key) {
        ObjectNode object = unmatched.remove(key);
        if (object == null) {
            return;
        }
        cancel(waiting.remove(key));
        if (!network.has(node(object)) || network.isDown(node(object))) {
            return;
        }
        try {
            Stage stage = stages.next(object);
            if (stage != null) {
                planAfter(stages.delay(stage, object, clock.instant()), key, object, stage);
            }
        } catch (RuntimeException | Error e) {
            failed("choose a stage", key, object, e);
        }
    }

    /** Reports a failed stage. The object is not processed again until it changes. */
    private void failed(String what, ObjectKey key, ObjectNode object, Throwable error) {
        boolean expected = error instanceof LimitException || error instanceof IllegalArgumentException
                || error instanceof StatusException;
        String cause = expected ? String.valueOf(error.getMessage()) : error.toString();
        log.warn("Failed to {} of {} {}: {}", what, kind, key, cause, expected ? null : error);
        events.record(new Event(ObjectReference.of("v1", kind, object), null, true, "StageFailed", "",
                "Failed to " + what + ": " + cause));
    }

    private void planAfter(long millis, ObjectKey key, ObjectNode object, Stage stage) {
        cancel(waiting.put(key, timer.schedule(() -> players.submit(() -> play(key, object, stage)), millis,
                TimeUnit.MILLISECONDS)));
    }

    private static void cancel(@Nullable Future<?> planned) {
        if (planned != null) {
            planned.cancel(false);
        }
    }

    private void play(ObjectKey key, ObjectNode object, Stage stage) {
        plays.acquireUninterruptibly();
        try {
            ObjectNode now = object;
            for (Stage.Step step : stage.steps()) {
                now = take(step, key, object, now);
            }
            if (stage.immediate()) {
                changed(key, now);
            }
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                failed("play stage " + stage.name(), key, object, e);
            }
        } catch (TransportException e) {
            planAfter(RETRY_MILLIS, key, object, stage);
        } catch (RuntimeException | Error e) {
            failed("play stage " + stage.name(), key, object, e);
        } finally {
            plays.release();
        }
    }

    /** @return the object after the step */
    private ObjectNode take(Stage.Step step, ObjectKey key, ObjectNode object, ObjectNode now) {
        ApiPath path = ApiPath.of(resource).in(key.namespace()).named(key.name());
        return switch (step) {
            case Stage.RecordEvent event -> {
                events.record(new Event(ObjectReference.of("v1", kind, object), null, event.warning(), event.reason(),
                        "", event.message()));
                yield now;
            }
            case Stage.Delete delete -> client.delete(path, DeleteOptions
                    .ofUid(object.path("metadata").path("uid").asString("")).withGracePeriodSeconds(0));
            case Stage.Finalizers finalizers -> client.patch(path, PatchType.MERGE, finalizers.patch(now));
            case Stage.Patch patch -> client.patch(path.sub(patch.subresource()), patch.type(),
                    patch.body(object, functions(object)));
        };
    }

    private TemplateFunctions functions(ObjectNode object) {
        String node = node(object);
        List<String> taken = new ArrayList<>(1);
        return new TemplateFunctions(clock, node, new TemplateFunctions.Network() {
            @Override
            public List<String> ofNode(String name) {
                return network.ofNode(name);
            }

            @Override
            public List<String> ofPod() {
                if (taken.isEmpty()) {
                    taken.add(address(object).isEmpty() ? network.allocate(node) : address(object));
                }
                return network.withOtherFamily(node, taken.getFirst());
            }

            @Override
            public int kubeletPort() {
                return network.kubeletPort();
            }
        });
    }

    @Override
    public void close() {
        timer.shutdownNow();
        players.shutdownNow();
    }
}
