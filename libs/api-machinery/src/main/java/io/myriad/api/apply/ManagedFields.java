package io.myriad.api.apply;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.value.JsonValues;
import io.myriad.api.value.Names;
import io.myriad.api.value.Timestamps;

/**
 * Maintains {@code metadata.managedFields} on create, update and patch: which manager owns which fields, in which API
 * version, and since when. The rules are those of apimachinery's {@code managedfields}.
 */
public final class ManagedFields {
    /** Maximum length of a field manager's name, in bytes. */
    public static final int MAX_MANAGER_BYTES = 128;

    private static final String FIELD = "managedFields";

    /** Fields that identify the object and are never owned by a manager. */
    static final FieldSet NEVER_OWNED = FieldSet.ofFields(List.of("apiVersion", "kind", "metadata"))
            .union(FieldSet.ofPath("metadata", "name")).union(FieldSet.ofPath("metadata", "namespace"))
            .union(FieldSet.ofPath("metadata", "creationTimestamp")).union(FieldSet.ofPath("metadata", "selfLink"))
            .union(FieldSet.ofPath("metadata", "uid")).union(FieldSet.ofPath("metadata", "clusterName"))
            .union(FieldSet.ofPath("metadata", "generation")).union(FieldSet.ofPath("metadata", FIELD))
            .union(FieldSet.ofPath("metadata", "resourceVersion"));

    private ManagedFields() {}

    /**
     * Returns the field manager of a request: its {@code fieldManager} parameter, or else the printable characters of
     * its User-Agent up to the first slash, truncated to {@link #MAX_MANAGER_BYTES}.
     */
    public static String managerName(String fieldManager, String userAgent) {
        if (!fieldManager.isEmpty()) {
            return fieldManager;
        }
        int slash = userAgent.indexOf('/');
        int end = slash < 0 ? userAgent.length() : slash;
        StringBuilder name = new StringBuilder(end);
        int bytes = 0;
        for (int i = 0; i < end;) {
            int c = userAgent.codePointAt(i);
            i += Character.charCount(c);
            if (isPrintable(c)) {
                bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
                if (bytes > MAX_MANAGER_BYTES) {
                    break;
                }
                name.appendCodePoint(c);
            }
        }
        return name.toString();
    }

    /** Validates a field manager's name; {@code field} is the path for errors. */
    public static List<FieldError> validateManagerName(String fieldManager, String field) {
        List<FieldError> errors = new ArrayList<>();
        if (fieldManager.getBytes(StandardCharsets.UTF_8).length > MAX_MANAGER_BYTES) {
            errors.add(FieldError.tooLong(field, MAX_MANAGER_BYTES));
        }
        int position = 0;
        for (int i = 0; i < fieldManager.length(); i = fieldManager.offsetByCodePoints(i, 1)) {
            int c = fieldManager.codePointAt(i);
            if (!isPrintable(c)) {
                errors.add(FieldError.invalid(field, fieldManager,
                        "invalid character U+%04X (at position %d)".formatted(c, position)));
            }
            position += c < 0x80 ? 1 : Names.utf8Length(Character.toString(c));
        }
        return errors;
    }

    private static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED,
                    Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                false;
            case Character.SPACE_SEPARATOR -> c == ' ';
            default -> true;
        };
    }

    /**
     * Returns the reason why {@code metadata.managedFields} is invalid, or null if it is valid. If admission has made
     * the entries invalid, the caller must restore the previous ones.
     */
    public static @Nullable String problem(ObjectNode object) {
        try {
            Managers.decode(object.path("metadata").get(FIELD), false);
            return null;
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Updates {@code metadata.managedFields} after a create, update or patch. It must be called after defaulting.
     * Entries sent by the client are used only if they are valid and the request is for the main resource; an empty
     * list, or a single empty entry, clears the managed fields.
     *
     * @param live the stored object, or null on create; not modified
     * @param object the object to store; its managed fields are replaced
     * @param type the type of both objects
     * @param writer the field manager of the request
     * @param versions converts objects to other versions of the kind
     */
    public static void update(@Nullable ObjectNode live, ObjectNode object, ObjectType type, FieldManager writer,
            VersionConverter versions) {
        JsonNode stored = live == null ? null : live.path("metadata").get(FIELD);
        Managers managers = managersOf(stored, object, writer);
        if (!(object.get("metadata") instanceof ObjectNode metadata)) {
            return;
        }
        metadata.remove(FIELD);
        boolean created = live == null || live.path("metadata").path("uid").asString("").isEmpty();
        if (managers.isEmpty() && !created) {
            return;
        }
        try {
            track(managers, withoutManagedFields(live, type), object, type, writer, versions);
            set(object, managers);
        } catch (UntypedException e) {
            // A failure to track ownership must not fail the write: keep the old entries.
            if (stored != null) {
                metadata.set(FIELD, stored);
            }
        }
    }

    private static Managers managersOf(@Nullable JsonNode stored, ObjectNode object, FieldManager writer) {
        JsonNode sent = object.path("metadata").get(FIELD);
        if (writer.subresource().isEmpty() && sent != null && !sent.isNull()) {
            if (sent.isEmpty() || sent.size() == 1 && sent.get(0).isEmpty()) {
                return new Managers();
            }
            Managers valid = decodeOrEmpty(sent, sent.equals(stored));
            if (!valid.isEmpty()) {
                return valid;
            }
        }
        return decodeOrEmpty(stored, true);
    }

    static Managers decodeOrEmpty(@Nullable JsonNode entries, boolean stored) {
        try {
            return Managers.decode(entries, stored);
        } catch (IllegalArgumentException e) {
            return new Managers();
        }
    }

    /** Makes the writer the owner of the fields that differ between {@code live} and {@code object}. */
    static void track(Managers managers, ObjectNode live, ObjectNode object, ObjectType type, FieldManager writer,
            VersionConverter versions) {
        String apiVersion = writer.apiVersion();
        Ownership ownership = new Ownership(managers, writer, versions);
        Ownership.Versioned before = new Ownership.Versioned(live, type, apiVersion);
        ownership.reconcile(before);
        Comparison changes = ownership.take(before,
                new Ownership.Versioned(CanonicalForm.of(object, type), type, apiVersion), null, true);
        FieldSet taken = changes.modified().union(changes.added()).without(writer.reset())
                .difference(NEVER_OWNED);
        if (!taken.isEmpty()) {
            String time = Timestamps.format(writer.time());
            managers.owners().merge(Managers.Id.updater(writer), new Managers.Owned(taken, apiVersion, time),
                    (previous, now) -> previous.with(previous.fields().union(now.fields())).at(time));
        }
        managers.limitUpdaters();
    }

    /**
     * Returns the canonical form of a stored object without its managed fields, or of an empty object if {@code live}
     * is null.
     */
    static ObjectNode withoutManagedFields(@Nullable ObjectNode live, ObjectType type) {
        if (live == null) {
            return CanonicalForm.empty(type);
        }
        if (!(live.get("metadata") instanceof ObjectNode metadata) || !metadata.has(FIELD)) {
            return CanonicalForm.of(live, type);
        }
        ObjectNode copy = live.objectNode().setAll(live);
        ObjectNode rest = metadata.objectNode().setAll(metadata);
        rest.remove(FIELD);
        copy.set("metadata", rest);
        return CanonicalForm.of(copy, type);
    }

    static void set(ObjectNode object, Managers managers) {
        if (object.get("metadata") instanceof ObjectNode metadata) {
            if (managers.isEmpty()) {
                metadata.remove(FIELD);
            } else {
                metadata.set(FIELD, managers.encode());
            }
        }
    }

    /**
     * Restores the timestamps in the managed fields if they are the only change, so that the write becomes a no-op. It
     * must be called last, on the object to store.
     *
     * @param stored the stored object; not modified
     * @param object the object that would replace it
     * @param type the type of both objects
     */
    public static void keepTimes(ObjectNode stored, ObjectNode object, ObjectType type) {
        JsonNode old = stored.path("metadata").path(FIELD);
        JsonNode now = object.path("metadata").path(FIELD);
        // Compare the status first: it is cheap, and most writes change it.
        if (old.size() != now.size() || now.isEmpty()
                || !JsonValues.equal(statusOf(stored, type), statusOf(object, type)) || old.equals(now)) {
            return;
        }
        for (int i = 0; i < now.size(); i++) {
            if (!JsonValues.equal(withoutTime(old.get(i)), withoutTime(now.get(i)))) {
                return;
            }
        }
        if (JsonValues.equal(withoutManagedFields(stored, type), withoutManagedFields(object, type))
                && object.get("metadata") instanceof ObjectNode metadata) {
            metadata.set(FIELD, old.deepCopy());
        }
    }

    private static ObjectNode statusOf(ObjectNode object, ObjectType type) {
        ObjectNode alone = object.objectNode();
        JsonNode status = object.get("status");
        if (status != null) {
            alone.set("status", status);
        }
        return CanonicalForm.of(alone, type);
    }

    private static JsonNode withoutTime(JsonNode entry) {
        ObjectNode copy = ((ObjectNode) entry).objectNode().setAll((ObjectNode) entry);
        copy.remove("time");
        return copy;
    }
}
