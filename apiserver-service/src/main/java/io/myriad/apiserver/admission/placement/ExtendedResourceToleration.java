package io.myriad.apiserver.admission.placement;

import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/**
 * Lets a pod tolerate the {@code NoSchedule} taints that are named after the extended resources it requests. Disabled by
 * default.
 */
public final class ExtendedResourceToleration implements AdmissionPlugin {
    @Override
    public String name() {
        return "ExtendedResourceToleration";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !Pods.isPod(attributes)) {
            return;
        }
        JsonNode spec = pod.path("spec");
        Stream.concat(spec.path("containers").valueStream(), spec.path("initContainers").valueStream())
                .flatMap(container -> container.path("resources").path("requests").propertyNames().stream())
                .filter(ResourceValidation::isExtended).distinct().sorted().toList()
                .forEach(resource -> add(pod, new Toleration(resource, "Exists", "", "NoSchedule", null)));
    }

    private static void add(ObjectNode pod, Toleration toleration) {
        ArrayNode tolerations = pod.withObjectProperty("spec").withArrayProperty("tolerations");
        if (!Toleration.listOf(tolerations).contains(toleration)) {
            tolerations.add(toleration.toJson());
        }
    }
}
