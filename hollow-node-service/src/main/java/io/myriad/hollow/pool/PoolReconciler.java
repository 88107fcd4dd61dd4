package io.myriad.hollow.pool;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.model.pool.NodeSizes;
import io.myriad.model.pool.PoolNodes;
import io.myriad.model.pool.PoolOwnership;
import io.myriad.model.pool.ResourceSlices;
import io.myriad.model.simulation.SimulatedNodes;

/**
 * Compares the objects in a cluster with its pools, and returns the changes that they need, which may run concurrently.
 * Missing Nodes are not among them: their kubelets register them.
 */
public final class PoolReconciler {
    private static final Logger log = LoggerFactory.getLogger(PoolReconciler.class);
    private static final ApiPath NODES = ApiPath.of(Resources.NODES);
    private static final ApiPath LEASES = ApiPath.of(Resources.LEASES).in(SimulatedNodes.LEASE_NAMESPACE);
    private static final ApiPath SLICES = ApiPath.of(Resources.RESOURCE_SLICES);

    private static final ApiPath OWNERSHIP = ApiPath.of(Resources.CONFIG_MAPS).in(PoolOwnership.NAMESPACE)
            .named(PoolOwnership.NAME);

    private record Member(NodePool pool, int index) {}

    private final PoolApi api;
    private final NodePools pools;
    private final PoolOwnership ownership;
    private final PoolNodes poolNodes;
    private final Predicate<String> shard;
    private final Function<String, ObjectNode> defaultNode;
    /** The existing Nodes that no pool of this simulator has registered, or that are retained. */
    private final Set<String> foreign = ConcurrentHashMap.newKeySet();

    /**
     * @param shard selects, by name, the Nodes for which this process is responsible
     * @param defaultNode builds the named Node as it is without a pool's template
     */
    public PoolReconciler(PoolApi api, NodePools pools, PoolOwnership ownership, Predicate<String> shard,
            Function<String, ObjectNode> defaultNode) {
        this.api = api;
        this.pools = pools;
        this.ownership = ownership;
        this.poolNodes = new PoolNodes(ownership.namePrefix());
        this.shard = shard;
        this.defaultNode = defaultNode;
    }

    private static Map<String, Member> members(List<NodePool> pools) {
        Map<String, Member> members = new HashMap<>();
        for (NodePool pool : pools) {
            for (int index = 0; index < pool.count(); index++) {
                members.put(pool.nodeName(index), new Member(pool, index));
            }
        }
        return members;
    }

    /** Returns the warnings about implausible sizes of the pools' nodes. */
    List<String> sizeWarnings() {
        Map<String, String> defaults = new HashMap<>();
        defaultNode.apply(pools.defaultPool().nodeName(0)).path("status").path("capacity")
                .forEachEntry((name, quantity) -> defaults.put(name, quantity.asString()));
        return NodeSizes.warnings(pools.all(), defaults);
    }

    /** Whether a simulator of this installation has applied its pools to the cluster's current data before. */
    boolean isOwner() {
        try {
            return ownership.isRecordedIn(ownershipRecord());
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    /** Whether this simulator's entry is missing from the ownership record, as it is after a restore. */
    boolean isRestored() {
        return !ownershipRecord().path("data").has(ownership.key());
    }

    private ObjectNode ownershipRecord() {
        try {
            return api.get(OWNERSHIP);
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
            return JsonNodes.FACTORY.objectNode();
        }
    }

    /**
     * Lets later starts delete surplus Nodes. Call it after the {@link #nodeChanges} or {@link #retentions} are made.
     *
     * @return false if the simulator lacks the permission
     */
    boolean recordOwnership() {
        try {
            api.apply(OWNERSHIP, ownership.key(), ownership.configMap());
            return true;
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.FORBIDDEN) {
                throw e;
            }
            log.warn("Nodes will not be deleted when their pool shrinks: {}", e.getMessage());
            return false;
        }
    }

    /** Returns the changes that label the Nodes, of all shards, that no pool has. */
    List<Runnable> retentions() {
        Map<String, Member> members = members(pools.all());
        List<Runnable> changes = new ArrayList<>();
        api.list(NODES, Selection.METADATA, node -> {
            String name = node.name();
            if (!members.containsKey(name) && !isRetainedOrForeign(node)) {
                changes.add(() -> retain(name));
            }
        });
        return changes;
    }

    private boolean isRetainedOrForeign(ApiObject node) {
        return node.labels().containsKey(PoolNodes.RETAINED_LABEL)
                || !poolNodes.mayBeRegisteredByPool(node.name(), node.annotations());
    }

    /**
     * Returns the updates of Nodes whose template has changed, and the deletions of those that no pool has.
     *
     * @param owner see {@link #isOwner}. If false, the Nodes that no pool has are retained instead, those of other shards
     *        too: their processes may find the ownership recorded
     */
    List<Runnable> nodeChanges(boolean owner) {
        Map<String, Member> members = members(pools.all());
        List<Runnable> changes = new ArrayList<>();
        api.list(NODES, Selection.METADATA, node -> {
            String name = node.name();
            Member member = members.get(name);
            if (member == null && isRetainedOrForeign(node)) {
                foreign.add(name);
            } else if (member == null && !owner) {
                foreign.add(name);
                changes.add(() -> retain(name));
            } else if (shard.test(name) && (member == null || !PoolNodes.isUpToDate(node.labels(), node.annotations(),
                    poolNodes.apply(member.pool, member.index, JsonNodes.FACTORY.objectNode())))) {
                changes.add(() -> reconcile(name, member));
            }
        });
        return changes;
    }

    private void retain(String name) {
        ApiPath path = NODES.named(name);
        if (poolNodes.isRegisteredByPool(api.get(path))) {
            log.info("Retaining Node {}, which is not part of a pool of this installation", name);
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("metadata").putObject("labels").put(PoolNodes.RETAINED_LABEL, "true");
            api.patch(path, patch);
        }
    }

    private void reconcile(String name, @Nullable Member member) {
        ApiPath path = NODES.named(name);
        ObjectNode existing = api.get(path);
        if (!poolNodes.isRegisteredByPool(existing)) {
            if (foreign.add(name) && member != null) {
                log.warn("Node {} was not registered by pool {}, which neither changes nor deletes it", name,
                        member.pool.name());
            }
        } else if (member == null && existing.path("metadata").path("labels").has(PoolNodes.RETAINED_LABEL)) {
            foreign.add(name); // the list was older than another shard's label
        } else if (member == null) {
            log.info("Deleting Node {}, which is no longer part of a pool", name);
            api.delete(path, DeleteOptions.ofUid(existing.path("metadata").path("uid").asString("")));
            // The cluster may have no garbage collector.
            api.delete(LEASES.named(name), DeleteOptions.DEFAULT);
        } else {
            ObjectNode wanted = poolNodes.apply(member.pool, member.index, defaultNode.apply(name));
            ObjectNode status = PoolNodes.statusPatch(existing, wanted);
            api.patch(path,
                    PoolNodes.patch(status.isEmpty() ? existing : api.patch(path.sub("status"), status), wanted));
        }
    }

    /** Whether there are devices to publish, which need their Nodes to exist. */
    boolean hasDevices() {
        return !poolsWithDevices().isEmpty();
    }

    private List<NodePool> poolsWithDevices() {
        return pools.all().stream().filter(pool -> pool.count() > 0 && !pool.template().devices().isEmpty()).toList();
    }

    /**
     * Returns the changes that give the existing Nodes their ResourceSlices. Call it after the {@link #nodeChanges} are
     * made.
     */
    List<Runnable> sliceChanges() {
        Map<String, List<String>> published = new HashMap<>();
        try {
            api.list(SLICES, new Selection(NodePool.LABEL, "", true), slice -> slice.ownerReferences().stream()
                    .map(owner -> owner.name()).filter(node -> shard.test(node) && !foreign.contains(node)).limit(1)
                    .forEach(node -> published.computeIfAbsent(node, first -> new ArrayList<>()).add(slice.name())));
        } catch (StatusException e) {
            // A cluster without devices need not serve this API, nor grant access to it.
            if (hasDevices()
                    || !List.of(StatusReason.NOT_FOUND, StatusReason.FORBIDDEN).contains(e.status().reason())) {
                throw e;
            }
        }
        List<Runnable> changes = new ArrayList<>();
        if (hasDevices()) {
            Map<String, Member> members = members(poolsWithDevices());
            String selector = poolsWithDevices().stream().map(NodePool::name)
                    .collect(Collectors.joining(",", NodePool.LABEL + " in (", ")"));
            api.list(NODES, new Selection(selector, "", true), node -> {
                String name = node.name();
                String uid = node.uid();
                Member member = members.get(name);
                if (member != null && shard.test(name) && !foreign.contains(name)) {
                    List<String> existing = published.getOrDefault(name, List.of());
                    published.remove(name);
                    changes.add(() -> publish(existing, ResourceSlices.of(member.pool, name, uid)));
                }
            });
        }
        published.values().forEach(names -> changes.add(() -> publish(names, List.of())));
        return changes;
    }

    /** Deletes outdated slices first, because the scheduler rejects a node whose slices name a device twice. */
    private void publish(List<String> existing, List<ObjectNode> wanted) {
        List<String> names = wanted.stream().map(slice -> slice.path("metadata").path("name").asString()).toList();
        for (String name : existing) {
            if (!names.contains(name)) {
                PoolSync.unlessGone(() -> api.delete(SLICES.named(name), DeleteOptions.DEFAULT));
            }
        }
        for (int i = 0; i < wanted.size(); i++) {
            if (!existing.contains(names.get(i))) {
                api.create(SLICES, wanted.get(i));
            }
        }
    }
}
