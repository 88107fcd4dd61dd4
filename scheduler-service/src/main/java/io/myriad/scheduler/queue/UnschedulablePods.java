package io.myriad.scheduler.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.api.selector.LabelIndex;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.PodTemplate;

/**
 * The unschedulable pods, grouped by rejecting plugin and template, so that an event is evaluated once for all pods of
 * a controller. When a pod is placed or removed, indexes find the groups whose constraints can concern it.
 */
final class UnschedulablePods {
    /** The indexes do not distinguish namespaces; {@link QueueingHints} does. */
    private static final String ALL_NAMESPACES = "";

    /** The pods of a template that one plugin has rejected. */
    private static final class Group {
        final Plugin plugin;
        final PodTemplate template;
        final Set<QueuedPod> pods = new LinkedHashSet<>();

        Group(Plugin plugin, PodTemplate template) {
            this.plugin = plugin;
            this.template = template;
        }
    }

    private final Set<QueuedPod> all = new LinkedHashSet<>();
    /** The pods that no plugin rejected, because the cluster had no nodes. */
    private final Set<QueuedPod> withoutPlugin = new LinkedHashSet<>();
    private final Map<Plugin, Map<PodTemplate, Group>> groups = new EnumMap<>(Plugin.class);
    /** The groups of topology spread and inter-pod affinity, by the selectors of their constraints. */
    private final SelectorIndex<Group> bySelector = new SelectorIndex<>();
    /** The groups of inter-pod affinity, by the labels that other pods' anti-affinity may select. */
    private final LabelIndex<Group> byLabels = new LabelIndex<>();

    /** Adds a pod. Its template and rejecting plugins must not change until it is removed. */
    void add(QueuedPod queued) {
        all.add(queued);
        if (queued.rejectedBy.isEmpty()) {
            withoutPlugin.add(queued);
        }
        for (Plugin plugin : queued.rejectedBy) {
            groupsOf(plugin).computeIfAbsent(queued.pod().template(), template -> open(plugin, template)).pods
                    .add(queued);
        }
    }

    void remove(QueuedPod queued) {
        all.remove(queued);
        withoutPlugin.remove(queued);
        for (Plugin plugin : queued.rejectedBy) {
            Group group = groupsOf(plugin).get(queued.pod().template());
            if (group != null && group.pods.remove(queued) && group.pods.isEmpty()) {
                close(group);
            }
        }
    }

    /** Returns a live view. */
    Collection<QueuedPod> all() {
        return all;
    }

    /** Returns the pods that the event may make schedulable. */
    Set<QueuedPod> helpedBy(ClusterEvent event) {
        Set<QueuedPod> helped = new LinkedHashSet<>(withoutPlugin);
        for (Group group : candidates(event)) {
            if (QueueingHints.mayHelp(group.plugin, group.template, event)) {
                helped.addAll(group.pods);
            }
        }
        return helped;
    }

    /** Returns at least the groups for which {@link QueueingHints#mayHelp} is true. */
    private List<Group> candidates(ClusterEvent event) {
        List<Group> found = new ArrayList<>();
        if (event instanceof ClusterEvent.PodPlaced placed) {
            found.addAll(bySelector.selecting(ALL_NAMESPACES, placed.pod().template().labels()));
            found.addAll(groupsOf(Plugin.EXTENDER).values());
        } else if (event instanceof ClusterEvent.PodRemoved removed) {
            PodTemplate gone = removed.pod().template();
            found.addAll(bySelector.selecting(ALL_NAMESPACES, gone.labels()));
            for (AffinityTerm term : gone.affinities().requiredAnti()) {
                found.addAll(byLabels.selectedBy(ALL_NAMESPACES, term.selector()));
            }
            QueueingHints.HELPED_WITHOUT_SELECTOR.forEach(plugin -> found.addAll(groupsOf(plugin).values()));
        } else {
            groups.values().forEach(ofPlugin -> found.addAll(ofPlugin.values()));
        }
        return found;
    }

    private Map<PodTemplate, Group> groupsOf(Plugin plugin) {
        return groups.computeIfAbsent(plugin, _ -> new IdentityHashMap<>());
    }

    private Group open(Plugin plugin, PodTemplate template) {
        Group group = new Group(plugin, template);
        selectors(group).forEach(selector -> bySelector.add(ALL_NAMESPACES, selector, group));
        if (plugin == Plugin.INTER_POD_AFFINITY) {
            byLabels.add(ALL_NAMESPACES, template.labels(), group);
        }
        return group;
    }

    private void close(Group group) {
        groupsOf(group.plugin).remove(group.template);
        selectors(group).forEach(selector -> bySelector.remove(ALL_NAMESPACES, selector, group));
        byLabels.remove(ALL_NAMESPACES, group.template.labels(), group);
    }

    private static List<LabelSelector> selectors(Group group) {
        List<LabelSelector> selectors = new ArrayList<>();
        if (group.plugin == Plugin.POD_TOPOLOGY_SPREAD) {
            group.template.spread().forEach(constraint -> selectors.add(constraint.selector()));
        } else if (group.plugin == Plugin.INTER_POD_AFFINITY) {
            group.template.affinities().required().forEach(term -> selectors.add(term.selector()));
            group.template.affinities().requiredAnti().forEach(term -> selectors.add(term.selector()));
        }
        return selectors;
    }
}
