package io.myriad.hollow.pod;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.patch.StrategicMergePatch;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.testing.Encodings;
import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.command.ContainerReplay;
import io.myriad.hollow.command.ObjectSource;
import io.myriad.hollow.command.PodInterpreter;
import io.myriad.hollow.command.Shell;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.node.NodeLoop;
import io.myriad.hollow.node.NodeLoopFixture;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.ProgramTime;

/**
 * Runs one case of {@code kubelet/inputs.jsonl} on a simulated node in virtual time. It stands in for the API server:
 * the kubelet's patches are applied to the stored objects, and come back as watch events.
 */
final class RecordedPodRun implements ObjectSource {
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");
    private static final long STEP_MILLIS = 50;
    /** The time that a node or a neighboring pod gets to start. */
    private static final long SETUP_MILLIS = 3_000;

    private final JsonNode input;
    private final String name;
    private final FakeNodeApi api = new FakeNodeApi();
    private final PodViewReader reader = new PodViewReader(BehaviorRules.NONE);
    private final Map<String, ObjectNode> pods = new HashMap<>();
    private final Map<String, PodView> views = new HashMap<>();
    private final PodStateLines states = new PodStateLines();
    private final NodeLoop loop;
    private ObjectNode node;
    private long version;
    private long now;
    /** The start of the case's clock. */
    private long zero;
    private boolean started;
    /** How and when the command ends that an attached client has fed. */
    private NodeInput.@Nullable ContainerExited attachedExit;
    private long attachedUntil;

    RecordedPodRun(JsonNode input) {
        this.input = input;
        name = input.path("name").asString();
        NodeProfile profile = NodeLoopFixture.profile(100, false);
        loop = new NodeLoop(profile, Shard.ALL, FakeNodeApi.nodes(1), api, api, this::time, new Random(1), now);
        node = FakeNodeApi.manifest(profile, 0);
        if (input.has("addresses")) {
            node.withObject("spec").put("podCIDR", "10.128.0.0/30").putArray("podCIDRs").add("10.128.0.0/30");
        }
        input.path("capacity").forEachEntry(
                (resource, amount) -> node.withObject("/status/capacity").put(resource, amount.asString()));
    }

    /** Plays the case, and returns the pod's states. */
    List<PodStateLines.Line> play() {
        loop.submit(FakeNodeApi.seen(node, ++version));
        loop.submit(new NodeInput.NodesListed(Map.of()));
        runUntil(STEP_MILLIS);
        loop.submit(new NodeInput.LeaseWritten(0, 201, FakeNodeApi.lease("1")));
        loop.submit(new NodeInput.PodsListed(0));
        runUntil(SETUP_MILLIS);
        if (input.has("neighbor")) {
            create(input.path("neighbor"));
            runUntil(now + SETUP_MILLIS);
        }
        zero = now;
        create(input.path("pod"));
        for (JsonNode action : input.path("actions")) {
            runUntilSecond(action.path("at").asInt());
            act(action);
        }
        runUntilSecond(input.path("seconds").asInt());
        return states.lines(zero);
    }

    /** Returns the reasons of the pod's events. */
    SortedSet<String> eventReasons() {
        SortedSet<String> reasons = new TreeSet<>();
        api.events.stream().filter(event -> event.startsWith(name + " ") || event.startsWith(name + "/"))
                .forEach(event -> reasons.add(event.substring(event.indexOf(' ') + 1, event.indexOf(": "))));
        return reasons;
    }

    /** Returns the lines for the messages of warnings, and of containers that are waiting for their first run. */
    List<String> messages() {
        Stream<Map.Entry<String, String>> waiting = PodStateLines.containers(pod(name))
                .map(status -> status.path("state").path("waiting")).filter(state -> state.has("message"))
                .map(state -> Map.entry(state.path("reason").asString(), state.path("message").asString()))
                .filter(state -> !PodStateLines.BETWEEN_RUNS.contains(state.getKey()));
        return Stream.concat(api.podWarnings.stream(), waiting)
                .map(one -> "message: " + one.getKey() + " " + PodStateLines.quote(one.getValue())).distinct().toList();
    }

    private Instant time() {
        return NodeLoopFixture.START.plusMillis(now);
    }

    private void runUntilSecond(int second) {
        while (now < zero + second * 1_000L) {
            runUntil(now + STEP_MILLIS);
        }
    }

    private void runUntil(long millis) {
        for (; now < millis; now += STEP_MILLIS) {
            if (attachedExit != null && now >= attachedUntil) {
                loop.submit(attachedExit);
                attachedExit = null;
            }
            loop.step(now);
            api.take().forEach(this::answer);
            api.commands.keySet().forEach(this::interpret);
            api.commands.clear();
        }
    }

    private void answer(String call) {
        String[] words = call.split(" ", -1);
        switch (words[0]) {
            case "pod" -> {
                store(StrategicMergePatch.apply(pod(words[1]), api.podPatches.removeFirst(), POD));
                loop.submit(new NodeInput.PodWritten(0, "uid-" + words[1], 200));
            }
            case "delete" -> {
                states.add(now, PodStateLines.DELETED);
                loop.submit(new NodeInput.PodWritten(0, "uid-" + words[1], 200));
                loop.submit(new NodeInput.PodSeen(0, views.remove(words[1]), null));
            }
            case "status" -> {
                node = StrategicMergePatch.apply(node, api.bodies.getLast(), NODE);
                loop.submit(new NodeInput.StatusWritten(0, 200, ++version));
                loop.submit(FakeNodeApi.seen(node, version));
            }
            case "get" -> loop.submit(new NodeInput.NodeRead(0, 200, node));
            case "read" -> {
                ObjectName wanted = new ObjectName(ObjectName.Kind.valueOf(words[1]), "default",
                        words[2].substring("default/".length()));
                ObjectNode found = object(wanted.kind().text, wanted.name());
                loop.submit(found == null
                        ? NodeInput.ObjectRead.of(0, wanted, 404, node.objectNode())
                        : NodeInput.ObjectRead.of(0, wanted, 200, found));
            }
            default -> {} // watches and Lease renewals
        }
    }

    private void interpret(PodCommands commands) {
        loop.submit(new NodeInput.CommandsRun(0, commands.key(), commands.individual()
                ? PodInterpreter.individual(pod(name), this, () -> {})
                : PodInterpreter.shared(commands.inputs(), () -> {}), ""));
    }

    private void create(JsonNode recorded) {
        ObjectNode pod = (ObjectNode) recorded.deepCopy();
        ObjectNode metadata = pod.withObject("metadata");
        metadata.put("namespace", "default").put("uid", "uid-" + metadata.path("name").asString())
                .put("creationTimestamp", time().truncatedTo(ChronoUnit.SECONDS).toString());
        pod.withObject("spec").put("nodeName", "node-0");
        store(pod);
    }

    private void act(JsonNode action) {
        ObjectNode pod = pod(name).deepCopy();
        ObjectNode metadata = pod.withObject("metadata");
        metadata.put("generation", metadata.path("generation").asInt() + 1);
        if (action.has("spec")) {
            pod.withObject("spec").setAll((ObjectNode) action.path("spec"));
        } else if (action.has("attach")) {
            attach(pod, action.path("attach").asString());
            return;
        } else {
            int grace = action.path("delete").asInt(pod.path("spec").path("terminationGracePeriodSeconds").asInt());
            metadata.put("deletionGracePeriodSeconds", grace).put("deletionTimestamp",
                    time().plusSeconds(grace).truncatedTo(ChronoUnit.SECONDS).toString());
        }
        if (action.has("evict")) {
            pod.withArray("/status/conditions").addObject().put("type", "DisruptionTarget").put("status", "True")
                    .put("reason", "EvictionByEvictionAPI");
        }
        store(pod);
    }

    /** Feeds the command of the first container, as the kubelet server does for a client that attaches. */
    private void attach(ObjectNode pod, String stdin) {
        String container = pod.at("/spec/containers/0/name").asString();
        ContainerReplay replay = new ContainerReplay(
                new ContainerReplay.Run(pod, container, 0, time(), volume -> new Volume(bytes -> true)), this, () -> {},
                bytes -> true);
        attachedUntil = now;
        ProgramTime clock = new ProgramTime() {
            @Override
            public Instant instant() {
                return NodeLoopFixture.START.plusMillis(attachedUntil);
            }

            @Override
            public void sleep(Duration duration) {
                attachedUntil += duration.toMillis();
            }
        };
        Shell.Streams streams = new Shell.Streams(new ByteArrayInputStream(stdin.getBytes(StandardCharsets.UTF_8)),
                OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), false);
        try {
            int code = new Shell(replay, clock, new Budget(Shell.SESSION_WORK_MAX), streams).runCommand();
            attachedExit = new NodeInput.ContainerExited(0, "uid-" + name, container, code);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void store(ObjectNode pod) {
        String podName = pod.path("metadata").path("name").asString();
        pod.withObject("metadata").put("resourceVersion", Long.toString(++version));
        pods.put(podName, pod);
        PodView view = reader.read(Encodings.of(new GroupVersionKind("", "v1", "Pod"), pod).protobuf());
        loop.submit(new NodeInput.PodSeen(0, views.put(podName, view), view));
        if (podName.equals(name)) {
            states.add(now, PodStateLines.describe(pod));
            if (!started && hasStarted(pod)) {
                started = true;
                zero = now;
            }
        }
    }

    /** Whether a container has started, or the kubelet has rejected the pod. */
    private static boolean hasStarted(JsonNode pod) {
        return pod.path("status").path("phase").asString("").equals("Failed")
                || PodStateLines.containers(pod).anyMatch(status -> !status.path("state").has("waiting"));
    }

    private ObjectNode pod(String podName) {
        return Objects.requireNonNull(pods.get(podName));
    }

    private @Nullable ObjectNode object(String kind, String objectName) {
        if (objectName.equals("kube-root-ca.crt")) {
            ObjectNode rootCa = node.objectNode();
            rootCa.putObject("data").put("ca.crt", "certificate");
            return rootCa;
        }
        return (ObjectNode) input.path("objects").valueStream()
                .filter(object -> object.path("kind").asString().equals(kind)
                        && object.path("metadata").path("name").asString().equals(objectName))
                .findFirst().orElse(null);
    }

    @Override
    public @Nullable ObjectNode configMap(String namespace, String objectName) {
        return object("ConfigMap", objectName);
    }

    @Override
    public @Nullable ObjectNode secret(String namespace, String objectName) {
        return object("Secret", objectName);
    }

    @Override
    public @Nullable ObjectNode service(String namespace, String objectName) {
        ObjectNode service = node.objectNode();
        service.putObject("metadata").put("name", objectName);
        service.putObject("spec").put("clusterIP", "10.96.0.1").putArray("ports").addObject().put("port", 443);
        return objectName.equals("kubernetes") ? service : null;
    }
}
