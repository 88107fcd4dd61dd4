package io.myriad.api.apply;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.patch.ClientSideApply;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.value.JsonValues;
import io.myriad.api.value.Timestamps;

/**
 * Server-side apply: merges an applied configuration into the stored object and records its manager as the owner of
 * the applied fields. See {@link Ownership} for the rules.
 */
public final class ServerSideApply {
    private static final String BEFORE_FIRST_APPLY = "before-first-apply";
    private static final String KUBECTL = "kubectl";
    /** The limit on the total size of an object's annotations. */
    private static final int MAX_ANNOTATION_CHARACTERS = 256 * 1024;

    private ServerSideApply() {}

    /**
     * Applies a configuration and returns the resulting object with its managed fields. The result may contain nulls,
     * like a configuration, so it must be decoded by type and defaulted before it is stored. It shares no nodes with
     * the arguments.
     *
     * @param live the stored object, or null to create one; not modified
     * @param configuration the applied configuration, with {@code apiVersion} and {@code kind}; not modified
     * @param kind the kind of the requested resource
     * @param type the type of both objects
     * @param writer the field manager of the request
     * @param force whether to take over conflicting fields from other managers
     * @param versions converts objects to other versions of the kind
     * @throws StatusException 400 if the configuration is of another kind or does not match its type; 409 with a cause
     *         for each conflicting field if {@code force} is false
     */
    public static ObjectNode apply(@Nullable ObjectNode live, ObjectNode configuration, GroupVersionKind kind,
            ObjectType type, FieldManager writer, boolean force, VersionConverter versions) {
        check(configuration, kind, type);
        Request request = new Request(live, configuration, type, writer, versions);
        ObjectNode result;
        try {
            result = request.run(force);
        } catch (Ownership.Conflicts e) {
            Map<Managers.Id, FieldSet> remaining = writer.manager().equals(KUBECTL) && live != null
                    ? without(e.fields(), lastAppliedFields(live, type, writer.apiVersion()))
                    : e.fields();
            if (!remaining.isEmpty()) {
                throw conflict(remaining);
            }
            result = request.run(true);
        } catch (UntypedException e) {
            throw new StatusException(Status.badRequest("failed to merge config: " + e.getMessage()));
        }
        if (writer.manager().equals(KUBECTL)) {
            updateLastApplied(result, configuration);
        }
        return result;
    }

    private static void check(ObjectNode configuration, GroupVersionKind kind, ObjectType type) {
        String apiVersion = configuration.path("apiVersion").asString("");
        if (!apiVersion.equals(kind.apiVersion()) || !configuration.path("kind").asString("").equals(kind.kind())) {
            throw new StatusException(Status.badRequest("invalid object type: " + apiVersion + ", Kind="
                    + configuration.path("kind").asString("")));
        }
        JsonNode metadata = configuration.path("metadata");
        JsonNode managedFields = metadata.path("managedFields");
        if (!managedFields.isMissingNode() && !managedFields.isNull()) {
            throw new StatusException(Status.badRequest("metadata.managedFields must be nil"));
        }
        try {
            Fields.check(configuration, type);
        } catch (UntypedException e) {
            throw new StatusException(Status.badRequest("failed to create typed patch object ("
                    + metadata.path("namespace").asString("") + "/" + metadata.path("name").asString("") + "; "
                    + apiVersion + ", Kind=" + kind.kind() + "): " + e.getMessage()));
        }
    }

    /** An apply request, which may be retried with force. */
    private record Request(@Nullable ObjectNode stored, ObjectNode configuration, ObjectType type, FieldManager writer,
            VersionConverter versions) {

        ObjectNode run(boolean force) {
            ObjectNode live = ManagedFields.withoutManagedFields(stored, type);
            Managers managers = stored == null
                    ? new Managers()
                    : ManagedFields.decodeOrEmpty(stored.path("metadata").get("managedFields"), true);
            if (managers.isEmpty() && stored != null) {
                ManagedFields.track(managers, CanonicalForm.empty(type), live, type, writer.named(BEFORE_FIRST_APPLY),
                        versions);
            }
            Ownership ownership = new Ownership(managers, writer, versions);
            Ownership.Versioned before = new Ownership.Versioned(live, type, writer.apiVersion());
            ownership.reconcile(before);
            Managers.Id self = Managers.Id.applier(writer);
            Managers.Owned last = managers.owners().get(self);
            FieldSet fields = Fields.of(configuration, type).without(writer.reset());
            String lastTime = last == null ? null : last.time();
            managers.owners().put(self, new Managers.Owned(fields, writer.apiVersion(), lastTime));

            Ownership.Versioned merged = new Ownership.Versioned(Trees.merge(live, configuration, type), type,
                    writer.apiVersion());
            Ownership.Versioned after = last == null || isAppliedAgain(last, fields)
                    ? merged
                    : ownership.prune(merged, last);
            ownership.take(before, after, self, force);

            boolean changed = !JsonValues.equal(live, after.object());
            String time = changed ? Timestamps.format(writer.time()) : lastTime;
            managers.owners().computeIfPresent(self, (same, owned) -> {
                FieldSet kept = owned.fields().difference(ManagedFields.NEVER_OWNED);
                if (last != null && last.apiVersion().equals(owned.apiVersion()) && last.fields().equals(kept)) {
                    return last.at(time); // It is encoded already.
                }
                return kept.isEmpty() ? null : new Managers.Owned(kept, owned.apiVersion(), time);
            });
            return withManagers(changed ? after.object() : live, managers);
        }

        /** Whether a configuration has all fields of the manager's previous one, so that none has to be removed. */
        private boolean isAppliedAgain(Managers.Owned last, FieldSet fields) {
            return last.apiVersion().equals(writer.apiVersion()) && last.fields().difference(fields).isEmpty();
        }

        private static ObjectNode withManagers(ObjectNode object, Managers managers) {
            ObjectNode result = object.deepCopy();
            if (!(result.get("metadata") instanceof ObjectNode)) {
                result.putObject("metadata");
            }
            ManagedFields.set(result, managers);
            return result;
        }
    }

    private static StatusException conflict(Map<Managers.Id, FieldSet> conflicts) {
        List<Status.Cause> causes = new ArrayList<>();
        TreeMap<String, List<String>> byManager = new TreeMap<>();
        conflicts.forEach((id, fields) -> {
            byManager.computeIfAbsent(id.text(), manager -> new ArrayList<>()).addAll(fields.paths());
            for (String path : fields.paths()) {
                causes.add(new Status.Cause("FieldManagerConflict", "conflict with " + id.text(), path));
            }
        });
        StringBuilder message = new StringBuilder("Apply failed with ").append(causes.size());
        if (causes.size() == 1) {
            message.append(" conflict: ").append(causes.getFirst().message()).append(": ")
                    .append(causes.getFirst().field());
        } else {
            message.append(" conflicts: ");
            byManager.forEach((manager, paths) -> {
                message.append(byManager.firstKey().equals(manager) ? "" : "\n").append("conflicts with ")
                        .append(manager).append(':');
                paths.forEach(path -> message.append("\n- ").append(path));
            });
        }
        return new StatusException(new Status(StatusReason.CONFLICT.code(), StatusReason.CONFLICT, message.toString(),
                new Status.Details("", "", "", "", causes, 0)));
    }

    private static Map<Managers.Id, FieldSet> without(Map<Managers.Id, FieldSet> conflicts, FieldSet allowed) {
        Map<Managers.Id, FieldSet> remaining = new LinkedHashMap<>();
        conflicts.forEach((id, fields) -> {
            FieldSet rest = fields.difference(allowed);
            if (!rest.isEmpty()) {
                remaining.put(id, rest);
            }
        });
        return remaining;
    }

    /**
     * Returns the fields in kubectl's last-applied-configuration annotation that are unchanged in the live object. A
     * client that migrates to server-side apply may take them over without force.
     */
    private static FieldSet lastAppliedFields(ObjectNode live, ObjectType type, String apiVersion) {
        String text = live.path("metadata").path("annotations").path(ClientSideApply.ANNOTATION).asString("");
        try {
            if (text.isEmpty() || !(JsonMapper.shared().readTree(text) instanceof ObjectNode lastApplied)
                    || !lastApplied.path("apiVersion").asString("").equals(apiVersion)) {
                return FieldSet.EMPTY;
            }
            Comparison comparison = Comparison.of(lastApplied, ManagedFields.withoutManagedFields(live, type), type);
            return Fields.of(lastApplied, type).difference(comparison.modified()).difference(comparison.added())
                    .difference(comparison.removed());
        } catch (JacksonException | UntypedException e) {
            return FieldSet.EMPTY;
        }
    }

    /**
     * Updates the last-applied-configuration annotation, if the object has one, so that client-side apply keeps
     * working.
     */
    private static void updateLastApplied(ObjectNode result, ObjectNode configuration) {
        if (!(result.path("metadata").get("annotations") instanceof ObjectNode annotations)
                || annotations.path(ClientSideApply.ANNOTATION).asString("").isEmpty()) {
            return;
        }
        ObjectNode applied = configuration.deepCopy();
        if (applied.path("metadata").get("annotations") instanceof ObjectNode own) {
            own.remove(ClientSideApply.ANNOTATION);
        }
        ObjectNode changed = annotations.deepCopy();
        changed.put(ClientSideApply.ANNOTATION, ClientSideApply.annotationValue(applied));
        int characters = 0;
        for (Map.Entry<String, JsonNode> annotation : changed.properties()) {
            characters += annotation.getKey().length() + annotation.getValue().asString("").length();
        }
        if (characters > MAX_ANNOTATION_CHARACTERS) {
            changed.remove(ClientSideApply.ANNOTATION);
        }
        ((ObjectNode) result.get("metadata")).set("annotations", changed);
    }
}
