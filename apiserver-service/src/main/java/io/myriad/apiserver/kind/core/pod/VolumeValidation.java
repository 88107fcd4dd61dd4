package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.Set;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.volume.ClaimValidation;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** Validates the volumes of pods. */
final class VolumeValidation {
    private static final Set<String> DOWNWARD_FIELDS = Set.of("metadata.name", "metadata.namespace", "metadata.uid",
            "metadata.labels", "metadata.annotations");
    private static final int MODE_LIMIT = 0777;
    private static final int EMPTY_MODE_LIMIT = 01777;

    private VolumeValidation() {}

    /** Checks a pod's volumes and returns their names. */
    static Set<String> validate(Check volumes, boolean template) {
        Set<String> names = new HashSet<>();
        volumes.items(volume -> {
            int errors = volume.errorCount();
            Check name = volume.at("name").required().named(Names::dns1123Label);
            if (names.contains(name.text())) {
                name.duplicate();
            }
            String kind = VolumeSourceValidation.only(volume, VolumeSourceValidation.OF_PODS);
            if (kind != null) {
                // Upstream's error path uses a different name for this source.
                Check source = volume.at(kind.equals("gcePersistentDisk") ? "persistentDisk" : kind);
                if (kind.equals("image") && needsReference(volumes, template)) {
                    source.at("reference").required();
                }
                source(source.on(volume.at(kind).value()), kind, name.text());
            }
            if (volume.errorCount() == errors) {
                names.add(name.text());
            }
        });
        return names;
    }

    /** Whether image volumes need a reference. Stored templates may lack it. */
    private static boolean needsReference(Check volumes, boolean template) {
        return (!template || volumes.has(Feature.REQUIRED_IMAGE_VOLUME_REFERENCE)) && volumes.old().valueStream()
                .noneMatch(old -> old.has("image") && old.path("image").path("reference").stringValue("").isEmpty());
    }

    private static void source(Check source, String kind, String volumeName) {
        source.at("defaultMode").range(0, MODE_LIMIT);
        switch (kind) {
            case "emptyDir" -> {
                Check limit = source.at("sizeLimit");
                Quantity size = limit.parsed();
                if (size != null && size.signum() < 0) {
                    limit.forbidden("SizeLimit field must be a valid resource quantity");
                }
                source.at("mode").range(0, EMPTY_MODE_LIMIT);
            }
            case "secret" -> {
                source.at("secretName").required();
                keys(source.at("items"));
            }
            case "configMap" -> {
                source.at("name").required();
                keys(source.at("items"));
            }
            case "downwardAPI" -> downward(source, source.at("items"));
            case "projected" -> ProjectedVolumeValidation.validate(source);
            case "ephemeral" -> {
                Check template = source.at("volumeClaimTemplate");
                if (!template.present()) {
                    template.required();
                } else {
                    LabelValidation.claimTemplate(template.at("metadata"));
                    ClaimValidation.spec(template.at("spec"));
                }
            }
            case "image" -> source.at("pullPolicy").required().oneOf("Always", "IfNotPresent", "Never");
            default -> VolumeSourceValidation.validate(source, kind, false, volumeName);
        }
    }

    static void keys(Check items) {
        items.items(item -> {
            item.at("key").required();
            VolumeSourceValidation.inside(item.at("path").required());
            item.at("mode").range(0, MODE_LIMIT);
        });
    }

    static void downward(Check source, Check items) {
        items.items(item -> {
            // Upstream's error paths omit the item.
            VolumeSourceValidation.inside(source.at("path").on(item.at("path").value()).required());
            Check field = item.at("fieldRef");
            Check resource = source.at("resourceFieldRef").on(item.at("resourceFieldRef").value());
            if (field.present()) {
                EnvironmentValidation.fieldPath(source.at("fieldRef").on(field.value()), DOWNWARD_FIELDS);
                if (resource.present()) {
                    source.add(FieldError.invalid(source.path(), "resource",
                            "fieldRef and resourceFieldRef can not be specified simultaneously"));
                }
            } else if (resource.present()) {
                if (resource.at("containerName").required().passed()) {
                    EnvironmentValidation.resourceField(resource);
                }
            } else {
                source.add(FieldError.required(source.path(), "one of fieldRef and resourceFieldRef is required"));
            }
            source.at("mode").on(item.at("mode").value()).range(0, MODE_LIMIT);
        });
    }
}
