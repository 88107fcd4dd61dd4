package io.myriad.apiserver.custom;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.custom.CustomSchema;
import io.myriad.api.custom.Structural;
import io.myriad.api.schema.Resource;
import io.myriad.api.version.Features;
import io.myriad.apiserver.registry.ObjectForm;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.registry.conversion.Conversion;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.table.Columns;
import io.myriad.apiserver.table.CustomColumns;
import io.myriad.cel.validation.CelEngine;
import io.myriad.cel.validation.RuleEvaluator;

/**
 * A CustomResourceDefinition compiled to the resources that the catalog serves. Immutable.
 *
 * @param definition the CRD
 * @param resources one resource per served version
 * @param stored the resource in the storage version, which need not be served
 * @param columns the printer columns of each version
 */
record ServedDefinition(Definition definition, List<ServedResource> resources, ServedResource stored,
        Map<GroupVersionKind, Columns<?>> columns) {
    /** The verbs in the order in which upstream lists them. */
    private static final Set<String> VERBS = ordered("delete", "deletecollection", "get", "list", "patch", "create",
            "update", "watch");
    private static final Set<String> PART_VERBS = ordered("get", "patch", "update");
    private static final GroupVersionKind SCALE = new GroupVersionKind("autoscaling", "v1", "Scale");

    /** Opens the storage of a definition's objects. */
    interface StorageOpener {
        ObjectStorage open(CustomIndexer indexer, GroupVersionKind storedKind);
    }

    private record ServedVersion(Definition.Version version, CustomSchema schema, ObjectForm form) {}

    private static Set<String> ordered(String... verbs) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(List.of(verbs)));
    }

    /**
     * Compiles a CRD whose names have been accepted.
     *
     * @param engine evaluates its CEL rules
     * @param conversions the dependencies of conversion webhooks; null if they are never called
     * @param opener opens the storage
     * @return null if it has no storage version
     */
    static @Nullable ServedDefinition compile(Definition definition, CelEngine engine,
            ConversionWebhook.@Nullable Dependencies conversions, StorageOpener opener) {
        Definition.Version storage = definition.storageVersion();
        if (storage == null) {
            return null;
        }
        GroupVersionKind storedKind = definition.kindIn(storage.name());
        CustomSchema storedSchema = schema(definition, storage, engine.features());
        ConversionWebhook webhook = conversions != null && definition.convertsByWebhook()
                ? new ConversionWebhook(definition.name(), definition.conversion(), conversions)
                : null;
        List<ServedVersion> versions = new ArrayList<>();
        Map<String, ConvertedField> convertedFields = new HashMap<>();
        for (Definition.Version version : definition.versions()) {
            if (!version.served() && !version.storage()) {
                continue;
            }
            CustomSchema schema = version.storage() ? storedSchema : schema(definition, version, engine.features());
            GroupVersionKind kind = definition.kindIn(version.name());
            ObjectForm form = new ObjectForm(StoredKind.Encoding.JSON, storedKind, null, kind,
                    webhook != null
                            ? new WebhookConversion(webhook, storedKind, storedSchema, kind, schema)
                            : version.storage() ? null : new SameFields(storedSchema, schema));
            versions.add(new ServedVersion(version, schema, form));
            if (webhook != null && version.served()) {
                version.selectableFields().forEach(field -> convertedFields.put(
                        ConvertedField.name(version.name(), field),
                        new ConvertedField(form, CustomStrategy.steps(field))));
            }
        }
        ObjectStorage objects = opener.open(new CustomIndexer(storedSchema, storedKind,
                webhook != null ? Map.of() : selectableFields(definition, storage), convertedFields, webhook != null),
                storedKind);
        List<ServedResource> resources = new ArrayList<>();
        ServedResource stored = null;
        Map<GroupVersionKind, Columns<?>> columns = new LinkedHashMap<>();
        for (ServedVersion served : versions) {
            Definition.Version version = served.version();
            CustomSchema schema = served.schema();
            RuleEvaluator rules = schema.structural().hasRules()
                    ? engine.evaluator(schema.structural())
                    : RuleEvaluator.NONE;
            ServedResource resource = new ServedResource(describe(definition, version, schema),
                    new CustomStrategy(version, schema, rules), objects, served.form(),
                    new CustomVersion(definition, version, schema));
            if (version.storage()) {
                stored = resource;
            }
            if (version.served()) {
                resources.add(resource);
                columns.put(served.form().servedKind(), CustomColumns.of(version.printerColumns()));
            }
        }
        return new ServedDefinition(definition, List.copyOf(resources), Objects.requireNonNull(stored),
                Map.copyOf(columns));
    }

    private static CustomSchema schema(Definition definition, Definition.Version version, Features features) {
        String[] parts = definition.group().split("\\.");
        StringBuilder name = new StringBuilder();
        for (int i = parts.length - 1; i >= 0; i--) {
            name.append(parts[i]).append('.');
        }
        JsonNode schema = version.schema().deepCopy();
        Schemas.removeUnknownFormats(schema, features);
        return CustomSchema.compile(name + version.name() + "." + definition.kind(), schema,
                definition.preservesUnknownFields());
    }

    /** Returns the selectable fields of all versions that exist in the storage version's schema. */
    private static Map<String, List<String>> selectableFields(Definition definition, Definition.Version storage) {
        Map<String, List<String>> fields = new TreeMap<>();
        Structural stored = Structural.of(storage.schema());
        for (Definition.Version version : definition.versions()) {
            for (String field : version.selectableFields()) {
                if (SelectableFieldRules.find(stored, "." + field) != null) {
                    fields.put(field, CustomStrategy.steps(field));
                }
            }
        }
        return fields;
    }

    private static Resource describe(Definition definition, Definition.Version version, CustomSchema schema) {
        GroupVersionKind kind = definition.kindIn(version.name());
        List<Resource.Subresource> subresources = new ArrayList<>();
        if (version.hasStatus()) {
            subresources.add(new Resource.Subresource("status", kind, PART_VERBS));
        }
        if (version.scale().isObject()) {
            subresources.add(new Resource.Subresource("scale", SCALE, PART_VERBS));
        }
        JsonNode names = definition.acceptedNames();
        return new Resource(definition.resourceIn(version.name()), kind, names.path("singular").stringValue(""),
                texts(names.path("shortNames")), texts(names.path("categories")), definition.namespaced(),
                Resource.Level.STABLE, VERBS, schema.type(), null, List.copyOf(subresources));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(one -> one.stringValue("")).toList();
    }

    /** The conversion strategy {@code None}: prunes the fields that the target version's schema does not have. */
    private record SameFields(CustomSchema stored, CustomSchema served) implements Conversion {
        @Override
        public ObjectNode toServed(ObjectNode object) {
            served.prune(object);
            return object;
        }

        @Override
        public ObjectNode toStored(ObjectNode object) {
            stored.prune(object);
            return object;
        }
    }
}
