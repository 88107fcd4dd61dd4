package io.myriad.apiserver.admission.plugin;

import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;

/** Adds tolerations for nodes that are not ready or unreachable to pods that have none. */
final class DefaultTolerationSeconds implements AdmissionPlugin {
    private static final String NOT_READY = "node.kubernetes.io/not-ready";
    private static final String UNREACHABLE = "node.kubernetes.io/unreachable";
    private static final String EFFECT = "NoExecute";

    private final Map<String, Long> secondsByTaint;

    DefaultTolerationSeconds(PluginSelection.PodSettings pods) {
        this.secondsByTaint = Map.of(NOT_READY, pods.notReadySeconds(), UNREACHABLE, pods.unreachableSeconds());
    }

    @Override
    public String name() {
        return "DefaultTolerationSeconds";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !Pods.isPod(attributes)) {
            return;
        }
        for (String taint : List.of(NOT_READY, UNREACHABLE)) {
            if (!tolerates(pod.path("spec").path("tolerations"), taint)) {
                pod.withObjectProperty("spec").withArrayProperty("tolerations").addObject().put("effect", EFFECT)
                        .put("key", taint).put("operator", "Exists")
                        .put("tolerationSeconds", secondsByTaint.getOrDefault(taint, 0L));
            }
        }
    }

    private static boolean tolerates(JsonNode tolerations, String taint) {
        for (JsonNode toleration : tolerations) {
            String key = toleration.path("key").stringValue("");
            String effect = toleration.path("effect").stringValue("");
            if ((key.isEmpty() || key.equals(taint)) && (effect.isEmpty() || effect.equals(EFFECT))) {
                return true;
            }
        }
        return false;
    }
}
