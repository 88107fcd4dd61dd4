package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.myriad.api.FieldError;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the volume mounts and devices of containers. Most of upstream's error paths have no list index. */
final class MountValidation {
    /**
     * The volumes of a pod.
     *
     * @param names the names of all volumes
     * @param claims the volumes backed by claims, the only ones that can be block devices
     */
    record Volumes(Set<String> names, Set<String> claims) {}

    private MountValidation() {}

    static void validate(Check container, Volumes volumes) {
        Check mounts = container.at("volumeMounts");
        Check devices = container.at("volumeDevices");
        Set<String> paths = new HashSet<>();
        mounts.items(mount -> {
            Check name = mount.at("name").required();
            if (!volumes.names().contains(name.text())) {
                name.fresh().notFound();
            }
            Check path = mount.at("mountPath").required();
            if (!paths.add(path.text())) {
                path.fresh().invalid("must be unique");
            }
            taken(name, devices, "name");
            taken(path, devices, "devicePath");
            mount(mounts, mount, container.at("securityContext").at("privileged").isTrue());
        });
        Set<String> names = new HashSet<>();
        Set<String> places = new HashSet<>();
        devices.items(device -> {
            Check name = device.at("name").required();
            if (!name.empty() && !names.add(name.text())) {
                name.fresh().invalid("must be unique");
            }
            if (!volumes.names().contains(name.text())) {
                name.fresh().notFound();
            } else if (!volumes.claims().contains(name.text())) {
                name.fresh().invalid(
                        "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
            }
            Check path = device.at("devicePath").required();
            if (!places.add(path.text())) {
                path.fresh().invalid("must be unique");
            }
            VolumeSourceValidation.noBacksteps(path);
            taken(name, mounts, "name");
            taken(path, mounts, "mountPath");
        });
    }

    /** Rejects a volume name or path that is used by both a mount and a device. */
    private static void taken(Check text, Check others, String field) {
        if (others.value().valueStream().anyMatch(other -> text.is(other.path(field).stringValue("")))) {
            text.fresh().invalid("must not be used for a mount and a device");
        }
    }

    private static void mount(Check mounts, Check mount, boolean privileged) {
        VolumeSourceValidation.descending(mounts.at("subPath").on(mount.at("subPath").value()));
        Check expression = mount.at("subPathExpr");
        if (!expression.empty() && !mount.at("subPath").empty()) {
            expression.invalid("subPathExpr and subPath are mutually exclusive");
        }
        VolumeSourceValidation.descending(mounts.at("subPathExpr").on(expression.value()));
        Check propagation = mounts.at("mountPropagation").on(mount.at("mountPropagation").value());
        propagation.oneOfWhenPresent("Bidirectional", "HostToContainer", "None");
        if (propagation.is("Bidirectional") && !privileged) {
            propagation.forbidden("Bidirectional mount propagation is available only to privileged containers");
        }
        Check recursive = mounts.at("recursiveReadOnly").on(mount.at("recursiveReadOnly").value());
        recursive.oneOfWhenPresent("Disabled", "Enabled", "IfPossible");
        if (List.of("Enabled", "IfPossible").contains(recursive.text())) {
            if (!mount.at("readOnly").isTrue()) {
                recursive.fresh().add(FieldError.forbidden(recursive.path(),
                        "may only be specified when readOnly is true"));
            }
            if (propagation.present() && !propagation.is("None")) {
                recursive.fresh().forbidden("may only be specified when mountPropagation is None or not specified");
            }
        }
    }
}
