package io.myriad.controller.podautoscaler;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;

/** Lists the pods of scale targets, and detects autoscalers with ambiguous selectors. */
final class TargetPods {
    /** Thrown for a missing, invalid or ambiguous selector. The message is used for the ScalingActive condition. */
    static final class SelectorException extends Exception {
        private static final long serialVersionUID = 1L;
        final String event;
        final String eventMessage;
        final String reason;

        SelectorException(String event, String eventMessage, String reason, String message) {
            super(message, null, false, false);
            this.event = event;
            this.eventMessage = eventMessage;
            this.reason = reason;
        }
    }

    /** The pods that a selector matches, sorted by name, and their distinct sets of labels. */
    private record Selection(String selector, List<ScaledPod> pods, Set<Map<String, String>> labels) {}

    private final Informer<Pod> cached;
    /** The selections by namespace and autoscaler. A change of any pod removes those of its namespace. */
    private final Map<String, Map<String, Selection>> selections = new ConcurrentHashMap<>();
    /** The selector of each autoscaler's target, as last read. Guarded by this, as is the index. */
    private final Map<ObjectKey, LabelSelector> selectors = new HashMap<>();
    private final SelectorIndex<ObjectKey> index = new SelectorIndex<>();

    TargetPods(Informer<Pod> cached) {
        this.cached = cached;
        cached.addHandler(InformerHandler.ofKey(pod -> selections.remove(pod.namespace())));
    }

    /** Returns the pods of an autoscaler's target, given the selector from its scale subresource. */
    List<ScaledPod> of(ObjectReference autoscaler, String selector) throws SelectorException {
        if (selector.isEmpty()) {
            throw new SelectorException("SelectorRequired", "selector is required", "InvalidSelector",
                    "the HPA target's scale is missing a selector");
        }
        ObjectKey key = new ObjectKey(autoscaler.namespace(), autoscaler.name());
        // Obtained before the pods are read, so that a concurrent change discards the result.
        Map<String, Selection> unchanged = selections.computeIfAbsent(key.namespace(), _ -> new ConcurrentHashMap<>());
        Selection selection = unchanged.get(key.name());
        if (selection == null || !selection.selector.equals(selector)) {
            selection = select(key, selector);
            unchanged.put(key.name(), selection);
        }
        Set<ObjectKey> selecting = new LinkedHashSet<>();
        selection.labels.forEach(labels -> selecting.addAll(selecting(key.namespace(), labels)));
        if (selecting.size() > 1) {
            List<String> examples = selecting.stream().limit(2).map(one -> one.namespace() + "/" + one.name()).toList();
            String message = "pods by selector " + selector + " are controlled by more than one HPA (e.g. ["
                    + String.join(" ", examples) + "])";
            throw new SelectorException("AmbiguousSelector", message, "AmbiguousSelector", message);
        }
        return selection.pods;
    }

    private Selection select(ObjectKey autoscaler, String selector) throws SelectorException {
        LabelSelector parsed;
        try {
            parsed = LabelSelector.parse(selector);
            remember(autoscaler, parsed);
        } catch (IllegalArgumentException | StatusException e) {
            String message = "couldn't convert selector into a corresponding internal selector object: "
                    + e.getMessage();
            throw new SelectorException("InvalidSelector", message, "InvalidSelector", message);
        }
        List<ScaledPod> pods = new ArrayList<>();
        Set<Map<String, String>> labels = new LinkedHashSet<>();
        for (Pod pod : cached.selectedBy(ClusterInformers.PODS_BY_LABELS, autoscaler.namespace(), parsed)) {
            pods.add(ScaledPod.of(pod));
            labels.add(pod.meta().labels());
        }
        pods.sort(Comparator.comparing(ScaledPod::name)); // Errors name the first pod, and must not change between syncs.
        return new Selection(selector, List.copyOf(pods), labels);
    }

    private synchronized void remember(ObjectKey autoscaler, LabelSelector selector) {
        removeSelector(autoscaler);
        selectors.put(autoscaler, selector);
        index.add(autoscaler.namespace(), selector, autoscaler);
    }

    private synchronized List<ObjectKey> selecting(String namespace, Map<String, String> labels) {
        return index.selecting(namespace, labels);
    }

    /** Drops the selector and the pods of a deleted autoscaler. */
    void forget(ObjectKey autoscaler) {
        selections.remove(autoscaler.namespace());
        removeSelector(autoscaler);
    }

    private synchronized void removeSelector(ObjectKey autoscaler) {
        LabelSelector before = selectors.remove(autoscaler);
        if (before != null) {
            index.remove(autoscaler.namespace(), before, autoscaler);
        }
    }
}
