package io.myriad.hollow.api;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.testing.Encodings;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.Shard;
import io.myriad.hollow.node.NodeLoop;
import io.myriad.hollow.node.NodeRegistration;
import io.myriad.hollow.node.NodeStateReader;

/** Writes down what kubelets ask for; tests answer. */
public final class FakeNodeApi implements NodeApi, PodApi {
    final List<String> calls = new ArrayList<>();
    public final List<String> events = new ArrayList<>();
    /** The reasons and messages of the warnings about pods. */
    public final List<Map.Entry<String, String>> podWarnings = new ArrayList<>();
    public final List<ObjectNode> podPatches = new ArrayList<>();
    public final List<ObjectNode> bodies = new ArrayList<>();
    public final List<ObjectNode> leases = new ArrayList<>();
    /** Commands that wait to be run. */
    public final Map<PodCommands, Future<?>> commands = new LinkedHashMap<>();
    /** The next call or event that begins with this text throws an error. */
    public String failing = "";
    private static final ObjectType LEASE = Schema.builtin().type("io.k8s.api.coordination.v1.Lease");

    /** Returns the watch event for a Node. */
    public static NodeInput.NodeSeen seen(ObjectNode node, long version) {
        ObjectNode stored = node.deepCopy();
        stored.withObject("metadata").put("uid", "node-uid").put("resourceVersion", Long.toString(version));
        return new NodeStateReader().seen(Encodings.of(new GroupVersionKind("", "v1", "Node"), stored).protobuf(),
                Shard.ALL);
    }

    /** Returns the registrations of the first nodes of the default pool. */
    public static List<NodeRegistration> nodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> new NodeRegistration("node-" + i, i, false, node -> {}))
                .toList();
    }

    /** Returns the manifest with which a node of the default pool is registered. */
    public static ObjectNode manifest(NodeProfile profile, int index) {
        FakeNodeApi api = new FakeNodeApi();
        NodeLoop loop = new NodeLoop(profile, Shard.ALL,
                List.of(new NodeRegistration("node-" + index, index, false, node -> {})),
                api, api, () -> Instant.EPOCH, new Random(1), 0);
        loop.submit(new NodeInput.NodesListed(Map.of()));
        loop.step(0);
        return api.bodies.getFirst();
    }

    @Override
    public void watchNodes(Shard shard) {
        call("watch nodes");
    }

    @Override
    public boolean hasNodeStages(String name) {
        return false;
    }

    @Override
    public void openNode(int node, String name) {}

    @Override
    public void closeNode(int node) {}

    @Override
    public void createNode(String name, ObjectNode manifest) {
        call("register " + name);
        bodies.add(manifest);
    }

    @Override
    public void markNode(String name, ObjectNode patch) {
        call("mark " + name);
    }

    @Override
    public void patchNode(int node, String name, ObjectNode patch) {
        call("patch " + name);
    }

    @Override
    public void patchStatus(int node, String name, ObjectNode patch) {
        call("status " + name);
        bodies.add(patch);
    }

    @Override
    public void checkLease(String name) {
        call("check lease " + name);
    }

    @Override
    public void unwatchPods(int node) {
        call("unwatch " + node);
    }

    @Override
    public void createLease(int node, byte[] lease) {
        ObjectNode created = JsonReader.read(lease, LEASE).object();
        call("create lease " + created.path("metadata").path("name").asString());
        leases.add(created);
    }

    @Override
    public void renewLease(int node, String name, byte[] lease) {
        call("renew lease " + name);
        leases.add(ProtobufReader.read(lease, 0, lease.length, LEASE));
    }

    /** A lease of this version as the API has it. */
    public static byte[] lease(String version) {
        return ProtobufWriter.write(JsonReader
                .read(("""
                        {"metadata": {"resourceVersion": "%s"}, "spec": {"holderIdentity": "node-0", "leaseDurationSeconds": 40}}""")
                        .formatted(version)
                        .getBytes(StandardCharsets.UTF_8), LEASE)
                .object(), LEASE);
    }

    @Override
    public void readLease(int node, String name) {
        call("read lease " + name);
    }

    @Override
    public void watchPods(int node, String name) {
        call("watch " + name);
    }

    @Override
    public void patchPod(int node, PodView pod, ObjectNode patch) {
        call("pod " + pod.name() + " " + patch.path("status").path("phase").asString(""));
        podPatches.add(patch);
    }

    @Override
    public void deletePod(int node, PodView pod) {
        call("delete " + pod.name());
    }

    @Override
    public void podEvent(String node, PodView pod, String field, EventType type, String reason, String message) {
        String container = field.isEmpty() ? "" : "/" + field.substring(field.indexOf('{') + 1, field.length() - 1);
        failIfWanted("event " + reason);
        events.add(pod.name() + container + " " + reason + ": " + message);
        if (type == EventType.WARNING) {
            podWarnings.add(Map.entry(reason, message));
        }
    }

    @Override
    public void readNode(int node, String name) {
        call("get node " + name);
    }

    @Override
    public void readObject(int node, ObjectName object) {
        call("read " + object.kind() + " " + object.namespace() + "/" + object.name());
    }

    @Override
    public void nodeEventOnce(String node, String uid, EventType type, String reason, String message) {
        nodeEvent(node, uid, type, reason, message);
    }

    @Override
    public void nodeEvent(String node, String uid, EventType type, String reason, String message) {
        events.add(node + " " + reason + ": " + message);
    }

    @Override
    public Future<?> runCommands(int node, PodView pod, PodCommands wanted) {
        failIfWanted("run commands");
        return commands.computeIfAbsent(wanted, added -> new CompletableFuture<>());
    }

    private void call(String call) {
        failIfWanted(call);
        calls.add(call);
    }

    private void failIfWanted(String call) {
        if (!failing.isEmpty() && call.startsWith(failing)) {
            failing = "";
            throw new StackOverflowError("on purpose");
        }
    }

    /** What was called since the last time this was asked. */
    public List<String> take() {
        List<String> taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }
}
