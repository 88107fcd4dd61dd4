package io.myriad.testserver;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.throwaway.Undo;

/**
 * Makes present and future pods fail by annotating them. A new pod is annotated before the scheduler binds it, so its
 * node never sees it healthy. One that names its node is annotated at its first status update. Of the faults that
 * select a pod, the latest applies.
 */
final class PodFailures {
    private static final ApiPath PODS = ApiPath.of(Resources.PODS);
    private static final String FAIL = "myriad.io/fail";

    /** The open faults, oldest first. Each has its own key, since two may be equal. */
    private final SequencedMap<Object, Rule> rules = new LinkedHashMap<>();

    private record Rule(ApiClient client, String namespace, LabelSelector selector, Map<String, String> annotations) {
        boolean covers(String podNamespace) {
            return namespace.isEmpty() || namespace.equals(podNamespace);
        }
    }

    /** Adds a rule for a constant of the library's {@code PodFailure}. */
    synchronized Undo fail(ApiClient client, String namespace, LabelSelector selector, String failure) {
        Rule rule = new Rule(client, namespace, selector, switch (failure) {
            case "CRASH" -> Map.of("myriad.io/exit-code", "1", "myriad.io/run-seconds", "0");
            case "NEVER_READY" -> Map.of(FAIL, "readiness");
            case "IMAGE_PULL" -> Map.of(FAIL, "image-pull");
            case "OUT_OF_MEMORY" -> Map.of(FAIL, "oom");
            default -> throw new IllegalArgumentException("unknown pod failure " + failure);
        });
        Object key = new Object();
        rules.put(key, rule);
        try {
            annotateAll(rule);
        } catch (RuntimeException e) {
            recover(key, rule);
            throw e;
        }
        return () -> recover(key, rule);
    }

    private synchronized void recover(Object key, Rule rule) {
        rules.remove(key);
        annotateAll(rule);
    }

    private void annotateAll(Rule changed) {
        changed.client.list(PODS.in(changed.namespace), Selection.METADATA, 0, "").items()
                .forEach(pod -> annotate(changed.client, pod));
    }

    private void annotate(ApiClient client, ApiObject pod) {
        FaultAnnotations.apply(client, PODS, pod, rules.reversed().values().stream()
                .filter(rule -> rule.covers(pod.namespace()) && rule.selector.matches(pod.labels())).findFirst()
                .map(Rule::annotations).orElse(Map.of()));
    }

    void beforeWrite(RequestInfo request) {
        if (request.resource().equals("pods")
                && (request.subresource().equals("binding") || request.subresource().equals("status"))) {
            applyRules(PODS.in(request.namespace()).named(request.name()));
        }
    }

    private synchronized void applyRules(ApiPath pod) {
        rules.values().stream().filter(rule -> rule.covers(pod.namespace())).findFirst()
                .ifPresent(rule -> annotate(rule.client, ApiObject.of(rule.client.get(pod))));
    }
}
