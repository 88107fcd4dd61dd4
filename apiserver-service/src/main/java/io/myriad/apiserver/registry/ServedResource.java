package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.conversion.Conversion;
import io.myriad.apiserver.storage.ObjectStorage;

/**
 * A stored resource in one of its served versions.
 *
 * @param resource the resource in the served version
 * @param strategy the defaulting and validation of the kind
 * @param storage the storage, shared by all versions of the resource
 * @param form the conversion between stored and served objects
 * @param customKind facts from the CustomResourceDefinition, or null for a built-in kind
 */
public record ServedResource(Resource resource, Strategy strategy, ObjectStorage storage, ObjectForm form,
        @Nullable CustomKind customKind) {
    public boolean custom() {
        return customKind != null;
    }

    /** Decodes JSON as an object of this kind, and reports the findings of strict decoding. */
    public JsonReader.Parsed read(byte[] json) {
        CustomKind kind = customKind;
        if (kind == null) {
            return JsonReader.read(json, type());
        }
        return conform(JsonReader.read(json, null));
    }

    /** Returns the result of {@link #read} for the text of a tree, which is not modified. */
    public JsonReader.Parsed reread(ObjectNode tree) {
        return conform(JsonReader.reread(tree, custom() ? null : type()));
    }

    /** Decodes the result of server-side apply as an object of this kind. */
    ObjectNode readApplied(ObjectNode merged) {
        CustomKind kind = customKind;
        if (kind == null) {
            return reread(merged).object();
        }
        ObjectNode object = JsonReader.reread(merged, null).object();
        kind.conformApplied(object);
        return object;
    }

    /** Prunes and defaults a custom resource that was decoded without its schema; does nothing for built-in kinds. */
    public JsonReader.Parsed conform(JsonReader.Parsed parsed) {
        CustomKind kind = customKind;
        if (kind == null) {
            return parsed;
        }
        List<String> problems = new ArrayList<>(parsed.problems());
        problems.addAll(kind.conform(parsed.object()));
        return new JsonReader.Parsed(parsed.object(), problems);
    }

    /** Applies the defaults of the schema tables and of the strategy. Custom resources are defaulted when decoded. */
    public void applyDefaults(ObjectNode object) {
        if (!custom()) {
            TableDefaults.apply(object, type());
        }
        strategy.applyDefaults(object);
    }

    public GroupVersionResource name() {
        return resource.name();
    }

    public GroupVersionKind kind() {
        return resource.kind();
    }

    public ObjectType type() {
        return resource.type();
    }

    /** Returns the name of the resource in errors: {@code pods}, {@code deployments.apps}. */
    public String groupResource() {
        return resource.name().groupResource();
    }

    /** Returns the selectable fields, mapped to their names in storage. */
    public Map<String, String> selectableFields() {
        Set<String> fields = new TreeSet<>(strategy.selectableFields().keySet());
        fields.add("metadata.name");
        if (custom() ? resource.namespaced() : strategy.selectableByNamespace()) {
            fields.add("metadata.namespace");
        }
        Conversion conversion = form.conversion();
        Map<String, String> names = new TreeMap<>();
        if (conversion != null) {
            names.putAll(conversion.selectableFields(fields));
        } else {
            fields.forEach(field -> names.put(field, field));
        }
        if (groupResource().equals("pods")) {
            names.put("spec.host", "spec.nodeName"); // the legacy name of spec.nodeName
        }
        return names;
    }

    public StatusException notFound(String name) {
        return new StatusException(Status.notFound(groupResource(), name));
    }

    /** Corrects the kind in a write of a custom resource's status, of which upstream takes only the status. */
    public void ignoreKindOfStatus(ObjectNode object, WriteRequest request) {
        if (custom() && request.subresource().equals("status") && !object.path("kind").stringValue("").isEmpty()) {
            object.put("kind", kind().kind());
        }
    }
}
