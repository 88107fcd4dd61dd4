package io.myriad.controller.podautoscaler;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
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

    private final Informer<Pod> cached;
    /** The selector of each autoscaler's target, as last read. Guarded by this, as is the index. */
    private final Map<ObjectKey, LabelSelector> selectors = new HashMap<>();
    private final SelectorIndex<ObjectKey> index = new SelectorIndex<>();

    TargetPods(Informer<Pod> cached) {
        this.cached = cached;
    }

    /** Returns the pods of an autoscaler's target, given the selector from its scale subresource. */
    List<ScaledPod> of(ObjectReference autoscaler, String selector) throws SelectorException {
        if (selector.isEmpty()) {
            throw new SelectorException("SelectorRequired", "selector is required", "InvalidSelector",
                    "the HPA target's scale is missing a selector");
        }
        ObjectKey key = new ObjectKey(autoscaler.namespace(), autoscaler.name());
        LabelSelector parsed;
        try {
            parsed = LabelSelector.parse(selector);
            remember(key, parsed);
        } catch (IllegalArgumentException | StatusException e) {
            String message = "couldn't convert selector into a corresponding internal selector object: "
                    + e.getMessage();
            throw new SelectorException("InvalidSelector", message, "InvalidSelector", message);
        }
        List<ScaledPod> pods = new ArrayList<>();
        Set<ObjectKey> selecting = new LinkedHashSet<>();
        Set<Map<String, String>> examined = new HashSet<>();
        for (Pod pod : cached.selectedBy(ClusterInformers.PODS_BY_LABELS, key.namespace(), parsed)) {
            pods.add(ScaledPod.of(pod));
            if (examined.add(pod.meta().labels())) {
                selecting.addAll(selecting(key.namespace(), pod.meta().labels()));
            }
        }
        pods.sort(Comparator.comparing(ScaledPod::name)); // Errors name the first pod, and must not change between syncs.
        if (selecting.size() > 1) {
            List<String> examples = selecting.stream().limit(2).map(one -> one.namespace() + "/" + one.name()).toList();
            String message = "pods by selector " + selector + " are controlled by more than one HPA (e.g. ["
                    + String.join(" ", examples) + "])";
            throw new SelectorException("AmbiguousSelector", message, "AmbiguousSelector", message);
        }
        return pods;
    }

    private synchronized void remember(ObjectKey autoscaler, LabelSelector selector) {
        forget(autoscaler);
        selectors.put(autoscaler, selector);
        index.add(autoscaler.namespace(), selector, autoscaler);
    }

    private synchronized List<ObjectKey> selecting(String namespace, Map<String, String> labels) {
        return index.selecting(namespace, labels);
    }

    /** Drops the selector of a deleted autoscaler. */
    synchronized void forget(ObjectKey autoscaler) {
        LabelSelector before = selectors.remove(autoscaler);
        if (before != null) {
            index.remove(autoscaler.namespace(), before, autoscaler);
        }
    }
}
