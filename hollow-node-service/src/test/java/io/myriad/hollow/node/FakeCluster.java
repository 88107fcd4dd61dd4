package io.myriad.hollow.node;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.patch.StrategicMergePatch;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.testing.Encodings;
import io.myriad.api.value.Cidr;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Features;
import io.myriad.hollow.api.EventType;
import io.myriad.hollow.api.NodeApi;
import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.api.PodApi;
import io.myriad.hollow.model.BehaviorRules;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodCommands;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.hollow.model.Shard;

/**
 * An API server for Nodes, Leases and Pods in virtual time, with any number of simulator processes. It checks resource
 * versions and keeps pod CIDRs immutable. JSON in its arguments has single quotes.
 */
final class FakeCluster {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long STEP_MILLIS = 50;
    private static final ObjectType NODE = Schema.builtin().type("io.k8s.api.core.v1.Node");
    private static final ObjectType POD = Schema.builtin().type("io.k8s.api.core.v1.Pod");
    private static final ObjectType LEASE = Schema.builtin().type("io.k8s.api.coordination.v1.Lease");

    final Map<String, ObjectNode> nodes = new TreeMap<>();
    final Map<String, ObjectNode> leases = new TreeMap<>();
    final Map<String, ObjectNode> pods = new TreeMap<>();
    /** The events, as {@code OBJECT REASON: MESSAGE}. */
    final List<String> events = new ArrayList<>();
    /** The successful writes of simulators, as {@code PORT KIND NAME}. */
    final List<String> writes = new ArrayList<>();
    private final List<Simulator> simulators = new ArrayList<>();
    private final PodViewReader podReader = new PodViewReader(BehaviorRules.NONE);
    private long millis;
    private long version;

    Instant now() {
        return START.plusMillis(millis);
    }

    /** Starts a simulator with the default name prefix that has all nodes. */
    Simulator start(int count) {
        return start("node-", count, Shard.ALL, 10250);
    }

    Simulator start(String prefix, int count, Shard shard, int port, String... clusterRanges) {
        List<NodeRegistration> registrations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            registrations.add(new NodeRegistration(prefix + i, i, false, node -> {}));
        }
        return start(new NodeProfile(prefix, 32_000, 256L << 30, 110, 40, 300_000, 100, 100, false, "127.0.0.1", port,
                List.of(clusterRanges).stream().map(Cidr::parse).toList(), false, Features.LATEST), shard,
                registrations);
    }

    Simulator start(NodeProfile profile, Shard shard, List<NodeRegistration> registrations) {
        Simulator simulator = new Simulator(profile, shard, registrations);
        simulators.add(simulator);
        simulator.watchNodes(shard);
        return simulator;
    }

    void passSeconds(double seconds) {
        for (long until = millis + (long) (seconds * 1_000); millis < until;) {
            millis += STEP_MILLIS;
            List.copyOf(simulators).forEach(Simulator::step);
        }
    }

    static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private ObjectNode stamped(ObjectNode object) {
        ObjectNode metadata = object.withObject("metadata").put("resourceVersion", Long.toString(++version));
        if (!metadata.has("uid")) {
            metadata.put("uid", "uid-" + version).put("creationTimestamp", Timestamps.format(now()));
        }
        return object;
    }

    private static String name(JsonNode object) {
        return object.path("metadata").path("name").asString();
    }

    private static boolean conflicts(JsonNode sent, JsonNode stored) {
        JsonNode sentVersion = sent.path("metadata").path("resourceVersion");
        return !sentVersion.isMissingNode() && !sentVersion.equals(stored.path("metadata").path("resourceVersion"));
    }

    private static ObjectBytes encoded(String kind, ObjectNode object) {
        return Encodings.of(new GroupVersionKind("", "v1", kind), object).protobuf();
    }

    // ---- nodes

    ObjectNode node(String name) {
        return Objects.requireNonNull(nodes.get(name), name);
    }

    void createNode(String manifest) {
        store(json(manifest));
    }

    void patchNode(String name, String patch) {
        store(StrategicMergePatch.apply(node(name).deepCopy(), json(patch), NODE));
    }

    void annotate(String name, String annotations) {
        patchNode(name, "{'metadata':{'annotations':{" + annotations + "}}}");
    }

    /** Does what the node lifecycle controller does to an unreachable node and its pods. */
    void markUnknown(String name) {
        patchNode(name, "{'status':{'conditions':[{'type':'Ready','status':'Unknown'}]}}");
        List.copyOf(pods.keySet()).stream().filter(pod -> pod(pod).at("/spec/nodeName").asString().equals(name))
                .forEach(pod -> patchPod(pod, json("{'status':{'conditions':[{'type':'Ready','status':'False'}]}}")));
    }

    void deleteNode(String name) {
        nodes.remove(name);
        simulators.forEach(simulator -> simulator.inbox.add(new NodeInput.NodeGone(name)));
    }

    private void store(ObjectNode node) {
        nodes.put(name(node), stamped(node));
        simulators.forEach(simulator -> simulator.show(node));
    }

    /** Returns the status of a condition of a Node or Pod, or empty. */
    static String condition(JsonNode object, String type) {
        return object.at("/status/conditions").valueStream().filter(one -> one.path("type").asString().equals(type))
                .map(one -> one.path("status").asString()).findFirst().orElse("");
    }

    // ---- leases

    /** Renews a Lease as a kubelet does, which changes only the time of an existing one. */
    void renewAsOther(String name, String holder) {
        ObjectNode lease = leases.computeIfAbsent(name,
                absent -> json("{'metadata':{'name':'" + name + "'},'spec':{'leaseDurationSeconds':40}}"));
        stamped(lease).withObject("spec").put("holderIdentity", holder).put("renewTime", Timestamps.formatMicro(now()));
    }

    /** Returns a field of a node's Lease by its JSON pointer, or empty. */
    String lease(String name, String pointer) {
        ObjectNode lease = leases.get(name);
        return lease == null ? "" : lease.at(pointer).asString("");
    }

    private byte[] leaseBytes(String name) {
        ObjectNode lease = leases.get(name);
        return lease == null ? new byte[0] : ProtobufWriter.write(lease, LEASE);
    }

    // ---- pods

    ObjectNode pod(String name) {
        return Objects.requireNonNull(pods.get(name), name);
    }

    /** Creates a pod with one container. The arguments are fields of its annotations, spec and container. */
    void createPod(String name, String node, String annotations, String spec, String container) {
        storePod(json("{'metadata':{'name':'" + name + "','namespace':'default','annotations':{" + annotations
                + "}},'spec':{" + spec + "'nodeName':'" + node + "','containers':[{" + container
                + "'name':'c','image':'app'}]},'status':{'phase':'Pending'}}"));
    }

    void createPod(String name, String node) {
        createPod(name, node, "", "'restartPolicy':'Always',", "");
    }

    void patchPod(String name, ObjectNode patch) {
        storePod(StrategicMergePatch.apply(pod(name).deepCopy(), patch, POD));
    }

    private void storePod(ObjectNode pod) {
        pods.put(name(pod), stamped(pod));
        simulators.forEach(simulator -> simulator.showPod(name(pod), pod.at("/spec/nodeName").asString()));
    }

    /** A simulator process and its connection. */
    final class Simulator implements NodeApi, PodApi {
        final NodeLoop loop;
        /** The pods that each watch has shown, by the index of its kubelet. */
        final Map<Integer, Map<String, PodView>> watched = new HashMap<>();
        private final Map<Integer, String> watchedNodes = new HashMap<>();
        final Queue<NodeInput> inbox = new ArrayDeque<>();
        private final NodeStateReader reader = new NodeStateReader();
        private final Shard shard;
        private final int port;

        private Simulator(NodeProfile profile, Shard shard, List<NodeRegistration> registrations) {
            this.shard = shard;
            this.port = profile.kubeletPort();
            this.loop = new NodeLoop(profile, shard, registrations, this, this, FakeCluster.this::now,
                    new Random(port + millis), millis);
        }

        void kill() {
            simulators.remove(this);
        }

        private void step() {
            while (!inbox.isEmpty()) {
                loop.submit(inbox.remove());
            }
            loop.step(millis);
        }

        private void show(ObjectNode node) {
            inbox.add(reader.seen(encoded("Node", node), shard));
        }

        private void showPod(String name, String node) {
            watchedNodes.forEach((index, watchedNode) -> {
                if (watchedNode.equals(node)) {
                    Map<String, PodView> shown = Objects.requireNonNull(watched.get(index));
                    PodView now = pods.containsKey(name) ? podReader.read(encoded("Pod", pod(name))) : null;
                    inbox.add(
                            new NodeInput.PodSeen(index, now == null ? shown.remove(name) : shown.put(name, now), now));
                }
            });
        }

        private int wrote(String kind, String name) {
            writes.add(port + " " + kind + " " + name);
            return 200;
        }

        @Override
        public void watchNodes(Shard own) {
            nodes.values().forEach(this::show);
            Map<String, byte[]> known = new HashMap<>();
            leases.keySet().forEach(name -> known.put(name, leaseBytes(name)));
            inbox.add(new NodeInput.NodesListed(known));
        }

        @Override
        public boolean hasNodeStages(String name) {
            return false;
        }

        @Override
        public void createNode(String name, ObjectNode manifest) {
            boolean exists = nodes.containsKey(name);
            if (!exists) {
                store(manifest);
            }
            inbox.add(new NodeInput.Registered(name, exists ? 409 : wrote("create", name)));
        }

        private int patch(String kind, String name, ObjectNode patch) {
            ObjectNode node = nodes.get(name);
            if (node == null || conflicts(patch, node)) {
                return node == null ? 404 : 409;
            }
            if (node.path("spec").has("podCIDRs") && patch.path("spec").has("podCIDRs")) {
                return 422;
            }
            store(StrategicMergePatch.apply(node.deepCopy(), patch, NODE));
            return wrote(kind, name);
        }

        @Override
        public void markNode(String name, ObjectNode patch) {
            inbox.add(new NodeInput.Registered(name, patch("node", name, patch)));
        }

        @Override
        public void patchNode(int node, String name, ObjectNode patch) {
            int code = patch("node", name, patch);
            inbox.add(new NodeInput.NodePatched(node, code, code == 200 ? version : 0));
        }

        @Override
        public void patchStatus(int node, String name, ObjectNode patch) {
            int code = patch("status", name, patch);
            inbox.add(new NodeInput.StatusWritten(node, code, code == 200 ? version : 0));
        }

        @Override
        public void createLease(int node, byte[] lease) {
            ObjectNode sent = (ObjectNode) JsonMapper.shared().readTree(lease);
            writeLease(node, sent, leases.containsKey(name(sent)) ? 409 : 200);
        }

        @Override
        public void renewLease(int node, String name, byte[] lease) {
            ObjectNode sent = ProtobufReader.read(lease, 0, lease.length, LEASE);
            ObjectNode stored = leases.get(name);
            writeLease(node, sent, stored == null ? 404 : conflicts(sent, stored) ? 409 : 200);
        }

        private void writeLease(int node, ObjectNode lease, int code) {
            if (code == 200) {
                leases.put(name(lease), stamped(lease));
                wrote("lease", name(lease));
            }
            inbox.add(new NodeInput.LeaseWritten(node, code, code == 200 ? leaseBytes(name(lease)) : new byte[0]));
        }

        @Override
        public void readLease(int node, String name) {
            inbox.add(new NodeInput.LeaseWritten(node, leases.containsKey(name) ? 200 : 404, leaseBytes(name)));
        }

        @Override
        public void checkLease(String name) {
            inbox.add(new NodeInput.LeaseChecked(name, leases.containsKey(name) ? 200 : 404, leaseBytes(name)));
        }

        @Override
        public void nodeEvent(String node, String uid, EventType type, String reason, String message) {
            events.add(node + " " + reason + ": " + message);
        }

        @Override
        public void nodeEventOnce(String node, String uid, EventType type, String reason, String message) {
            nodeEvent(node, uid, type, reason, message);
        }

        @Override
        public void openNode(int node, String name) {}

        @Override
        public void closeNode(int node) {}

        @Override
        public void watchPods(int node, String name) {
            Map<String, PodView> shown = new HashMap<>();
            watchedNodes.put(node, name);
            watched.put(node, shown);
            pods.forEach((podName, pod) -> {
                if (pod.at("/spec/nodeName").asString().equals(name)) {
                    PodView view = podReader.read(encoded("Pod", pod));
                    shown.put(podName, view);
                    inbox.add(new NodeInput.PodSeen(node, null, view));
                }
            });
            inbox.add(new NodeInput.PodsListed(node));
        }

        @Override
        public void unwatchPods(int node) {
            watchedNodes.remove(node);
            watched.remove(node);
        }

        @Override
        public void patchPod(int node, PodView pod, ObjectNode patch) {
            FakeCluster.this.patchPod(pod.name(), patch);
            inbox.add(new NodeInput.PodWritten(node, pod.uid(), wrote("pod", pod.name())));
        }

        @Override
        public void deletePod(int node, PodView pod) {
            ObjectNode deleted = pods.remove(pod.name());
            if (deleted != null) {
                simulators.forEach(one -> one.showPod(pod.name(), deleted.at("/spec/nodeName").asString()));
            }
            inbox.add(new NodeInput.PodWritten(node, pod.uid(), wrote("delete", pod.name())));
        }

        @Override
        public void podEvent(String node, PodView pod, String field, EventType type, String reason, String message) {
            events.add(pod.name() + " " + reason + ": " + message);
        }

        @Override
        public void readObject(int node, ObjectName object) {
            inbox.add(NodeInput.ObjectRead.of(node, object, 404, MissingNode.getInstance()));
        }

        @Override
        public void readNode(int node, String name) {
            inbox.add(new NodeInput.NodeRead(node, 200, node(name)));
        }

        @Override
        public Future<?> runCommands(int node, PodView pod, PodCommands commands) {
            return new CompletableFuture<@Nullable Void>();
        }
    }
}
