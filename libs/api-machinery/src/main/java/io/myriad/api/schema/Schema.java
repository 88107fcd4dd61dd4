package io.myriad.api.schema;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.cache.Caches;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;

/**
 * The schema tables: all types, kinds and resources. Immutable and thread-safe. The built-in schema is loaded from
 * this module's resources ({@link SchemaLoader}); CustomResourceDefinitions are compiled to the same types.
 */
public final class Schema {

    /**
     * An API group.
     *
     * @param name empty for the core group
     * @param versions in order of preference
     * @param preferredVersion the preferred version in discovery
     */
    public record Group(String name, List<String> versions, String preferredVersion) {}

    private final KubernetesVersion version;
    private final Map<String, ObjectType> types;
    private final Map<GroupVersionKind, ObjectType> kinds;
    private final Map<GroupVersionResource, Resource> resources;
    private final List<Group> groups;

    Schema(KubernetesVersion version, Map<String, ObjectType> types, Map<GroupVersionKind, ObjectType> kinds,
            Map<GroupVersionResource, Resource> resources, List<Group> groups) {
        this.version = version;
        this.types = types;
        this.kinds = kinds;
        this.resources = resources;
        this.groups = List.copyOf(groups);
    }

    /** Returns the built-in API of a version. */
    public static Schema of(KubernetesVersion version) {
        return version.equals(KubernetesVersion.LATEST) ? builtin() : Older.SCHEMAS.get(version, SchemaLoader::load);
    }

    /** Whether a feature is enabled, and the emulated version has the resource through which it is used. */
    public static boolean serves(Features features, Feature feature, GroupVersionResource resource) {
        return features.isEnabled(feature) && of(features.version()).resource(resource) != null;
    }

    public KubernetesVersion version() {
        return version;
    }

    /** The built-in API of the latest version, loaded at the first call. It also decodes the objects of older versions. */
    public static Schema builtin() {
        return Builtin.SCHEMA;
    }

    /** Returns the type with an OpenAPI definition name, which must exist. */
    public ObjectType type(String definition) {
        ObjectType type = types.get(definition);
        if (type == null) {
            throw new IllegalArgumentException("no such type: " + definition);
        }
        return type;
    }

    /** Returns the type of a kind, or null if it is unknown. Lists, options and reviews are included. */
    public @Nullable ObjectType kind(GroupVersionKind kind) {
        return kinds.get(kind);
    }

    /** Every kind that has a type. */
    public Set<GroupVersionKind> kinds() {
        return Collections.unmodifiableSet(kinds.keySet());
    }

    /** Every type, in the table's order. */
    public Collection<ObjectType> types() {
        return Collections.unmodifiableCollection(types.values());
    }

    /** Returns a resource, or null if it is unknown. */
    public @Nullable Resource resource(GroupVersionResource name) {
        return resources.get(name);
    }

    /** Every resource, in the table's order. */
    public Collection<Resource> resources() {
        return resources.values();
    }

    /** The groups in the order in which discovery serves them. */
    public List<Group> groups() {
        return groups;
    }

    private static final class Builtin {
        static final Schema SCHEMA = SchemaLoader.load(KubernetesVersion.LATEST);
    }

    private static final class Older {
        static final Cache<KubernetesVersion, Schema> SCHEMAS = Caches
                .withMaximumSize(KubernetesVersion.SUPPORTED.size());
    }
}
