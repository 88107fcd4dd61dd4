package io.myriad.controller.model;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.value.Quantity;
import io.myriad.api.volume.StorageClassName;
import io.myriad.api.volume.VolumeOffer;
import io.myriad.control.client.ApiObject;

/** Converts API objects to {@link Volume}s, {@link VolumeClaim}s and {@link StorageClass}es. Thread-safe. */
final class VolumeReader {

    private static final List<String> DEFAULT_ANNOTATIONS = List.of("storageclass.kubernetes.io/is-default-class",
            "storageclass.beta.kubernetes.io/is-default-class");

    private final MetaReader metadata;
    private final Interner<String> names = new Interner<>();

    VolumeReader(MetaReader metadata) {
        this.metadata = metadata;
    }

    VolumeClaim claim(ApiObject object) {
        JsonNode tree = object.tree();
        JsonNode spec = tree.path("spec");
        JsonNode status = tree.path("status");
        List<String> classes = new ArrayList<>(1);
        for (JsonNode one : List.of(spec.path("volumeAttributesClassName"),
                status.path("currentVolumeAttributesClassName"),
                status.path("modifyVolumeStatus").path("targetVolumeAttributesClassName"))) {
            if (!one.asString("").isEmpty() && !classes.contains(one.asString())) {
                classes.add(names.intern(one.asString()));
            }
        }
        return new VolumeClaim(cached(object), StorageClassName.of(tree), spec.path("volumeName").asString(""),
                names.intern(status.path("phase").asString("")),
                size(spec.path("resources").path("requests")), size(status.path("capacity")), List.copyOf(classes));
    }

    Volume volume(ApiObject object) {
        return new Volume(cached(object), VolumeOffer.of(object.tree()));
    }

    StorageClass storageClass(ApiObject object) {
        JsonNode tree = object.tree();
        boolean isDefault = DEFAULT_ANNOTATIONS.stream().anyMatch(
                name -> tree.path("metadata").path("annotations").path(name).asString("").equals("true"));
        return new StorageClass(cached(object), tree.path("provisioner").asString(""),
                tree.path("volumeBindingMode").asString("").equals("WaitForFirstConsumer"), isDefault);
    }

    private static Quantity size(JsonNode resources) {
        return Quantity.parse(resources.path("storage").asString("0"));
    }

    private CachedObject cached(ApiObject object) {
        return new CachedObject(metadata.read(object), LabelSelector.nothing(), object);
    }
}
