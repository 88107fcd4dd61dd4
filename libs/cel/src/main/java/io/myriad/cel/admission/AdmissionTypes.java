package io.myriad.cel.admission;

import java.util.Map;
import java.util.Optional;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import org.jspecify.annotations.Nullable;

import io.myriad.cel.PatchTypes;

/** The CEL types of {@code request}, {@code namespaceObject} and {@code variables}. */
final class AdmissionTypes implements CelTypeProvider {
    private static final CelType TEXT = SimpleType.STRING;
    private static final CelType TEXTS = ListType.create(TEXT);
    private static final CelType LABELS = MapType.create(TEXT, TEXT);
    private static final StructType VERSION_KIND = struct("GroupVersionKind",
            Map.of("group", TEXT, "version", TEXT, "kind", TEXT));
    private static final StructType VERSION_RESOURCE = struct("GroupVersionResource",
            Map.of("group", TEXT, "version", TEXT, "resource", TEXT));
    static final StructType USER = struct("UserInfo", Map.of("username", TEXT, "uid", TEXT, "groups", TEXTS,
            "extra", MapType.create(TEXT, TEXTS)));
    static final StructType REQUEST = struct("AdmissionRequest", Map.ofEntries(Map.entry("kind", VERSION_KIND),
            Map.entry("resource", VERSION_RESOURCE), Map.entry("subResource", TEXT),
            Map.entry("requestKind", VERSION_KIND), Map.entry("requestResource", VERSION_RESOURCE),
            Map.entry("requestSubResource", TEXT), Map.entry("name", TEXT), Map.entry("namespace", TEXT),
            Map.entry("operation", TEXT), Map.entry("userInfo", USER), Map.entry("dryRun", SimpleType.BOOL),
            Map.entry("options", SimpleType.DYN)));
    private static final StructType NAMESPACE_METADATA = struct("NamespaceMetadata", Map.ofEntries(
            Map.entry("name", TEXT), Map.entry("generateName", TEXT), Map.entry("namespace", TEXT),
            Map.entry("labels", LABELS), Map.entry("annotations", LABELS), Map.entry("UID", TEXT),
            Map.entry("creationTimestamp", SimpleType.TIMESTAMP),
            Map.entry("deletionGracePeriodSeconds", SimpleType.INT),
            Map.entry("deletionTimestamp", SimpleType.TIMESTAMP), Map.entry("generation", SimpleType.INT),
            Map.entry("resourceVersion", TEXT), Map.entry("finalizers", TEXTS)));
    private static final StructType NAMESPACE_SPEC = struct("NamespaceSpec", Map.of("finalizers", TEXTS));
    private static final StructType NAMESPACE_CONDITION = struct("NamespaceCondition", Map.of("status", TEXT, "type",
            TEXT, "lastTransitionTime", SimpleType.TIMESTAMP, "message", TEXT, "reason", TEXT));
    private static final StructType NAMESPACE_STATUS = struct("NamespaceStatus",
            Map.of("conditions", ListType.create(NAMESPACE_CONDITION), "phase", TEXT));
    static final StructType NAMESPACE = struct("Namespace",
            Map.of("metadata", NAMESPACE_METADATA, "spec", NAMESPACE_SPEC, "status", NAMESPACE_STATUS));
    private static final StructType REQUIREMENT = struct("SelectorRequirement",
            Map.of("key", TEXT, "operator", TEXT, "values", TEXTS));
    private static final StructType SELECTOR = struct("SelectorAttributes",
            Map.of("rawSelector", TEXT, "requirements", ListType.create(REQUIREMENT)));
    private static final StructType RESOURCE_ATTRIBUTES = struct("ResourceAttributes",
            Map.of("namespace", TEXT, "verb", TEXT, "group", TEXT,
                    "version", TEXT, "resource", TEXT, "subresource", TEXT, "name", TEXT, "fieldSelector", SELECTOR,
                    "labelSelector", SELECTOR));
    private static final StructType NON_RESOURCE_ATTRIBUTES = struct("NonResourceAttributes",
            Map.of("path", TEXT, "verb", TEXT));
    static final StructType ACCESS_REVIEW = struct("SubjectAccessReviewSpec",
            Map.of("resourceAttributes", RESOURCE_ATTRIBUTES,
                    "nonResourceAttributes", NON_RESOURCE_ATTRIBUTES, "user", TEXT, "groups", TEXTS, "extra",
                    MapType.create(TEXT, TEXTS), "uid", TEXT));
    private static final ImmutableList<CelType> FIXED = ImmutableList.of(REQUIREMENT, SELECTOR, RESOURCE_ATTRIBUTES,
            NON_RESOURCE_ATTRIBUTES, ACCESS_REVIEW, VERSION_KIND, VERSION_RESOURCE, USER, REQUEST,
            NAMESPACE_METADATA, NAMESPACE_SPEC, NAMESPACE_CONDITION, NAMESPACE_STATUS, NAMESPACE);

    private final ImmutableMap<String, CelType> types;
    private final @Nullable PatchTypes patches;

    /**
     * @param variables the type of a policy's {@code variables}
     * @param patches the additional types of mutation expressions, or null
     */
    AdmissionTypes(StructType variables, @Nullable PatchTypes patches) {
        this.types = ImmutableMap.<String, CelType>builder().putAll(Maps.uniqueIndex(FIXED, CelType::name))
                .put(variables.name(), variables).build();
        this.patches = patches;
    }

    static StructType variables(Map<String, CelType> variables) {
        return struct("variables", variables);
    }

    private static StructType struct(String name, Map<String, CelType> types) {
        ImmutableMap<String, CelType> fields = ImmutableMap.copyOf(types);
        return StructType.create("kubernetes." + name, fields.keySet(),
                field -> Optional.ofNullable(fields.get(field)));
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return types.values();
    }

    @Override
    public Optional<CelType> findType(String name) {
        CelType known = types.get(name);
        return known != null || patches == null ? Optional.ofNullable(known) : patches.findType(name);
    }
}
