package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.Requirement;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.StoredKind;

/** A compiled selection: evaluates cheap conditions first and omits those that always hold. Immutable. */
final class SelectionFilter {
    private final Indexer indexer;
    private final String namespace;
    private final @Nullable String name;
    private final boolean nothing;
    private final boolean withUnreadable;
    private final List<FieldSelector.Requirement> fields;
    private final List<Requirement> labels;

    SelectionFilter(Selection selection, Indexer indexer) {
        this.indexer = indexer;
        String onlyNamespace = selection.namespace();
        String onlyName = null;
        boolean contradiction = selection.labels().isNothing();
        List<FieldSelector.Requirement> rest = new ArrayList<>();
        for (FieldSelector.Requirement requirement : selection.fields().requirements()) {
            if (requirement.equal() && requirement.field().equals(Indexer.NAMESPACE)
                    && !requirement.value().isEmpty()) {
                contradiction |= !onlyNamespace.isEmpty() && !onlyNamespace.equals(requirement.value());
                onlyNamespace = requirement.value();
            } else if (requirement.equal() && requirement.field().equals(Indexer.NAME)) {
                contradiction |= onlyName != null && !onlyName.equals(requirement.value());
                onlyName = requirement.value();
            } else {
                rest.add(requirement);
            }
        }
        this.namespace = onlyNamespace;
        this.name = onlyName;
        this.nothing = contradiction;
        this.withUnreadable = selection.withUnreadable();
        this.fields = List.copyOf(rest);
        this.labels = selection.labels().requirements();
    }

    /** Returns the namespace that the selection is restricted to, or empty for all namespaces. */
    String namespace() {
        return namespace;
    }

    /** Returns the name that the selection is restricted to, or null. */
    @Nullable
    String name() {
        return name;
    }

    /** Whether the selection identifies a single object by namespace and name. */
    boolean isSingle(StoredKind kind) {
        return name != null && (!namespace.isEmpty() || !kind.namespaced());
    }

    /** Whether no object can be selected. */
    boolean isNothing() { return nothing; }

    /** Whether every object of the namespace is selected. */
    boolean isWholeNamespace() {
        return name == null && fields.isEmpty() && labels.isEmpty() && !nothing;
    }

    /** Returns the field requirements, except for exact matches on name and namespace. */
    List<FieldSelector.Requirement> fields() {
        return fields;
    }

    List<Requirement> labels() {
        return labels;
    }

    /** Returns the value that the selector requires a field to equal, or null. */
    @Nullable
    String requiredValue(String field) {
        for (FieldSelector.Requirement requirement : fields) {
            if (requirement.equal() && requirement.field().equals(field)) {
                return requirement.value();
            }
        }
        return null;
    }

    /** Whether this is an unreadable object that may be selected, and the reader does not accept such objects. */
    boolean failsOn(@Nullable CachedObject object) {
        return object instanceof CachedObject.Unreadable && !withUnreadable && matches(object);
    }

    /** The labels and fields of an unreadable object are unknown, so it matches by its namespace and name alone. */
    boolean matches(CachedObject object) {
        if (nothing || !namespace.isEmpty() && !namespace.equals(object.namespace())
                || name != null && !name.equals(object.name())) {
            return false;
        }
        if (object instanceof CachedObject.Unreadable) {
            return true;
        }
        for (int i = 0; i < fields.size(); i++) {
            FieldSelector.Requirement requirement = fields.get(i);
            if (!requirement.matches(indexer.field(object, requirement.field()))) {
                return false;
            }
        }
        for (int i = 0; i < labels.size(); i++) {
            Requirement requirement = labels.get(i);
            if (!requirement.matches(indexer.label(object, requirement.key()))) {
                return false;
            }
        }
        return true;
    }
}
