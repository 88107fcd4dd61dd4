package io.myriad.hollow.node;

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
import io.myriad.api.version.Features;
import io.myriad.hollow.api.FakeNodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.command.ObjectSource;
import io.myriad.hollow.command.PodInterpreter;
import io.myriad.hollow.command.PodOutcome;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.model.Shard;

/** One registered node whose API answers every write at once, and the time that passes for it. */
public final class TestNode {
    public final FakeNodeApi api = new FakeNodeApi();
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
    public long clockError;
    /** Commands are not run while the executor is busy. */
    public boolean executorIsBusy;
    /** The Node as the API server has it. The kubelet sees changes after {@link #watchNode}, or when it gets it. */
    public final ObjectNode stored;
    private long nodeVersion = 1;
    private @Nullable PodView seen;

    public TestNode() {
        this(BehaviorRules.NONE);
    }

    public TestNode(BehaviorRules rules) {
        reader = new PodViewReader(rules);
        NodeProfile profile = new NodeProfile("node-", 32_000, 256L << 30, 110, 40, 300_000, 100, 200, false,
                "127.0.0.1",
                10250, List.of(), false, Features.LATEST);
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
    public void watchNode() {
        tell(FakeNodeApi.seen(stored, nodeVersion++));
    }

    /** Lets time pass; each write of a pod succeeds. */
    public void pass(long millis) {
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
    public void advance(long millis) {
        now += millis;
        loop.step(now);
    }

    public void tell(NodeInput input) {
        loop.submit(input);
        loop.step(now);
    }

    /** The pod {@code web} is seen as given, in JSON with single quotes. */
    public void see(String metadata, String spec, String status) {
        PodView pod = pod("web", metadata, spec, status);
        tell(new NodeInput.PodSeen(0, seen, pod));
        seen = pod;
    }

    /** A pod in JSON with single quotes. */
    public PodView pod(String name, String metadata, String spec, String status) {
        pods.put(name, manifest(name, metadata, spec, status));
        return pod(reader, name, metadata, spec, status);
    }

    public static PodView pod(PodViewReader reader, String name, String metadata, String spec, String status) {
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
    public JsonNode status() {
        return api.podPatches.getLast().path("status");
    }

    public JsonNode container() {
        return status().path("containerStatuses").path(0);
    }

    public JsonNode condition(String type) {
        return status().path("conditions").valueStream().filter(one -> one.path("type").asString("").equals(type))
                .findFirst().orElseGet(JsonMapper.shared()::createObjectNode);
    }

    /** The reasons of the events since the last time this was asked. */
    public List<String> events() {
        List<String> events = List.copyOf(api.events);
        api.events.clear();
        return events;
    }
}
