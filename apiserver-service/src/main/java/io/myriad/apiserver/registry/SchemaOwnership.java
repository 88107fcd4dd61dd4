package io.myriad.apiserver.registry;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.apply.FieldManager;
import io.myriad.api.apply.FieldSet;
import io.myriad.api.apply.ManagedFields;
import io.myriad.api.apply.ServerSideApply;
import io.myriad.api.apply.VersionConverter;
import io.myriad.apiserver.kind.strategy.Strategy;

/** Maintains managed fields according to the schema of the kind. */
public final class SchemaOwnership implements FieldOwnership {
    private final Supplier<ResourceCatalog.State> catalog;
    private final InstantSource clock;
    /** Cached field sets by their paths, which are constants of the strategies. */
    private final Map<Set<String>, FieldSet> resetFields = new ConcurrentHashMap<>();

    /** @param catalog the served resources, for converting between versions of a kind */
    public SchemaOwnership(Supplier<ResourceCatalog.State> catalog, InstantSource clock) {
        this.catalog = catalog;
        this.clock = clock;
    }

    @Override
    public void recordUpdate(ServedResource resource, @Nullable ObjectNode live, ObjectNode object,
            WriteRequest request) {
        ManagedFields.update(live, object, resource.type(), writer(resource, request), versions(resource));
    }

    @Override
    public ObjectNode apply(ServedResource resource, @Nullable ObjectNode live, ObjectNode configuration,
            boolean force, WriteRequest request) {
        ObjectNode merged = ServerSideApply.apply(live, configuration, resource.kind(), resource.type(),
                writer(resource, request), force, versions(resource));
        return resource.readApplied(merged);
    }

    @Override
    public void ignoreTimes(ServedResource resource, ObjectNode object, ObjectNode old) {
        ManagedFields.keepTimes(old, object, resource.type());
    }

    private FieldManager writer(ServedResource resource, WriteRequest request) {
        return new FieldManager(request.manager(), resource.kind().apiVersion(), request.subresource(),
                reset(resource.strategy(), request.subresource()), clock.instant().truncatedTo(ChronoUnit.SECONDS));
    }

    private FieldSet reset(Strategy strategy, String subresource) {
        Set<String> paths = switch (subresource) {
            case "status" -> strategy.resetFields(Strategy.Target.STATUS);
            case "approval" -> Set.of("spec", "status.certificate");
            // For these subresources upstream records ownership of all fields sent, even those that it ignores.
            case "ephemeralcontainers", "resize" -> Set.of();
            default -> strategy.resetFields(Strategy.Target.MAIN);
        };
        return resetFields.computeIfAbsent(paths, FieldSet::ofPaths);
    }

    /** Returns the version converter. Entries written through another API group, as for Events, are dropped. */
    private VersionConverter versions(ServedResource resource) {
        return (object, apiVersion) -> {
            GroupVersionKind wanted = GroupVersionKind.of(apiVersion, resource.kind().kind());
            if (!wanted.group().equals(resource.kind().group())) {
                return null;
            }
            ServedResource other = catalog.get().served(
                    new GroupVersionResource(wanted.group(), wanted.version(), resource.name().resource()));
            if (other == null || other.storage() != resource.storage()) {
                return null;
            }
            return new VersionConverter.Versioned(other.form().convert(object.deepCopy(), resource.form()),
                    other.type());
        };
    }
}
