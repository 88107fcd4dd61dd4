package io.myriad.controller.podautoscaler;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.ObjectKey;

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

    private final ApiClient client;
    /** The selector of each autoscaler's target, as last read. Guarded by this, as is the index. */
    private final Map<ObjectKey, LabelSelector> selectors = new HashMap<>();
    private final SelectorIndex<ObjectKey> index = new SelectorIndex<>();

    TargetPods(ApiClient client) {
        this.client = client;
    }

    /** Returns the pods of an autoscaler's target, given the selector from its scale subresource. */
    List<ScaledPod> of(ObjectReference autoscaler, String selector) throws SelectorException {
        if (selector.isEmpty()) {
            throw new SelectorException("SelectorRequired", "selector is required", "InvalidSelector",
                    "the HPA target's scale is missing a selector");
        }
        ObjectKey key = new ObjectKey(autoscaler.namespace(), autoscaler.name());
        try {
            remember(key, LabelSelector.parse(selector));
        } catch (IllegalArgumentException | StatusException e) {
            String message = "couldn't convert selector into a corresponding internal selector object: "
                    + e.getMessage();
            throw new SelectorException("InvalidSelector", message, "InvalidSelector", message);
        }
        List<ScaledPod> pods = new ArrayList<>();
        Set<ObjectKey> selecting = new LinkedHashSet<>();
        for (ApiObject pod : client.list(ApiPath.of(Resources.PODS).in(key.namespace()), Selection.labels(selector), 0,
                "").items()) {
            pods.add(ScaledPod.of(pod.content()));
            selecting.addAll(selecting(key.namespace(), pod.labels()));
        }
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
