package io.myriad.hollow.pool;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.patch.MergePatch;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Selection;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.PoolOwnership;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Starts simulators with one set of pools after another, against objects in memory. */
final class PoolSyncTest {
    private static final String NODES = "/api/v1/nodes/";
    private static final String SLICES = "/apis/resource.k8s.io/v1/resourceslices/";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";
    private static final String OWNERSHIP = "/api/v1/namespaces/kube-system/configmaps/" + PoolOwnership.NAME;
    private static final String GPU = "{name: gpu, count: %d, devices: [{driver: gpu.example.com, count: %d}]}";

    private final Map<String, ObjectNode> objects = new ConcurrentSkipListMap<>();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private String prefix = "node-";
    private URI server = URI.create("https://127.0.0.1:6443");
    private Predicate<String> shard = name -> true;

    @Test
    void aPoolThatShrinksLosesItsNodesWithLeasesAndSlicesButNoOthers() {
        start(3, GPU.formatted(3, 2));
        copy("gpu-0", "gpu-7");
        copy("node-0", "node-7");

        start(1, GPU.formatted(1, 2));

        assertThat(names(NODES)).containsExactly("gpu-0", "gpu-7", "node-0", "node-7");
        assertThat(names(LEASES)).containsExactly("gpu-0", "node-0");
        assertThat(names(SLICES)).singleElement().asString().startsWith("gpu-0-gpu.example.com-");

        start(1, "");

        assertThat(names(NODES)).containsExactly("gpu-7", "node-0", "node-7");
        assertThat(names(SLICES)).isEmpty();
    }

    @Test
    void aNodeOfTheUserWithAPoolsNameIsNeitherChangedNorDeleted() {
        objects.put(NODES + "gpu-1", json("{'metadata':{'name':'gpu-1','labels':{'myriad.io/simulated':'true'}}}"));

        start(0, GPU.formatted(2, 1));
        start(0, GPU.formatted(0, 1));

        assertThat(names(NODES)).containsExactly("gpu-1");
        assertThat(writes).noneMatch(write -> write.contains("gpu-1"));
    }

    @Test
    void aChangedTemplateUpdatesNodesAndKeepsWhatUsersHaveAdded() {
        start(0, "{name: a, count: 1, labels: {old: a, kept: a}, taints: ['old:NoSchedule'], zones: [x],"
                + " resources: {cpu: 4, example.com/old: 1}, architecture: arm64}");
        change("a-0", "{'metadata':{'labels':{'own':'a'}},'status':{'capacity':{'example.com/own':'1'}},"
                + "'spec':{'taints':[{'key':'old','effect':'NoSchedule'},{'key':'own','effect':'NoSchedule'}]}}");

        start(0, "{name: a, count: 1, labels: {kept: b}, taints: ['new:NoExecute'], resources: {example.com/new: 2}}");

        JsonNode node = objects.get(NODES + "a-0");
        assertThat(node.at("/metadata/labels"))
                .isEqualTo(merged(defaultNode("a-0"),
                        "{'metadata':{'labels':{'kept':'b','own':'a','myriad.io/pool':'a'}}}")
                        .at("/metadata/labels"));
        assertThat(node.at("/spec/taints").findValuesAsString("key")).containsExactly("own", "new");
        assertThat(node.at("/status/capacity"))
                .isEqualTo(json("{'cpu':'32','example.com/own':'1','example.com/new':'2'}"));
        assertThat(node.at("/status/nodeInfo/architecture").asString()).isEqualTo("amd64");
    }

    @Test
    void aRestartWithTheSameTemplatesWritesNothing() {
        start(2, GPU.formatted(2, 1) + ", {name: b, count: 1, labels: {a: b}, resources: {cpu: 4}}");
        change("b-0", "{'metadata':{'labels':{'a':null}},'status':{'capacity':{'cpu':'128'}}}");
        writes.clear();

        start(2, GPU.formatted(2, 1) + ", {name: b, count: 2, labels: {a: b}, resources: {cpu: 4}}");

        assertThat(writes).isEmpty();
    }

    @Test
    void nodesOfAnEarlierVersionJoinTheDefaultPoolAsTheyAre() {
        objects.put(NODES + "node-0", merged(defaultNode("node-0"), "{'status':{'capacity':{'cpu':'128'}}}"));
        objects.put(NODES + "node-1", defaultNode("node-1"));

        start(1, "");

        assertThat(names(NODES)).containsExactly("node-0", "node-1");
        assertThat(objects.get(NODES + "node-0").at("/metadata/labels").path(NodePool.LABEL).asString())
                .isEqualTo("default");
        assertThat(objects.get(NODES + "node-0").at("/status/capacity/cpu").asString()).isEqualTo("128");
    }

    @Test
    void aRunningSimulatorRetainsRestoredNodes() {
        start(3, GPU.formatted(1, 1));
        copy("node-0", "node-7");
        Map<String, ObjectNode> snapshot = Map.copyOf(objects);

        start(2, "", () -> {
            objects.putAll(snapshot);
            objects.remove(OWNERSHIP);
            Await.until("the restore is noticed", () -> objects.containsKey(OWNERSHIP));
        });

        assertThat(retained()).containsExactly("gpu-0", "node-2");
    }

    @Test
    void restoredNodesAreRetainedUntilAPoolHasThemAgain() {
        start(3, GPU.formatted(2, 1));
        objects.remove(OWNERSHIP);

        start(1, "");
        start(1, "");

        assertThat(retained()).containsExactly("gpu-0", "gpu-1", "node-1", "node-2");
        assertThat(names(SLICES)).hasSize(2);

        start(2, "");
        start(0, "");

        assertThat(names(NODES)).containsExactly("gpu-0", "gpu-1", "node-2");
    }

    @Test
    void theFirstShardOfACloneRetainsTheNodesOfAllShards() {
        start(3, "");
        server = URI.create("https://127.0.0.1:7443");

        shard = "node-1"::equals;
        start(1, "");
        shard = "node-2"::equals;
        start(1, "");

        assertThat(retained()).containsExactly("node-1", "node-2");
    }

    @Test
    void changedDevicesReplaceTheSlicesAndAreSplitAtTheLimitOfTheApi() {
        start(0, GPU.formatted(1, 2));

        start(0, GPU.formatted(1, 130));

        List<ObjectNode> slices = names(SLICES).stream().map(name -> objects.get(SLICES + name)).toList();
        assertThat(slices).map(slice -> slice.at("/spec/devices").size()).containsExactly(128, 2);
        assertThat(slices).allSatisfy(slice -> {
            assertThat(slice.at("/spec/pool/resourceSliceCount").asInt()).isEqualTo(2);
            assertThat(slice.at("/metadata/ownerReferences/0/uid"))
                    .isEqualTo(objects.get(NODES + "gpu-0").at("/metadata/uid"));
        });
    }

    @Test
    void otherShardsAndSimulatorsKeepTheirObjects() {
        start(1, GPU.formatted(2, 1));

        prefix = "other-";
        start(0, "");
        assertThat(names(NODES)).hasSize(3);
        assertThat(names(SLICES)).hasSize(2);

        prefix = "node-";
        shard = "gpu-1"::equals;
        start(0, "");
        assertThat(names(NODES)).containsExactly("gpu-0", "node-0");
        assertThat(names(SLICES)).hasSize(1);
    }

    @Test
    void failedWritesAreRepeated() {
        start(2, "");
        failures.set(3);

        start(1, GPU.formatted(1, 1));

        assertThat(names(NODES)).containsExactly("gpu-0", "node-0");
        assertThat(names(SLICES)).hasSize(1);
    }

    /** Registers the missing Nodes, as the kubelets do, and applies the pools. */
    private void start(int nodes, String list) {
        start(nodes, list, () -> {});
    }

    private void start(int nodes, String list, Runnable whileRunning) {
        NodePools pools = NodePools.parse("test",
                "apiVersion: config.myriad.io/v1alpha1\nkind: NodePools\npools: [" + list + "]",
                NodePool.ofDefault(nodes, prefix));
        PoolNodes poolNodes = new PoolNodes(prefix);
        for (NodePool pool : pools.all()) {
            for (int index = 0; index < pool.count(); index++) {
                String name = pool.nodeName(index);
                objects.putIfAbsent(NODES + name, poolNodes.apply(pool, index, defaultNode(name)));
                objects.put(LEASES + name, json("{}"));
            }
        }
        try (PoolSync sync = new PoolSync(
                new PoolReconciler(new Api(), pools, new PoolOwnership(prefix, server), shard,
                        PoolSyncTest::defaultNode),
                () -> true)) {
            sync.start();
            Await.until("the pools are applied", sync::isSettled);
            whileRunning.run();
        }
    }

    private static ObjectNode defaultNode(String name) {
        return json("""
                {'metadata':{'name':'%s','uid':'uid-%1$s','resourceVersion':'1','labels':{'myriad.io/simulated':'true',
                  'node.kubernetes.io/instance-type':'hollow','kubernetes.io/arch':'amd64'}},
                 'status':{'capacity':{'cpu':'32'},'nodeInfo':{'systemUUID':'%s'}}}"""
                .formatted(name, UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))));
    }

    private void copy(String name, String copy) {
        objects.put(NODES + copy, merged(objects.get(NODES + name), "{'metadata':{'name':'" + copy + "'}}"));
    }

    private void change(String name, String patch) {
        objects.put(NODES + name, merged(objects.get(NODES + name), patch));
    }

    private static ObjectNode merged(ObjectNode object, String patch) {
        return (ObjectNode) MergePatch.apply(object.deepCopy(), json(patch));
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private List<String> retained() {
        return names(NODES).stream()
                .filter(name -> objects.get(NODES + name).at("/metadata/labels").has(PoolNodes.RETAINED_LABEL))
                .toList();
    }

    private List<String> names(String collection) {
        return objects.keySet().stream().filter(path -> path.startsWith(collection))
                .map(path -> path.substring(collection.length())).toList();
    }

    private final class Api implements PoolApi {
        @Override
        public void list(ApiPath collection, Selection selection, Consumer<ApiObject> visitor) {
            names(collection.text() + "/").stream().map(name -> ApiObject.of(get(collection.named(name))))
                    .filter(object -> selection.labelSelector().isEmpty()
                            || object.labels().containsKey(NodePool.LABEL))
                    .forEach(visitor);
        }

        @Override
        public ObjectNode get(ApiPath object) {
            ObjectNode found = objects.get(object.text());
            if (found == null) {
                throw new StatusException(Status.notFound("objects", object.text()));
            }
            return found.deepCopy();
        }

        @Override
        public void create(ApiPath collection, ObjectNode object) {
            assertThat(objects.put(write(collection.named(object.at("/metadata/name").asString())), object)).isNull();
        }

        @Override
        public ObjectNode patch(ApiPath object, ObjectNode patch) {
            return objects.merge(write(object).replace("/status", ""), patch,
                    (existing, change) -> merged(existing, change.toString()));
        }

        @Override
        public void apply(ApiPath object, String fieldManager, ObjectNode configuration) {
            patch(object, configuration);
        }

        @Override
        public void delete(ApiPath object, DeleteOptions options) {
            objects.remove(write(object));
        }

        private String write(ApiPath object) {
            if (failures.getAndDecrement() > 0) {
                throw new StatusException(Status.badRequest("the request is refused"));
            }
            writes.add(object.text());
            return object.text();
        }
    }
}
