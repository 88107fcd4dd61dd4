package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.apply.ManagedFields;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.NameRule;
import io.myriad.apiserver.storage.StoredKind;

/** Validates object metadata, as apimachinery does for every kind. */
public final class ObjectMetaValidation {
    /** The maximum total size of an object's annotations. */
    static final int MAX_ANNOTATION_BYTES = 256 << 10;

    private static final int MAX_SUBRESOURCE_BYTES = 256;
    private static final String ORPHAN = "orphan";
    private static final String FOREGROUND = "foregroundDeletion";
    /**
     * Built-in resources for which upstream accepts any unqualified finalizer name, as it does for custom resources.
     */
    private static final Set<String> ANY_FINALIZER = Set.of("events", "leases.coordination.k8s.io",
            "poddisruptionbudgets.policy", "runtimeclasses.node.k8s.io");
    private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", ORPHAN, FOREGROUND);

    private final NameRule nameRule;
    private final boolean namespaced;
    private final boolean builtIn;

    /**
     * @param nameRule validates object names
     * @param namespaced whether objects are namespace-scoped
     * @param builtIn whether unqualified finalizer names must be standard finalizers, as for built-in kinds
     */
    ObjectMetaValidation(NameRule nameRule, boolean namespaced, boolean builtIn) {
        this.nameRule = nameRule;
        this.namespaced = namespaced;
        this.builtIn = builtIn;
    }

    static ObjectMetaValidation of(ServedResource resource) {
        return new ObjectMetaValidation(resource.strategy().nameRule(), resource.resource().namespaced(),
                resource.form().encoding() == StoredKind.Encoding.PROTOBUF
                        && !resource.name().group().equals("admissionregistration.k8s.io")
                        && !ANY_FINALIZER.contains(resource.groupResource()));
    }

    /** Validates the metadata of an embedded resource, whose name is optional. */
    public static List<FieldError> checkEmbedded(ObjectNode object) {
        Metadata metadata = Metadata.of(object);
        ObjectMetaValidation rules = new ObjectMetaValidation(NameRule.PATH_SEGMENT, !metadata.namespace().isEmpty(),
                false);
        List<FieldError> errors = new ArrayList<>();
        rules.checkGenerateName(metadata, errors);
        if (!metadata.name().isEmpty()) {
            rules.checkName(metadata, errors);
        }
        rules.checkNamespace(metadata, errors);
        rules.checkCommon(metadata, errors);
        return errors;
    }

    /** Validates the metadata of a new object. */
    List<FieldError> checkNew(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>();
        Metadata metadata = Metadata.of(object);
        checkGenerateName(metadata, errors);
        checkName(metadata, errors);
        check(metadata, errors);
        return errors;
    }

    /** Whether the metadata of a new object in a namespace is valid if it has only these names. */
    boolean acceptsNames(String namespace, String name) {
        return !name.isEmpty() && problems(name, false).isEmpty() && Names.dns1123Label(namespace).isEmpty();
    }

    private void check(Metadata metadata, List<FieldError> errors) {
        checkNamespace(metadata, errors);
        checkCommon(metadata, errors);
    }

    /** Validates the metadata of an update to {@code old}. The name stays valid, even if its rule has become stricter. */
    List<FieldError> checkChanged(ObjectNode object, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>();
        Metadata now = Metadata.of(object);
        check(now, errors);
        Metadata before = Metadata.of(old);
        if (before.isDeleting()) {
            List<String> added = new ArrayList<>(now.finalizers());
            added.removeAll(before.finalizers());
            if (!added.isEmpty()) {
                errors.add(FieldError.forbidden("metadata.finalizers",
                        "no new finalizers can be added if the object is being deleted, found new finalizers "
                                + added));
            }
        }
        if (now.resourceVersion().isEmpty()) {
            errors.add(FieldError.invalid("metadata.resourceVersion", "", "must be specified for an update"));
        }
        if (now.generation() < before.generation()) {
            errors.add(FieldError.invalid("metadata.generation", now.generation(), "must not be decremented"));
        }
        for (String field : List.of("name", "namespace", "uid", "creationTimestamp", "deletionTimestamp",
                "deletionGracePeriodSeconds")) {
            JsonNode value = now.node().get(field);
            if (!Objects.equals(value, before.node().get(field))) {
                errors.add(FieldError.invalid("metadata." + field, value == null ? "" : value.asString(),
                        "field is immutable"));
            }
        }
        return errors;
    }

    private void checkGenerateName(Metadata metadata, List<FieldError> errors) {
        if (!metadata.generateName().isEmpty()) {
            for (String problem : problems(metadata.generateName(), true)) {
                errors.add(FieldError.invalid("metadata.generateName", metadata.generateName(), problem));
            }
        }
    }

    private void checkName(Metadata metadata, List<FieldError> errors) {
        if (metadata.name().isEmpty()) {
            errors.add(FieldError.required("metadata.name", "name or generateName is required"));
            return;
        }
        for (String problem : problems(metadata.name(), false)) {
            errors.add(FieldError.invalid("metadata.name", metadata.name(), problem));
        }
    }

    private List<String> problems(String name, boolean prefix) {
        String masked = prefix ? Names.maskTrailingHyphen(name) : name;
        return switch (nameRule) {
            case SUBDOMAIN -> Names.dns1123Subdomain(masked);
            case FINAL_SUBDOMAIN -> prefix ? Names.pathSegmentPrefix(name) : Names.dns1123Subdomain(name);
            case LABEL -> Names.dns1123Label(masked);
            case RFC_1035_LABEL -> Names.dns1035Label(masked);
            case PATH_SEGMENT -> prefix ? Names.pathSegmentPrefix(name) : Names.pathSegment(name);
        };
    }

    private void checkNamespace(Metadata metadata, List<FieldError> errors) {
        String namespace = metadata.namespace();
        if (!namespaced) {
            if (!namespace.isEmpty()) {
                errors.add(FieldError.forbidden("metadata.namespace", "not allowed on this type"));
            }
        } else if (namespace.isEmpty()) {
            errors.add(FieldError.required("metadata.namespace", ""));
        } else {
            for (String problem : Names.dns1123Label(namespace)) {
                errors.add(FieldError.invalid("metadata.namespace", namespace, problem));
            }
        }
    }

    private void checkCommon(Metadata metadata, List<FieldError> errors) {
        if (metadata.generation() < 0) {
            errors.add(FieldError.invalid("metadata.generation", metadata.generation(),
                    "must be greater than or equal to 0"));
        }
        checkLabels(metadata.node().path("labels"), errors);
        checkAnnotations(metadata.node().path("annotations"), errors);
        checkOwners(metadata.node().path("ownerReferences"), errors);
        checkFinalizers(metadata.finalizers(), errors);
        checkManagedFields(metadata.node().path("managedFields"), errors);
    }

    private static void checkLabels(JsonNode labels, List<FieldError> errors) {
        labels.forEachEntry((key, value) -> {
            for (String problem : Names.qualifiedName(key)) {
                errors.add(FieldError.invalid("metadata.labels", key, problem));
            }
            for (String problem : Names.labelValue(value.asString())) {
                errors.add(FieldError.invalid("metadata.labels", value.asString(), problem));
            }
        });
    }

    private static void checkAnnotations(JsonNode annotations, List<FieldError> errors) {
        long[] bytes = {0};
        annotations.forEachEntry((key, value) -> {
            for (String problem : Names.qualifiedName(key.toLowerCase(Locale.ROOT))) {
                errors.add(FieldError.invalid("metadata.annotations", key, problem));
            }
            bytes[0] += Names.utf8Length(key) + Names.utf8Length(value.asString());
        });
        if (bytes[0] > MAX_ANNOTATION_BYTES) {
            errors.add(FieldError.tooLong("metadata.annotations", MAX_ANNOTATION_BYTES));
        }
    }

    private static void checkOwners(JsonNode owners, List<FieldError> errors) {
        String controller = "";
        for (int i = 0; i < owners.size(); i++) {
            JsonNode owner = owners.get(i);
            String at = "metadata.ownerReferences[" + i + "]";
            String apiVersion = owner.path("apiVersion").asString("");
            String kind = owner.path("kind").asString("");
            if (apiVersion.isEmpty()) {
                errors.add(FieldError.required(at + ".apiVersion", "must not be empty"));
            } else if (apiVersion.indexOf('/') != apiVersion.lastIndexOf('/') || apiVersion.endsWith("/")) {
                errors.add(FieldError.invalid(at + ".apiVersion", apiVersion,
                        "must be <group>/<version> or <version>"));
            }
            for (String field : List.of("kind", "name", "uid")) {
                if (owner.path(field).asString("").isEmpty()) {
                    errors.add(FieldError.required(at + "." + field, "must not be empty"));
                }
            }
            if (apiVersion.equals("v1") && kind.equals("Event")) {
                errors.add(
                        FieldError.invalid(at, owner.toString(), "/v1, Kind=Event is disallowed from being an owner"));
            }
            if (owner.path("controller").booleanValue(false)) {
                String name = kind + "/" + owner.path("name").asString("");
                if (!controller.isEmpty()) {
                    errors.add(FieldError.invalid("metadata.ownerReferences", owners.toString(),
                            "Only one reference can have Controller set to true. Found \"true\" in references for "
                                    + controller + " and " + name));
                }
                controller = controller.isEmpty() ? name : controller;
            }
        }
    }

    private void checkFinalizers(List<String> finalizers, List<FieldError> errors) {
        for (String finalizer : finalizers) {
            for (String problem : Names.qualifiedName(finalizer)) {
                errors.add(FieldError.invalid("metadata.finalizers", finalizer, problem));
            }
        }
        if (finalizers.contains(ORPHAN) && finalizers.contains(FOREGROUND)) {
            errors.add(FieldError.invalid("metadata.finalizers", finalizers.toString(),
                    "finalizer orphan and foregroundDeletion cannot be both set"));
        }
        if (!builtIn) {
            return;
        }
        for (int i = 0; i < finalizers.size(); i++) {
            if (finalizers.get(i).indexOf('/') < 0 && !STANDARD_FINALIZERS.contains(finalizers.get(i))) {
                errors.add(FieldError.invalid("metadata.finalizers[" + i + "]", finalizers.get(i),
                        "name is neither a standard finalizer name nor is it fully qualified"));
            }
        }
    }

    private static void checkManagedFields(JsonNode entries, List<FieldError> errors) {
        for (int i = 0; i < entries.size(); i++) {
            JsonNode entry = entries.get(i);
            String at = "metadata.managedFields[" + i + "]";
            String operation = entry.path("operation").asString("");
            if (!operation.equals("Apply") && !operation.equals("Update")) {
                errors.add(operation.isEmpty()
                        ? FieldError.required(at + ".operation", "must not be empty")
                        : FieldError.notSupported(at + ".operation", operation, List.of("Apply", "Update")));
            }
            String fieldsType = entry.path("fieldsType").asString("");
            if (!fieldsType.isEmpty() && !fieldsType.equals("FieldsV1")) {
                errors.add(FieldError.invalid(at + ".fieldsType", fieldsType, "must be `FieldsV1`"));
            }
            errors.addAll(ManagedFields.validateManagerName(entry.path("manager").asString(""),
                    at + ".manager"));
            if (Names.utf8Length(entry.path("subresource").asString("")) > MAX_SUBRESOURCE_BYTES) {
                errors.add(FieldError.tooLong(at + ".subresource", MAX_SUBRESOURCE_BYTES));
            }
        }
    }

    /**
     * Removes duplicate owner references.
     *
     * @return the UIDs of the duplicates
     */
    static List<String> removeDuplicateOwners(ObjectNode object) {
        JsonNode owners = object.path("metadata").path("ownerReferences");
        Set<JsonNode> seen = new HashSet<>();
        List<String> duplicates = new ArrayList<>();
        for (int i = 0; i < owners.size();) {
            JsonNode owner = owners.get(i);
            if (seen.add(owner)) {
                i++;
            } else {
                duplicates.add(owner.path("uid").asString(""));
                ((ArrayNode) owners).remove(i);
            }
        }
        return duplicates;
    }
}
