package io.myriad.hollow.core;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.testing.Encodings;
import io.myriad.hollow.shell.ObjectSource;
import io.myriad.hollow.shell.PodInterpreter;
import io.myriad.hollow.shell.PodOutcome;

/** One registered node whose API answers every write at once, and the time that passes for it. */
final class TestNode {
    final FakeNodeApi api = new FakeNodeApi();
    private static final ObjectSource NO_OBJECTS = new ObjectSource() {
        @Override
        public @Nullable ObjectNode configMap(String namespace, String name) {
            return null;
        }

        @Override
        public @Nullable ObjectNode secret(String namespace, String name) {
            return null;
        }
    };

    private final Map<String, ObjectNode> pods = new HashMap<>();
    private final PodViewReader reader;
    private final NodeLoop loop;
    private long now;
    /** How far the wall clock is ahead. */
    long clockError;
    /** Commands are not run while the executor is busy. */
    boolean executorIsBusy;
    /** The Node as the API server has it. The kubelet sees changes after {@link #watchNode}, or when it gets it. */
    final ObjectNode stored;
    private long nodeVersion = 1;
    private @Nullable PodView seen;

    TestNode() {
        this(BehaviorRules.NONE);
    }

    TestNode(BehaviorRules rules) {
        reader = new PodViewReader(rules);
        NodeProfile profile = new NodeProfile("node-", 32_000, 256L << 30, 110, 40, 300_000, 100, 200, false,
                "127.0.0.1",
                10250, List.of());
        loop = new NodeLoop(profile, Shard.ALL, FakeNodeApi.nodes(1), api, api,
                () -> Instant.parse("2026-01-01T00:00:00Z").plusMillis(now + clockError),
                new Random(1), now);
        pass(10);
        stored = FakeNodeApi.manifest(profile, 0);
        watchNode();
        tell(new NodeInput.NodesListed(Map.of()));
        tell(new NodeInput.LeaseWritten(0, 201, FakeNodeApi.lease("1")));
        api.events.clear();
    }

    /** Delivers the stored Node through the watch. */
    void watchNode() {
        tell(FakeNodeApi.seen(stored, nodeVersion++));
    }

    /** Lets time pass; each write of a pod succeeds. */
    void pass(long millis) {
        for (long until = now + millis; now < until; now += 10) {
            loop.step(now);
            if (!executorIsBusy && !api.commands.isEmpty()) {
                List<PodCommands> waiting = List.copyOf(api.commands.keySet());
                api.commands.clear();
                waiting.forEach(one -> tell(new NodeInput.CommandsRun(0, one.key(), run(one), "")));
            }
            for (String call : api.take()) {
                String[] words = call.split(" ", -1);
                if (words[0].equals("pod") || words[0].equals("delete")) {
                    tell(new NodeInput.PodWritten(0, "uid-" + words[1], 200));
                } else if (call.startsWith("get node")) {
                    tell(new NodeInput.NodeRead(0, 200, stored.deepCopy()));
                }
            }
        }
    }

    private PodOutcome run(PodCommands commands) {
        return commands.individual()
                ? PodInterpreter.individual(pods.get(commands.key().split("/uid-", 2)[1]), NO_OBJECTS, () -> {})
                : PodInterpreter.shared(commands.inputs(), () -> {});
    }

    /** Lets time pass in one step; nothing is answered. */
    void advance(long millis) {
        now += millis;
        loop.step(now);
    }

    void tell(NodeInput input) {
        loop.submit(input);
        loop.step(now);
    }

    /** The pod {@code web} is seen as given, in JSON with single quotes. */
    void see(String metadata, String spec, String status) {
        PodView pod = pod("web", metadata, spec, status);
        tell(new NodeInput.PodSeen(0, seen, pod));
        seen = pod;
    }

    /** A pod in JSON with single quotes. */
    PodView pod(String name, String metadata, String spec, String status) {
        pods.put(name, manifest(name, metadata, spec, status));
        return pod(reader, name, metadata, spec, status);
    }

    static PodView pod(PodViewReader reader, String name, String metadata, String spec, String status) {
        return reader.read(
                Encodings.of(new GroupVersionKind("", "v1", "Pod"), manifest(name, metadata, spec, status)).protobuf());
    }

    private static ObjectNode manifest(String name, String metadata, String spec, String status) {
        ObjectNode pod = (ObjectNode) JsonMapper.shared().readTree(("{'metadata':{" + metadata + "},'spec':{" + spec
                + "},'status':{" + status + "}}").replace('\'', '"'));
        pod.withObject("metadata").put("name", name).put("uid", "uid-" + name).put("namespace", "default");
        return pod;
    }

    /** What was written last about a pod. */
    JsonNode status() {
        return api.podPatches.getLast().path("status");
    }

    JsonNode container() {
        return status().path("containerStatuses").path(0);
    }

    JsonNode condition(String type) {
        return status().path("conditions").valueStream().filter(one -> one.path("type").asString("").equals(type))
                .findFirst().orElseGet(JsonMapper.shared()::createObjectNode);
    }

    /** The reasons of the events since the last time this was asked. */
    List<String> events() {
        List<String> events = List.copyOf(api.events);
        api.events.clear();
        return events;
    }
}
