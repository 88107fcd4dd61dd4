package io.myriad.apiserver.kind.core;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.difference.Difference;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.kind.core.pod.SchedulingValidation;
import io.myriad.apiserver.kind.core.volume.ClaimValidation;
import io.myriad.apiserver.kind.core.volume.VolumeSourceDefaults;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.core.volume.VolumeWarnings;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.DeprecatedNodeLabels;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** The strategies of PersistentVolumes and PersistentVolumeClaims. */
public final class VolumeStrategies {
    private static final Set<String> MOUNTED_WITH_OPTIONS = Set.of("gcePersistentDisk", "awsElasticBlockStore",
            "glusterfs", "nfs", "rbd", "quobyte", "iscsi", "cinder", "cephfs", "azureFile", "vsphereVolume",
            "azureDisk", "photonPersistentDisk");
    private static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    private static final String OPTIONS_ANNOTATION = "volume.beta.kubernetes.io/mount-options";
    /** The warnings for volume plugins that have been removed from the kubelet. */
    private static final Map<String, String> GONE = Map.of("cephfs", "deprecated in v1.28, non-functional in v1.31+",
            "photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+", "scaleIO",
            "deprecated in v1.16, non-functional in v1.22+", "storageos",
            "deprecated in v1.22, non-functional in v1.25+", "glusterfs",
            "deprecated in v1.25, non-functional in v1.26+", "rbd", "deprecated in v1.28, non-functional in v1.31+");

    private static final String NOT_INLINE = "may not be specified in the context of inline volumes";

    private VolumeStrategies() {}

    public static Strategy claim() {
        return DeclaredStrategy.withStatus().defaults(claim -> {
            Defaults.optionalText(Defaults.object(claim, "spec"), "volumeMode", "Filesystem");
            Defaults.text(Defaults.object(claim, "status"), "phase", "Pending");
            Defaults.amounts(claim.path("spec").path("resources"), "limits", "requests");
            Defaults.amounts(claim.path("status"), "capacity", "allocatedResources");
        }).onCreate(claim -> {
            claim.putObject("status").put("phase", "Pending");
            dataSources(Defaults.object(claim, "spec"), null);
        }).onUpdate((claim, old) -> dataSources(Defaults.object(claim, "spec"), old.path("spec")))
                .rules(check -> ClaimValidation.spec(check.at("spec"))).updateRules(VolumeStrategies::claimChanges)
                .statusRules((check, old) -> claimStatus(check.at("status")))
                .warns(VolumeStrategies::claimWarnings);
    }

    private static List<String> claimWarnings(ObjectNode claim) {
        List<String> texts = new ArrayList<>(deprecated(claim, CLASS_ANNOTATION,
                "deprecated since v1.8; use \"storageClassName\" attribute instead"));
        texts.addAll(VolumeWarnings.fractions("spec.resources", claim.path("spec").path("resources"), "storage"));
        return texts;
    }

    /** Synchronizes {@code dataSource}, which only supports claims and snapshots, with {@code dataSourceRef}. */
    private static void dataSources(ObjectNode spec, @Nullable JsonNode before) {
        boolean had = before != null && (before.hasNonNull("dataSource") || before.hasNonNull("dataSourceRef"));
        JsonNode source = spec.path("dataSource");
        if (!had && Defaults.absent(spec, "dataSourceRef")) {
            String kind = source.path("apiGroup").stringValue("") + "/" + source.path("kind").stringValue("");
            if (!Set.of("/PersistentVolumeClaim", "snapshot.storage.k8s.io/VolumeSnapshot").contains(kind)) {
                spec.remove("dataSource");
            }
        }
        if (spec.path("dataSource") instanceof ObjectNode object && Defaults.absent(spec, "dataSourceRef")) {
            spec.set("dataSourceRef", object.deepCopy());
        } else if (spec.path("dataSourceRef") instanceof ObjectNode object && Defaults.absent(spec, "dataSource")
                && object.path("namespace").stringValue("").isEmpty()) {
            ObjectNode copy = object.deepCopy();
            copy.remove("namespace");
            spec.set("dataSource", copy);
        }
    }

    private static void claimChanges(Check check, ObjectNode old) {
        Check spec = check.at("spec");
        JsonNode before = old.path("spec");
        ObjectNode now = spec.value().deepCopy().asObject();
        ObjectNode then = before.deepCopy().asObject();
        Defaults.keep(then, Defaults.absent(then, "volumeName") ? now : then, "volumeName");
        Check annotation = check.at("metadata").at("annotations").key(CLASS_ANNOTATION);
        String named = old.path("metadata").path("annotations").path(CLASS_ANNOTATION).stringValue("");
        String wanted = now.path("storageClassName").stringValue("");
        boolean chosen = Defaults.absent(then, "storageClassName") && now.hasNonNull("storageClassName")
                && (named.isEmpty() || named.equals(wanted));
        if (chosen) {
            now.remove("storageClassName");
        }
        if (!annotation.is(named) && !(chosen && !named.isEmpty() && annotation.empty())) {
            check.at("metadata").at("annotations").at(CLASS_ANNOTATION).invalid("field is immutable");
        }
        boolean bound = old.path("status").path("phase").stringValue("").equals("Bound");
        if (bound) {
            // A bound claim may change its storage request and its VolumeAttributesClass.
            keepStorage(now, then);
            Defaults.keep(now, then, "volumeAttributesClassName");
        }
        if (!now.equals(then)) {
            spec.forbidden("spec is immutable after creation except resources.requests and "
                    + "volumeAttributesClassName for bound claims\n"
                    + Difference.between("PersistentVolumeClaimSpec", then, now));
        }
        Check storage = spec.at("resources").at("requests").at("storage");
        Quantity size = amount(storage.value());
        boolean shrinks = size.compareTo(amount(before.path("resources").path("requests").path("storage"))) < 0;
        if (shrinks && size.compareTo(amount(old.path("status").path("capacity").path("storage"))) <= 0) {
            storage.forbidden("field can not be less than status.capacity");
        }
        // Upstream's error path omits "spec".
        check.at("volumeMode").on(spec.at("volumeMode").value()).unchanged(before.path("volumeMode"));
        Check attributes = spec.at("volumeAttributesClassName");
        if (old.path("status").hasNonNull("currentVolumeAttributesClassName") && attributes.empty()) {
            attributes.forbidden("cannot be unset when status.currentVolumeAttributesClassName is set");
        }
    }

    private static Quantity amount(JsonNode value) {
        return value.isMissingNode() || value.isNull() ? Quantity.parse("0") : Check.quantity(value);
    }

    private static void keepStorage(ObjectNode now, ObjectNode then) {
        if (now.path("resources").path("requests") instanceof ObjectNode requests) {
            Defaults.keep(requests, then.path("resources").path("requests"), "storage");
        }
    }

    private static void claimStatus(Check status) {
        status.at("capacity").entries((name, amount) -> notNegative(amount));
        Check allocated = status.at("allocatedResources");
        allocated.entries((name, amount) -> {
            if (resourceKey(allocated, name)) {
                notNegative(amount);
            }
        });
        Check statuses = status.at("allocatedResourceStatuses");
        statuses.entries((name, value) -> {
            resourceKey(statuses, name);
            List<String> known = List.of("ControllerResizeInProgress", "ControllerResizeInfeasible",
                    "NodeResizePending", "NodeResizeInProgress", "NodeResizeInfeasible");
            if (!known.contains(value.text())) {
                statuses.fresh().add(FieldError.notSupported(statuses.path(), name, known));
            }
        });
    }

    private static boolean resourceKey(Check map, String name) {
        List<String> problems = Names.qualifiedName(name);
        problems.forEach(message -> map.fresh().invalidKey(name, message));
        boolean foreign = name.indexOf('/') >= 0 && !name.contains("kubernetes.io/");
        if (problems.isEmpty() && !foreign && !name.equals("storage")) {
            map.fresh().add(FieldError.notSupported(map.path(), name, List.of("storage")));
            return false;
        }
        return problems.isEmpty();
    }

    private static void notNegative(Check amount) {
        Quantity quantity = amount.parsed();
        if (quantity != null && quantity.signum() < 0) {
            amount.invalid("must be a valid resource quantity");
        }
    }

    public static Strategy volume(InstantSource clock) {
        return DeclaredStrategy.withStatus().defaults(volume -> {
            ObjectNode spec = Defaults.object(volume, "spec");
            Defaults.text(spec, "persistentVolumeReclaimPolicy", "Retain");
            Defaults.amounts(spec, "capacity");
            Defaults.optionalText(spec, "volumeMode", "Filesystem");
            if (spec.path("hostPath") instanceof ObjectNode path) {
                Defaults.optionalText(path, "type", "");
            }
            VolumeSourceDefaults.apply(spec);
            Defaults.text(Defaults.object(volume, "status"), "phase", "Pending");
        }).onCreate(volume -> volume.putObject("status").put("phase", "Pending").put("lastPhaseTransitionTime",
                now(clock))).onStatusUpdate((volume, old) -> transition(volume, old, clock))
                .rules(VolumeStrategies::volume)
                .updateRules(VolumeStrategies::volumeChanges).warns(VolumeStrategies::volumeWarnings);
    }

    private static String now(InstantSource clock) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return now.toString();
    }

    /** Sets {@code lastPhaseTransitionTime} when a client changes the phase without setting it. */
    private static void transition(ObjectNode volume, ObjectNode old, InstantSource clock) {
        String field = "lastPhaseTransitionTime";
        ObjectNode status = Defaults.object(volume, "status");
        JsonNode before = old.path("status");
        if (TreeComparison.same(status.path("phase"), before.path("phase"))) {
            if (Defaults.absent(status, field)) {
                Defaults.keep(status, before, field);
            }
        } else if (Defaults.absent(status, field) || status.path(field).equals(before.path(field))) {
            status.put(field, now(clock));
        }
    }

    private static void volume(Check check) {
        Check spec = check.at("spec");
        Check capacity = spec.at("capacity");
        if (capacity.empty()) {
            capacity.required();
        }
        if (!capacity.value().has("storage") || capacity.size() > 1) {
            capacity.fresh().add(FieldError.notSupported(capacity.path(), capacity.value().toString(),
                    List.of("storage")));
        }
        capacity.entries((name, amount) -> {
            notNegative(amount);
            Quantity size = amount.parsed();
            if (size != null && size.signum() <= 0) {
                amount.fresh().invalid("must be greater than zero");
            }
        });
        spec.at("persistentVolumeReclaimPolicy").oneOf("Delete", "Recycle", "Retain");
        spec.at("volumeMode").oneOfWhenPresent("Block", "Filesystem");
        spec.at("storageClassName").named(Names::dns1123Subdomain);
        source(spec, check.at("metadata").at("name").text());
        Check affinity = spec.at("nodeAffinity");
        if (affinity.at("required").present()) {
            SchedulingValidation.nodeSelector(affinity.at("required"));
        } else if (affinity.present()) {
            affinity.at("required").required("must specify required node constraints");
        }
        Check options = check.at("metadata").at("annotations." + OPTIONS_ANNOTATION)
                .on(check.at("metadata").at("annotations").value().path(OPTIONS_ANNOTATION));
        if (options.present() && MOUNTED_WITH_OPTIONS.stream().noneMatch(source -> spec.at(source).present())) {
            options.forbidden("may not specify mount options for this volume type");
        }
    }

    /** Validates the {@code inlineVolumeSpec} of a VolumeAttachment: a CSI volume without a claim. */
    public static void inline(Check spec) {
        for (String field : new String[]{"claimRef", "nodeAffinity"}) {
            if (spec.at(field).present()) {
                spec.at(field).forbidden(NOT_INLINE);
            }
        }
        for (String field : new String[]{"capacity", "storageClassName"}) {
            if (!spec.at(field).empty()) {
                spec.at(field).forbidden(NOT_INLINE);
            }
        }
        if (!spec.at("csi").present()) {
            spec.at("csi").required("has to be specified in the context of inline volumes");
        }
        Check policy = spec.at("persistentVolumeReclaimPolicy");
        if (!policy.empty() && !policy.is("Retain")) {
            policy.forbidden("may only be Retain in the context of inline volumes");
        }
        Check mode = spec.at("volumeMode");
        if (mode.present() && !mode.is("Filesystem")) {
            mode.forbidden("may not specify volumeMode other than Filesystem in the context of inline volumes");
        }
        source(spec, "");
    }

    /** Validates the fields that PersistentVolumes and inline volume specs have in common. */
    static void source(Check spec, String name) {
        ClaimValidation.accessModes(spec.at("accessModes"));
        String source = VolumeSourceValidation.only(spec, VolumeSourceValidation.PERSISTENT);
        if (source != null) {
            // Upstream's error path uses a different name for this source.
            Check place = source.equals("gcePersistentDisk") ? spec.at("persistentDisk") : spec.at(source);
            VolumeSourceValidation.validate(place.on(spec.at(source).value()), source, true, name);
        }
        if (!VolumeSourceValidation.FLEX.equals(source) && spec.at(VolumeSourceValidation.FLEX).present()) {
            VolumeSourceValidation.validate(spec.at(VolumeSourceValidation.FLEX), VolumeSourceValidation.FLEX, true,
                    name);
        }
        Check policy = spec.at("persistentVolumeReclaimPolicy");
        if (spec.at("hostPath").at("path").text().matches("/+") && policy.is("Recycle")) {
            policy.fresh().forbidden("may not be 'recycle' for a hostPath mount of '/'");
        }
        Check affinity = spec.at("nodeAffinity");
        if ("local".equals(source) && !affinity.present()) {
            affinity.required("Local volume requires node affinity");
        }
        Check attributes = spec.at("volumeAttributesClassName");
        if (attributes.present()) {
            attributes.required("an empty string is disallowed").named(Names::dns1123Subdomain);
            if (!spec.at("csi").present()) {
                spec.at("csi").required("has to be specified when using volumeAttributesClassName");
            }
        }
    }

    private static void volumeChanges(Check check, ObjectNode old) {
        Check spec = check.at("spec");
        ObjectNode now = spec.value().deepCopy().asObject();
        ObjectNode before = old.path("spec").deepCopy().asObject();
        now.retain(VolumeSourceValidation.PERSISTENT);
        before.retain(VolumeSourceValidation.PERSISTENT);
        String secret = "controllerExpandSecretRef";
        if (now.path("csi") instanceof ObjectNode csi && Defaults.absent(before.path("csi"), secret)) {
            csi.remove(secret);
        }
        if (!now.equals(before)) {
            spec.at("persistentvolumesource").forbidden("spec.persistentvolumesource is immutable after creation\n"
                    + Difference.between("PersistentVolumeSource", before, now));
        }
        // Upstream's error paths omit "spec".
        check.at("volumeMode").on(spec.at("volumeMode").value()).unchanged(old.path("spec").path("volumeMode"));
        if (old.path("spec").hasNonNull("nodeAffinity")) {
            check.at("nodeAffinity").on(spec.at("nodeAffinity").value())
                    .unchanged(old.path("spec").path("nodeAffinity"));
        }
        Check attributes = spec.at("volumeAttributesClassName");
        if (!attributes.present() && old.path("spec").hasNonNull("volumeAttributesClassName")) {
            attributes.forbidden("update from non-nil value to nil is forbidden");
        }
    }

    private static List<String> volumeWarnings(ObjectNode volume) {
        List<String> texts = new ArrayList<>(deprecated(volume, CLASS_ANNOTATION,
                "deprecated since v1.8; use \"storageClassName\" attribute instead"));
        texts.addAll(deprecated(volume, OPTIONS_ANNOTATION,
                "deprecated since v1.31; use \"mountOptions\" attribute instead"));
        JsonNode spec = volume.path("spec");
        if (spec.path("persistentVolumeReclaimPolicy").stringValue("").equals("Recycle")) {
            texts.add("spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the"
                    + " recommended approach is to use dynamic provisioning.");
        }
        int term = 0;
        for (JsonNode terms : spec.path("nodeAffinity").path("required").path("nodeSelectorTerms")) {
            texts.addAll(DeprecatedNodeLabels.ofExpressions(
                    "spec.nodeAffinity.required.nodeSelectorTerms[" + term++ + "]", terms));
        }
        GONE.forEach((source, text) -> {
            if (spec.hasNonNull(source)) {
                texts.add("spec." + (source.equals("storageos") ? "storageOS" : source) + ": " + text);
            }
        });
        return texts;
    }

    /** Returns a warning if the object has a deprecated annotation. */
    static List<String> deprecated(JsonNode object, String annotation, String text) {
        return object.path("metadata").path("annotations").has(annotation)
                ? List.of("metadata.annotations[" + annotation + "]: " + text)
                : List.of();
    }
}
