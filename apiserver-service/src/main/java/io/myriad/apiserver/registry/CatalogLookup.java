package io.myriad.apiserver.registry;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;
import io.myriad.apiserver.storage.Selection;

/**
 * Reads objects of any served resource for authentication, authorization and admission. Resources that are not served
 * have no objects.
 */
public final class CatalogLookup implements ObjectLookup {
    private final Supplier<ResourceCatalog.State> catalog;

    public CatalogLookup(Supplier<ResourceCatalog.State> catalog) {
        this.catalog = catalog;
    }

    @Override
    public @Nullable ObjectNode cached(GroupVersionResource resource, String namespace, String name) {
        return get(resource, namespace, name, "0");
    }

    @Override
    public @Nullable ObjectNode current(GroupVersionResource resource, String namespace, String name) {
        return get(resource, namespace, name, "");
    }

    private @Nullable ObjectNode get(GroupVersionResource resource, String namespace, String name, String version) {
        ServedResource served = catalog.get().served(resource);
        if (served == null) {
            return null;
        }
        CachedObject object = served.storage().get(namespace, name, version);
        return object == null ? null : served.form().decodeLazily(object);
    }

    @Override
    public List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value) {
        return select(resource, namespace, field, value, false);
    }

    @Override
    public List<ObjectNode> selectReadable(GroupVersionResource resource, String namespace, String field,
            String value) {
        return select(resource, namespace, field, value, true);
    }

    private List<ObjectNode> select(GroupVersionResource resource, String namespace, String field, String value,
            boolean skipsUnreadable) {
        ServedResource served = catalog.get().served(resource);
        if (served == null) {
            return List.of();
        }
        FieldSelector fields = field.isEmpty() ? FieldSelector.everything() : FieldSelector.parse(field + "=" + value);
        return list(served, new Selection(namespace, LabelSelector.everything(), fields, skipsUnreadable)).stream()
                .filter(object -> !(object instanceof CachedObject.Unreadable)).map(served.form()::decodeLazily)
                .toList();
    }

    @Override
    public <T> @Nullable T summary(GroupVersionResource resource, String namespace, String name,
            ObjectLookup.Summaries<T> summaries) {
        ServedResource served = catalog.get().served(resource);
        CachedObject object = served == null ? null : served.storage().get(namespace, name, "0");
        return served == null || object == null ? null : summaries.of(object, served.form()::decodeLazily);
    }

    @Override
    public <T> List<T> summaries(GroupVersionResource resource, String namespace, LabelSelector selector,
            ObjectLookup.Summaries<T> summaries) {
        ServedResource served = catalog.get().served(resource);
        if (served == null) {
            return List.of();
        }
        return list(served, new Selection(namespace, selector, FieldSelector.everything())).stream()
                .map(object -> summaries.of(object, served.form()::decodeLazily)).toList();
    }

    private static List<CachedObject> list(ServedResource served, Selection selection) {
        return served.storage().list(new ListQuery(selection, "0", VersionMatch.UNSET, 0, "")).items();
    }
}
