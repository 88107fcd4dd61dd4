package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.bootstrap.ObjectWriter;
import io.myriad.apiserver.kind.strategy.Strategy;

/** Writes objects on behalf of the server itself through the registry. */
public final class RegistryWriter implements ObjectWriter {
    /** The loopback user as which the server writes. */
    public static final User SERVER = new User("system:apiserver", "",
            List.of("system:masters", "system:authenticated"), Map.of());

    private static final String MANAGER = "kube-apiserver";

    private final Supplier<ResourceCatalog.State> catalog;
    private final Registry registry;

    public RegistryWriter(Supplier<ResourceCatalog.State> catalog, Registry registry) {
        this.catalog = catalog;
        this.registry = registry;
    }

    @Override
    public void create(GroupVersionResource resource, String namespace, ObjectNode object) {
        registry.create(served(resource), object, request("create", namespace, "", ""));
    }

    @Override
    public void update(GroupVersionResource resource, String namespace, ObjectNode object) {
        registry.update(served(resource), Strategy.Target.MAIN, object,
                request("update", namespace, Metadata.of(object).name(), ""));
    }

    @Override
    public void updateStatus(GroupVersionResource resource, String namespace, ObjectNode object) {
        registry.update(served(resource), Strategy.Target.STATUS, object,
                request("update", namespace, Metadata.of(object).name(), "status"));
    }

    @Override
    public void applyStatus(GroupVersionResource resource, ObjectNode part, String manager) {
        registry.patch(served(resource), Strategy.Target.STATUS, PatchType.APPLY,
                part.toString().getBytes(StandardCharsets.UTF_8), true,
                request("patch", "", Metadata.of(part).name(), "status", manager));
    }

    @Override
    public void delete(GroupVersionResource resource, String namespace, String name) {
        registry.delete(served(resource), request("delete", namespace, name, ""), DeleteOptions.NONE);
    }

    /** Deletes a cluster-scoped object; throws a StatusException (Conflict) if it has another resource version. */
    public void deleteVersion(GroupVersionResource resource, String name, long resourceVersion) {
        registry.delete(served(resource), request("delete", "", name, ""),
                new DeleteOptions(null, null, Long.toString(resourceVersion), null, null, false));
    }

    private ServedResource served(GroupVersionResource resource) {
        ServedResource served = catalog.get().served(resource);
        if (served == null) {
            throw new IllegalStateException(resource + " is not served");
        }
        return served;
    }

    private static WriteRequest request(String verb, String namespace, String name, String subresource) {
        return request(verb, namespace, name, subresource, MANAGER);
    }

    private static WriteRequest request(String verb, String namespace, String name, String subresource,
            String manager) {
        return new WriteRequest(SERVER, verb, namespace, name, subresource, manager, false, FieldValidation.IGNORE,
                warning -> {});
    }
}
