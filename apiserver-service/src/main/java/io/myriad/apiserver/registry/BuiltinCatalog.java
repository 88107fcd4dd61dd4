package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.registry.conversion.Conversion;
import io.myriad.apiserver.registry.conversion.Conversions;
import io.myriad.apiserver.storage.StoredKind;

/** Creates the catalog of built-in resources: stable versions, adjusted by {@code --runtime-config}. */
public final class BuiltinCatalog {
    /** The resources that are served only if their feature gate is enabled. */
    private static final Map<String, Feature> GATED = Map.of("clustertrustbundles", Feature.CLUSTER_TRUST_BUNDLE,
            "podcertificaterequests", Feature.POD_CERTIFICATE_REQUEST, "storageversionmigrations",
            Feature.STORAGE_VERSION_MIGRATOR);

    private final Features features;
    private final Schema schema;
    private final Map<String, Boolean> runtimeConfig;
    private final StorageProvider storages;
    private final BiFunction<GroupVersionKind, Boolean, Strategy> strategies;

    /**
     * @param features the emulated version and its feature gates
     * @param runtimeConfig the group versions and resources enabled or disabled by {@code --runtime-config}
     * @param storages provides the storage of each resource
     * @param strategies returns the strategy of a kind, given whether it has a status subresource
     */
    public BuiltinCatalog(Features features, Map<String, Boolean> runtimeConfig, StorageProvider storages,
            BiFunction<GroupVersionKind, Boolean, Strategy> strategies) {
        this.features = features;
        this.schema = Schema.of(features.version());
        this.runtimeConfig = runtimeConfig;
        this.storages = storages;
        this.strategies = strategies;
    }

    /**
     * Builds the catalog.
     *
     * @throws IllegalArgumentException if {@code --runtime-config} names an unknown API
     */
    public ResourceCatalog build() {
        checkRuntimeConfig();
        Map<GroupVersionResource, ServedResource> served = new LinkedHashMap<>();
        Map<GroupVersionResource, Resource> virtual = new LinkedHashMap<>();
        List<ResourceCatalog.Group> groups = new ArrayList<>();
        for (Schema.Group group : schema.groups()) {
            Map<String, List<Resource>> versions = new LinkedHashMap<>();
            for (String version : group.versions()) {
                List<Resource> resources = new ArrayList<>();
                for (Resource resource : schema.resources()) {
                    boolean here = resource.name().group().equals(group.name())
                            && resource.name().version().equals(version);
                    if (here && isOn(resource)) {
                        add(resource, served, virtual);
                        resources.add(resource);
                    }
                }
                if (!resources.isEmpty()) {
                    versions.put(version, List.copyOf(resources));
                }
            }
            if (!versions.isEmpty()) {
                String preferred = versions.containsKey(group.preferredVersion())
                        ? group.preferredVersion()
                        : versions.keySet().iterator().next();
                groups.add(new ResourceCatalog.Group(group.name(), preferred,
                        Collections.unmodifiableMap(versions)));
            }
        }
        return new ResourceCatalog(features, new ResourceCatalog.State(List.copyOf(groups), Map.copyOf(served),
                Map.copyOf(virtual), 1));
    }

    private void add(Resource resource, Map<GroupVersionResource, ServedResource> served,
            Map<GroupVersionResource, Resource> virtual) {
        boolean hasStatus = resource.subresources().stream().anyMatch(sub -> sub.name().equals("status"));
        Strategy strategy = strategies.apply(resource.kind(), hasStatus);
        StorageProvider.Stored stored = storages.builtin(resource, strategy);
        if (stored == null) {
            virtual.put(resource.name(), resource);
            return;
        }
        ObjectForm form = form(Schema.builtin(), resource, stored.storedKind(), stored.encoding());
        Conversion conversion = form.conversion();
        served.put(resource.name(),
                new ServedResource(resource, conversion == null ? strategy : conversion.strategy(strategy),
                        stored.storage(), form, null));
    }

    /** Returns the conversion between the stored and the served form of a resource. */
    public static ObjectForm form(Schema schema, Resource resource, GroupVersionKind storedKind,
            StoredKind.Encoding encoding) {
        ObjectType storedType = schema.kind(storedKind);
        Conversion conversion = Conversions.between(storedKind, resource.kind());
        boolean same = storedKind.equals(resource.kind()) || Conversions.sameShape(storedKind, resource.kind());
        if (conversion == null && !same) {
            throw new IllegalStateException("no conversion from " + storedKind + " to " + resource.kind());
        }
        return new ObjectForm(encoding, storedKind, same && conversion == null ? resource.type() : storedType,
                resource.kind(), conversion);
    }

    private boolean isOn(Resource resource) {
        GroupVersionResource name = resource.name();
        Feature gate = GATED.get(name.resource());
        if (gate != null && !features.isEnabled(gate)) {
            return false;
        }
        Boolean own = runtimeConfig.get(name.apiVersion() + "/" + name.resource());
        Boolean version = runtimeConfig.get(name.apiVersion());
        Boolean level = switch (resource.level()) {
            case STABLE -> runtimeConfig.get("api/ga");
            case BETA -> runtimeConfig.get("api/beta");
            case ALPHA -> runtimeConfig.get("api/alpha");
        };
        for (Boolean said : new Boolean[]{own, version, level, runtimeConfig.get("api/all")}) {
            if (said != null) {
                return said;
            }
        }
        return resource.level() == Resource.Level.STABLE;
    }

    private void checkRuntimeConfig() {
        Set<String> known = new HashSet<>(Set.of("api/all", "api/ga", "api/beta", "api/alpha"));
        for (Resource resource : schema.resources()) {
            known.add(resource.name().apiVersion());
            known.add(resource.name().apiVersion() + "/" + resource.name().resource());
        }
        for (String key : runtimeConfig.keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException("--runtime-config: unknown group version or resource: " + key);
            }
        }
    }
}
