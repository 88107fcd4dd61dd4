package io.myriad.controller.clusterrole;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;

/** Maintains the rules of ClusterRoles that have an aggregation rule. */
public final class ClusterRoleAggregationController implements LoopController {
    private static final int WORKERS = 5;

    private final ControllerContext context;
    private final Informer<CachedObject> roles;
    private final ControlLoop<ObjectKey> loop;

    public ClusterRoleAggregationController(ControllerContext context) {
        this.context = context;
        this.roles = context.informers().clusterRoles();
        this.loop = ControlLoop.over(roles, context, WORKERS, this::reconcile);
        // Any change requeues all roles: there are only dozens, and they rarely change.
        roles.addHandler(InformerHandler.ofKey(changed -> roles.keys().forEach(loop::enqueue)));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject role = roles.get(key);
        if (role == null) {
            return Requeue.NONE;
        }
        ObjectNode tree = role.tree();
        if (!tree.path("aggregationRule").isObject()) {
            return Requeue.NONE;
        }
        ArrayNode rules = rules(tree, roles.values());
        if (JsonValues.equal(rules, tree.path("rules")) || rules.isEmpty() && tree.path("rules").isEmpty()) {
            return Requeue.NONE;
        }
        ObjectNode applied = JsonNodes.FACTORY.objectNode()
                .put("apiVersion", Resources.CLUSTER_ROLES.apiVersion()).put("kind", "ClusterRole");
        applied.putObject("metadata").put("name", key.name());
        applied.set("rules", rules);
        context.client().apply(ApiPath.of(Resources.CLUSTER_ROLES).named(key.name()), context.name(), true, applied);
        return Requeue.NONE;
    }

    /** Returns the deduplicated rules of all roles that match a selector, ordered by selector and then by role name. */
    static ArrayNode rules(ObjectNode role, Collection<CachedObject> all) {
        ArrayNode rules = JsonNodes.FACTORY.arrayNode();
        List<CachedObject> byName = new ArrayList<>(all);
        byName.sort(Comparator.comparing(one -> one.meta().name()));
        String own = role.path("metadata").path("name").asString("");
        for (JsonNode selectorTree : role.path("aggregationRule").path("clusterRoleSelectors")) {
            LabelSelector selector = LabelSelector.of(selectorTree);
            for (CachedObject one : byName) {
                if (one.meta().name().equals(own) || !selector.matches(one.meta().labels())) {
                    continue;
                }
                for (JsonNode rule : one.tree().path("rules")) {
                    if (rules.valueStream().noneMatch(known -> JsonValues.equal(known, rule))) {
                        rules.add(rule);
                    }
                }
            }
        }
        return rules;
    }
}
