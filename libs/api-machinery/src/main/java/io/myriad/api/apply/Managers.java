package io.myriad.api.apply;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/** The decoded {@code metadata.managedFields} of an object. Not thread-safe. */
final class Managers {
    /** Maximum number of managers with operation Update. The oldest entries beyond it are merged. */
    static final int MAX_UPDATERS = 10;
    private static final String OLD_UPDATERS = "ancient-changes";
    private static final String APPLY = "Apply";
    private static final String UPDATE = "Update";
    private static final Comparator<Map.Entry<Id, Owned>> ENTRY_ORDER = Comparator
            .comparing((Map.Entry<Id, Owned> entry) -> !entry.getKey().applied)
            .thenComparing(entry -> sortableTime(entry.getValue()))
            .thenComparing(entry -> entry.getKey().manager).thenComparing(entry -> entry.getValue().apiVersion)
            .thenComparing(entry -> entry.getKey().subresource);

    /**
     * The identity of a managed fields entry: manager name, operation (Apply or Update), subresource and, for Update,
     * the API version.
     */
    record Id(String manager, boolean applied, String apiVersion, String subresource) {
        static Id updater(FieldManager writer) {
            return new Id(writer.manager().isEmpty() ? "unknown" : writer.manager(), false, writer.apiVersion(),
                    writer.subresource());
        }

        static Id applier(FieldManager writer) {
            return new Id(writer.manager().isEmpty() ? "unknown" : writer.manager(), true, "", writer.subresource());
        }

        /** Formats the manager for conflict messages. */
        String text() {
            return '"' + manager + '"' + (subresource.isEmpty() ? "" : " with subresource \"" + subresource + '"')
                    + (applied ? "" : " using " + apiVersion);
        }
    }

    /**
     * The fields that a manager owns.
     *
     * @param fields the owned fields
     * @param apiVersion the API version that the field paths refer to
     * @param time the manager's last change as an RFC 3339 timestamp; null if unknown
     * @param written the original {@code fieldsV1} if it came from a stored object, so that it need not be encoded
     *         again; not modified
     */
    record Owned(FieldSet fields, String apiVersion, @Nullable String time, @Nullable JsonNode written) {
        Owned(FieldSet fields, String apiVersion, @Nullable String time) {
            this(fields, apiVersion, time, null);
        }

        Owned with(FieldSet others) {
            return others == fields ? this : new Owned(others, apiVersion, time);
        }

        Owned at(@Nullable String newTime) {
            return new Owned(fields, apiVersion, newTime, written);
        }

        JsonNode fieldsV1() {
            return written != null ? written : FieldsV1.of(fields);
        }
    }

    private final Map<Id, Owned> owners = new LinkedHashMap<>();

    Map<Id, Owned> owners() {
        return owners;
    }

    boolean isEmpty() { return owners.isEmpty(); }

    /**
     * Decodes {@code metadata.managedFields}.
     *
     * @param stored whether the entries come from a stored object and not from a client
     * @throws IllegalArgumentException with the reason, if an entry is invalid
     */
    static Managers decode(@Nullable JsonNode entries, boolean stored) {
        Managers managers = new Managers();
        if (entries == null) {
            return managers;
        }
        for (int i = 0; i < entries.size(); i++) {
            JsonNode entry = entries.get(i);
            String operation = entry.path("operation").asString("");
            if (!operation.equals(APPLY) && !operation.equals(UPDATE)) {
                throw new IllegalArgumentException("operation must be `Apply` or `Update`");
            }
            String apiVersion = entry.path("apiVersion").asString("");
            if (apiVersion.isEmpty()) {
                throw new IllegalArgumentException("apiVersion must not be empty");
            }
            String fieldsType = entry.path("fieldsType").asString("");
            if (!fieldsType.equals("FieldsV1")) {
                throw new IllegalArgumentException(fieldsType.isEmpty()
                        ? "missing fieldsType in managed fields entry " + i
                        : "invalid fieldsType \"" + fieldsType + "\" in managed fields entry " + i);
            }
            boolean applied = operation.equals(APPLY);
            JsonNode fields = entry.get("fieldsV1");
            boolean empty = fields == null || fields.isNull();
            managers.owners.put(
                    new Id(entry.path("manager").asString(""), applied, applied ? "" : apiVersion,
                            entry.path("subresource").asString("")),
                    new Owned(empty ? FieldSet.EMPTY : FieldsV1.parse(fields), apiVersion,
                            entry.path("time").stringValue(null), stored && !empty ? fields : null));
        }
        return managers;
    }

    /** Encodes the managers as {@code metadata.managedFields}: Apply entries first, then by time and name. */
    ArrayNode encode() {
        List<Map.Entry<Id, Owned>> sorted = new ArrayList<>(owners.entrySet());
        sorted.sort(ENTRY_ORDER);
        ArrayNode entries = JsonNodes.FACTORY.arrayNode(sorted.size());
        for (Map.Entry<Id, Owned> owner : sorted) {
            ObjectNode entry = entries.addObject();
            entry.put("manager", owner.getKey().manager);
            entry.put("operation", owner.getKey().applied ? APPLY : UPDATE);
            entry.put("apiVersion", owner.getValue().apiVersion);
            if (owner.getValue().time != null) {
                entry.put("time", owner.getValue().time);
            }
            entry.put("fieldsType", "FieldsV1");
            entry.set("fieldsV1", owner.getValue().fieldsV1());
            if (!owner.getKey().subresource.isEmpty()) {
                entry.put("subresource", owner.getKey().subresource);
            }
        }
        return entries;
    }

    /** Returns the timestamp as a sort key. Timestamps have a fixed format, so they sort as strings. */
    private static String sortableTime(Owned owned) {
        return owned.time == null ? "" : owned.time;
    }

    /** Merges the oldest Update entries of each API version until at most {@link #MAX_UPDATERS} remain. */
    void limitUpdaters() {
        List<Id> updaters = new ArrayList<>();
        for (Id id : owners.keySet()) {
            if (!id.applied) {
                updaters.add(id);
            }
        }
        int count = updaters.size();
        if (count <= MAX_UPDATERS) {
            return;
        }
        updaters.sort(Comparator.comparing((Id id) -> sortableTime(owned(id))).thenComparing(Id::manager)
                .thenComparing(Id::apiVersion).thenComparing(Id::subresource));
        Map<String, Id> firstOfVersion = new HashMap<>();
        for (Id id : updaters) {
            if (count <= MAX_UPDATERS) {
                return;
            }
            Owned owned = owned(id);
            Id first = firstOfVersion.putIfAbsent(owned.apiVersion, id);
            if (first != null) {
                Id bucket = new Id(OLD_UPDATERS, false, owned.apiVersion, "");
                Owned gathered = owners.containsKey(bucket) ? owned(bucket) : owned(first);
                if (!owners.containsKey(bucket)) {
                    owners.remove(first);
                }
                owners.remove(id);
                owners.put(bucket, new Owned(owned.fields.union(gathered.fields), owned.apiVersion, owned.time));
                count--;
            }
        }
    }

    private Owned owned(Id id) {
        Owned owned = owners.get(id);
        if (owned == null) {
            throw new IllegalStateException("no such manager: " + id);
        }
        return owned;
    }
}
