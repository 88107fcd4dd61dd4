package io.myriad.apiserver.kind.core.pod;

import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Quantity;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.validation.Check;

/** Determines the quality of service class of a pod from its resource requests and limits. */
public final class QualityOfService {
    private static final String[] COUNTED = {"cpu", "memory"};

    private QualityOfService() {}

    /** Returns the QoS class of a pod spec: {@code Guaranteed}, {@code Burstable} or {@code BestEffort}. */
    public static String of(JsonNode spec, Features features) {
        JsonNode ofPod = spec.path("resources");
        if (!ofPod.path("requests").isEmpty() || !ofPod.path("limits").isEmpty()
                || (ofPod.isObject() && !features.isEnabled(Feature.POD_LEVEL_RESOURCES_FIX_KUBELET_QOS_CLASS))) {
            return guaranteed(ofPod) ? "Guaranteed" : any(ofPod) ? "Burstable" : "BestEffort";
        }
        boolean anything = false;
        boolean everything = true;
        for (String list : new String[]{"containers", "initContainers"}) {
            for (JsonNode container : spec.path(list)) {
                JsonNode resources = container.path("resources");
                anything |= any(resources);
                everything &= guaranteed(resources);
            }
        }
        return !anything ? "BestEffort" : everything ? "Guaranteed" : "Burstable";
    }

    private static boolean any(JsonNode resources) {
        return !positive(resources.path("requests")).isEmpty() || !positive(resources.path("limits")).isEmpty();
    }

    /** Whether CPU and memory both have limits, and requests equal to them. */
    private static boolean guaranteed(JsonNode resources) {
        Map<String, Quantity> limits = positive(resources.path("limits"));
        Map<String, Quantity> requests = positive(resources.path("requests"));
        for (String name : COUNTED) {
            Quantity limit = limits.get(name);
            Quantity request = requests.get(name);
            if (limit == null || request == null || request.compareTo(limit) != 0) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, Quantity> positive(JsonNode list) {
        Map<String, Quantity> result = new HashMap<>();
        for (String name : COUNTED) {
            if (list.hasNonNull(name)) {
                Quantity quantity = Check.quantity(list.path(name));
                if (quantity.signum() > 0) {
                    result.put(name, quantity);
                }
            }
        }
        return result;
    }
}
