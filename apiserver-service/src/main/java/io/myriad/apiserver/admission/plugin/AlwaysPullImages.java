package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;

/**
 * Sets the image pull policy of all containers to {@code Always}, so that a private image already present on a node
 * cannot be used without credentials for it. Disabled by default.
 */
final class AlwaysPullImages implements AdmissionPlugin {
    private static final String ALWAYS = "Always";

    /** An image reference in a pod, with the field that holds its pull policy. */
    private record Image(String path, ObjectNode holder, String policyField) {
        String policy() {
            return holder.path(policyField).stringValue("");
        }
    }

    @Override
    public String name() {
        return "AlwaysPullImages";
    }

    @Override
    public void admit(Attributes attributes) {
        for (Image image : images(attributes)) {
            image.holder.put(image.policyField, ALWAYS);
        }
    }

    @Override
    public void validate(Attributes attributes) {
        for (Image image : images(attributes)) {
            if (!image.policy().equals(ALWAYS)) {
                String path = image.path + "." + image.policyField;
                throw attributes.forbidden(path + ": "
                        + FieldError.notSupported(path, image.policy(), List.of(ALWAYS)).detail());
            }
        }
    }

    /** Returns the image references of the pod; empty if the request adds no new image. */
    private static List<Image> images(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !Pods.isPod(attributes)
                || attributes.oldObject() != null && names(attributes.oldObject()).containsAll(names(pod))) {
            return List.of();
        }
        List<Image> images = new ArrayList<>(containers(pod));
        int index = 0;
        for (JsonNode volume : pod.path("spec").path("volumes")) {
            if (volume.path("image") instanceof ObjectNode image) {
                images.add(new Image("spec.volumes[" + index + "].image", image, "pullPolicy"));
            }
            index++;
        }
        return images;
    }

    private static List<Image> containers(JsonNode pod) {
        List<Image> images = new ArrayList<>();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            int index = 0;
            for (JsonNode container : pod.path("spec").path(list)) {
                images.add(new Image("spec." + list + "[" + index + "]", (ObjectNode) container, "imagePullPolicy"));
                index++;
            }
        }
        return images;
    }

    private static Set<String> names(JsonNode pod) {
        Set<String> names = new HashSet<>();
        containers(pod).forEach(image -> names.add(image.holder.path("image").stringValue("")));
        return names;
    }
}
