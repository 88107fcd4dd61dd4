package io.myriad.api.apply;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.ObjectType;

/**
 * Updates field ownership after a write and detects conflicts, like structured-merge-diff's {@code merge.Updater}. Used
 * for one request; modifies managers in place.
 *
 * <p>An update takes ownership of the fields that it adds or changes, and removed fields lose all owners. An apply owns
 * the fields of the configuration; changing a field that another manager owns is a conflict unless forced. Fields that
 * the manager applied before but no longer applies are removed if no other manager owns them.
 */
final class Ownership {
    /** An object with its type and API version. */
    record Versioned(ObjectNode object, ObjectType type, String apiVersion) {}

    private final Managers managers;
    private final FieldManager writer;
    private final VersionConverter versions;

    Ownership(Managers managers, FieldManager writer, VersionConverter versions) {
        this.managers = managers;
        this.writer = writer;
        this.versions = versions;
    }

    /** Reconciles the managers' field sets with the current schema, in which fields may have become atomic. */
    void reconcile(Versioned live) {
        managers.owners().replaceAll((id, owned) -> {
            Versioned there = convert(live, owned.apiVersion());
            return there == null ? owned : owned.with(Trees.reconcile(owned.fields(), there.type));
        });
    }

    /**
     * Removes the fields that a write has changed from the other managers.
     *
     * @param self the applying manager, which keeps its fields; null for an update
     * @return the changes, in the request's API version
     * @throws Conflicts if other managers own changed fields and {@code force} is false; ownership is then unchanged
     */
    Comparison take(Versioned before, Versioned after, Managers.@Nullable Id self, boolean force) {
        Comparison own = compare(before, after);
        Map<String, Comparison> byVersion = new HashMap<>(Map.of(writer.apiVersion(), own));
        Map<Managers.Id, FieldSet> conflicts = new LinkedHashMap<>();
        Map<Managers.Id, FieldSet> removed = new LinkedHashMap<>();
        List<Managers.Id> obsolete = new ArrayList<>();
        managers.owners().forEach((id, owned) -> {
            if (id.equals(self)) {
                return;
            }
            Comparison comparison = byVersion.get(owned.apiVersion());
            if (comparison == null) {
                comparison = compareIn(owned.apiVersion(), before, after);
                if (comparison == null) {
                    obsolete.add(id);
                    return;
                }
                byVersion.put(owned.apiVersion(), comparison);
            }
            FieldSet taken = owned.fields().intersection(comparison.modified().union(comparison.added()));
            if (!taken.isEmpty()) {
                conflicts.put(id, taken);
            }
            removed.put(id, comparison.removed());
        });
        if (!force && !conflicts.isEmpty()) {
            throw new Conflicts(conflicts);
        }
        obsolete.forEach(managers.owners()::remove);
        conflicts.forEach(this::takeAway);
        removed.forEach(this::takeAway);
        managers.owners().values().removeIf(owned -> owned.fields().isEmpty());
        return own;
    }

    private void takeAway(Managers.Id id, FieldSet fields) {
        managers.owners().computeIfPresent(id, (same, owned) -> owned.with(owned.fields().difference(fields)));
    }

    private Comparison compare(Versioned before, Versioned after) {
        return Comparison.of(withoutResetSpec(before.object), withoutResetSpec(after.object), before.type)
                .without(writer.reset());
    }

    /** Saves a write of the status from comparing the spec, which is most of a workload and cannot change. */
    private ObjectNode withoutResetSpec(ObjectNode object) {
        if (!writer.reset().has("spec") || !object.has("spec")) {
            return object;
        }
        ObjectNode rest = object.objectNode().setAll(object);
        rest.remove("spec");
        return rest;
    }

    private @Nullable Comparison compareIn(String apiVersion, Versioned before, Versioned after) {
        Versioned old = convert(before, apiVersion);
        Versioned now = convert(after, apiVersion);
        return old == null || now == null ? null : compare(old, now);
    }

    /** Converts the object to an API version; returns null if that version does not exist. */
    private @Nullable Versioned convert(Versioned object, String apiVersion) {
        if (object.apiVersion.equals(apiVersion)) {
            return object;
        }
        VersionConverter.Versioned converted = versions.convert(object.object, apiVersion);
        return converted == null
                ? null
                : new Versioned(CanonicalForm.of(converted.object(), converted.type()), converted.type(), apiVersion);
    }

    /**
     * Removes the fields that the manager no longer applies, unless other managers own them.
     *
     * @param merged the object with the configuration merged in
     * @param last the fields that the manager applied before
     */
    Versioned prune(Versioned merged, Managers.Owned last) {
        if (last.fields().isEmpty()) {
            return merged;
        }
        Versioned full = convert(merged, last.apiVersion());
        if (full == null) {
            return merged;
        }
        FieldSet lastFields = Trees.withNamedFields(last.fields(), full.type);
        Versioned pruned = addBackOwned(full, remove(full, lastFields));
        Versioned comparable = convert(pruned, full.apiVersion);
        if (comparable == null) {
            return merged;
        }
        // Remove only fields that this manager owned, even if pruning dropped others with them.
        FieldSet gone = named(full).difference(named(comparable)).intersection(lastFields);
        Versioned result = convert(remove(full, gone), writer.apiVersion());
        return result == null ? merged : result;
    }

    /**
     * Restores the pruned fields that any manager still owns, for each API version in turn, starting with that of
     * {@code pruned}.
     */
    private Versioned addBackOwned(Versioned merged, Versioned pruned) {
        Map<String, FieldSet> ownedByVersion = new LinkedHashMap<>();
        ownedByVersion.put(pruned.apiVersion, FieldSet.EMPTY);
        for (Managers.Owned owned : managers.owners().values()) {
            ownedByVersion.merge(owned.apiVersion(), owned.fields(), FieldSet::union);
        }
        Versioned full = merged;
        Versioned rest = pruned;
        for (Map.Entry<String, FieldSet> owned : ownedByVersion.entrySet()) {
            Versioned fullThere = convert(full, owned.getKey());
            Versioned restThere = convert(rest, owned.getKey());
            if (fullThere != null && restThere != null) {
                FieldSet keep = named(restThere).union(Trees.withNamedFields(owned.getValue(), fullThere.type));
                full = fullThere;
                rest = remove(fullThere, named(fullThere).difference(keep));
            }
        }
        return rest;
    }

    private static Versioned remove(Versioned object, FieldSet fields) {
        return new Versioned(Trees.remove(object.object, fields, object.type), object.type, object.apiVersion);
    }

    private static FieldSet named(Versioned object) {
        return Trees.withNamedFields(Fields.of(object.object, object.type), object.type);
    }

    /**
     * Thrown when an apply changes fields that other managers own. It has no stack trace, because it becomes a
     * response.
     */
    static final class Conflicts extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Map<Managers.Id, FieldSet> fields;

        Conflicts(Map<Managers.Id, FieldSet> fields) {
            super("conflicts", null, false, false);
            this.fields = fields;
        }

        /** Returns the conflicting fields by manager. */
        Map<Managers.Id, FieldSet> fields() {
            return fields;
        }
    }
}
