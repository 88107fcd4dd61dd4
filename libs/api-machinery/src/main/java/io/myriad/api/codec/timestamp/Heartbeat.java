package io.myriad.api.codec.timestamp;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.FieldPath;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.codec.ResourceVersionSplice;
import io.myriad.api.codec.WireReader;
import io.myriad.api.codec.WireView;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.value.Timestamps;

/**
 * A fast path for status patches that change only the {@code lastHeartbeatTime} of conditions, which kubelets send
 * every few minutes. It edits the encoded object in place, after checking that all other fields of the patch already
 * have their values.
 *
 * <p>The result equals that of a full strategic merge patch. This requires the field manager to be the sole owner of
 * those timestamps already, so that only its own time changes in the managed fields. Thread-safe.
 */
public final class Heartbeat {
    private static final String STATUS = "status";
    private static final String CONDITIONS = "conditions";
    private static final String ORDER = "$setElementOrder/" + CONDITIONS;
    private static final String TYPE = "type";
    private static final String TIME = "lastHeartbeatTime";
    private static final byte[] OWNED_STATUS = ascii("f:" + STATUS);
    private static final byte[] OWNED_CONDITIONS = ascii("f:" + CONDITIONS);
    private static final byte[] OWNED_TIME = ascii("f:" + TIME);

    private final ObjectType type;
    private final ObjectType status;
    private final ObjectType condition;
    /** The protobuf field numbers of {@code status.conditions}. */
    private final int[] path;
    private final int time;

    /** @param type the type of the object, which must have {@code status.conditions[].lastHeartbeatTime} */
    public Heartbeat(ObjectType type) {
        FieldPath conditions = FieldPath.of(type, STATUS, CONDITIONS);
        this.type = type;
        this.status = structure(FieldPath.of(type, STATUS).field().shape());
        this.condition = structure(conditions.field().shape());
        this.path = conditions.numbers();
        this.time = FieldPath.of(condition, TIME).numbers()[0];
    }

    /** Returns the struct type of a field, or of its list elements. */
    private static ObjectType structure(Shape shape) {
        return switch (shape) {
            case Shape.Structure structure -> structure.type();
            case Shape.ListOf list -> structure(list.element());
            case Shape.Scalar scalar -> throw new IllegalArgumentException(scalar + " has no fields");
            case Shape.MapOf map -> throw new IllegalArgumentException(map + " has no fields");
            case Shape.Any any -> throw new IllegalArgumentException("not known by its fields");
        };
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Applies a patch if it is only a heartbeat.
     *
     * @param stored the object's protobuf message, with its resourceVersion
     * @param patch a strategic merge patch of the status
     * @param manager the field manager of the request
     * @param apiVersion the API version of the request
     * @param now the time of the write
     * @return the message to store, without a resourceVersion; null if the patch changes other fields, or nothing
     */
    public byte @Nullable [] apply(byte[] stored, ObjectNode patch, String manager, String apiVersion, Instant now) {
        if (patch.size() != 1 || !(patch.get(STATUS) instanceof ObjectNode patched)
                || !(patched.get(CONDITIONS) instanceof ArrayNode patchedConditions)
                || !leavesOtherFieldsUnchanged(stored, patched)) {
            return null;
        }
        byte[] renewed = stored.clone();
        List<String> types = renewTimes(renewed, patchedConditions, patched.get(ORDER));
        return !types.isEmpty() && renewManager(renewed, types, manager, apiVersion, now)
                ? ResourceVersionSplice.protobuf(renewed, 0, renewed.length, 0)
                : null;
    }

    /** Whether the patch leaves all status fields other than the conditions unchanged. */
    private boolean leavesOtherFieldsUnchanged(byte[] stored, ObjectNode patch) {
        ObjectView object = ObjectView.of(stored, type).at(STATUS);
        for (Map.Entry<String, JsonNode> patched : patch.properties()) {
            String name = patched.getKey();
            Field field = status.field(name);
            String key = field == null ? null : field.patchMergeKey();
            if (!name.equals(CONDITIONS) && !name.equals(ORDER)
                    && !(key == null
                            ? object.at(name).tree().equals(patched.getValue())
                            : isAlreadyMerged(patched.getValue(), object.at(name).tree(), key))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether merging elements into a list leaves it unchanged. A list with duplicate merge keys would change, because
     * the duplicates are merged.
     */
    private static boolean isAlreadyMerged(JsonNode elements, JsonNode list, String key) {
        if (!areUnique(list, key)) {
            return false;
        }
        int at = 0;
        for (JsonNode element : elements) {
            while (at < list.size() && !list.get(at).path(key).equals(element.path(key))) {
                at++;
            }
            if (at == list.size() || !list.get(at++).equals(element)) {
                return false;
            }
        }
        return elements.isArray();
    }

    private static boolean areUnique(JsonNode list, String key) {
        return list.valueStream().map(element -> element.path(key)).distinct().count() == list.size();
    }

    /**
     * Sets the heartbeat times of the conditions in the encoded object.
     *
     * @param order the patch's {@code $setElementOrder} for the conditions, or null
     * @return the types of the conditions whose time has changed; empty if the patch also changes anything else
     */
    private List<String> renewTimes(byte[] object, ArrayNode patchedConditions, @Nullable JsonNode order) {
        Map<String, JsonNode> byType = new LinkedHashMap<>();
        patchedConditions
                .forEach(patchedCondition -> byType.put(patchedCondition.path(TYPE).stringValue(""), patchedCondition));
        List<String> renewed = new ArrayList<>(patchedConditions.size());
        ArrayNode types = patchedConditions.arrayNode();
        List<String> met = new ArrayList<>(patchedConditions.size());
        long place = WireReader.locate(object, 0, object.length, path[0]);
        WireReader wire = new WireReader(object, place < 0 ? 0 : (int) (place >>> 32), place < 0 ? 0 : (int) place);
        while (wire.next()) {
            if (wire.fieldNumber() != path[1]) {
                continue;
            }
            ObjectView before = new WireView(object, wire.offset(), wire.length(), condition);
            String name = before.at(TYPE).text();
            types.addObject().put(TYPE, name);
            JsonNode patchedCondition = byType.get(name);
            if (patchedCondition == null) {
                continue;
            }
            met.add(name);
            long old = WireReader.locate(object, wire.offset(), wire.length(), time);
            TimeMessage now = time(patchedCondition);
            if (old < 0 || now == null || !changesOnlyHeartbeat(patchedCondition, before)) {
                return List.of();
            }
            if (!now.equals(TimeMessage.read(object, (int) (old >>> 32), (int) old))) {
                if (!now.replace(object, (int) (old >>> 32), (int) old)) {
                    return List.of();
                }
                renewed.add(name);
            }
        }
        // A patch reorders the list, so its order must match the stored one.
        boolean stay = met.size() == patchedConditions.size() && met.equals(List.copyOf(byType.keySet()))
                && (order == null || order.equals(types)) && areUnique(types, TYPE);
        return stay ? renewed : List.of();
    }

    private static @Nullable TimeMessage time(JsonNode patchedCondition) {
        try {
            return new TimeMessage(Timestamps.parse(patchedCondition.path(TIME).stringValue("")).getEpochSecond(), 0);
        } catch (DateTimeException e) {
            return null; // The full patch path reports the error.
        }
    }

    private static boolean changesOnlyHeartbeat(JsonNode patchedCondition, ObjectView before) {
        for (Map.Entry<String, JsonNode> field : patchedCondition.properties()) {
            if (!field.getKey().equals(TIME) && !before.at(field.getKey()).tree().equals(field.getValue())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Updates the time of the manager's entry in the managed fields. Returns false unless it is the last entry and the
     * sole owner of these conditions' heartbeat times.
     */
    private static boolean renewManager(byte[] object, List<String> types, String manager, String apiVersion,
            Instant now) {
        long metadata = WireReader.locate(object, 0, object.length, ObjectBytes.METADATA);
        if (metadata < 0) {
            return false;
        }
        ManagedEntry last = null;
        WireReader wire = new WireReader(object, (int) (metadata >>> 32), (int) metadata);
        while (wire.next()) {
            if (wire.fieldNumber() == ObjectBytes.DELETION_TIMESTAMP) {
                return false;
            }
            if (wire.fieldNumber() == ManagedEntry.FIELD) {
                ManagedEntry entry = new ManagedEntry(wire);
                boolean owner = entry.isUpdateBy(manager, apiVersion, STATUS);
                for (String one : types) {
                    if (entry.owns(OWNED_STATUS, OWNED_CONDITIONS, ascii("k:{\\\"type\\\":\\\"" + one + "\\\"}"),
                            OWNED_TIME) != owner) {
                        return false;
                    }
                }
                last = owner ? entry : null;
            }
        }
        return last != null && last.renew(now);
    }
}
