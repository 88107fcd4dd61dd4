package io.myriad.api.codec;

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

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.value.Timestamps;

/**
 * Patches of a status in which only the {@code lastHeartbeatTime} of conditions is new, as kubelets send them every few
 * minutes. They are made on the encoded object: of all else that they say, it is only looked up that it is so already.
 *
 * <p>The result is what the general way of a strategic merge patch would store. That takes a manager that owns those times
 * already, and alone: of managed fields only its own time changes then. Thread-safe.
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
    /** Field numbers from the object to its conditions. */
    private final int[] path;
    private final int time;

    /** @param type the type of the object, whose status has conditions with such a time */
    public Heartbeat(ObjectType type) {
        FieldPath conditions = FieldPath.of(type, STATUS, CONDITIONS);
        this.type = type;
        this.status = structure(FieldPath.of(type, STATUS).field().shape());
        this.condition = structure(conditions.field().shape());
        this.path = conditions.numbers();
        this.time = FieldPath.of(condition, TIME).numbers()[0];
    }

    /** The type of a field, or of its elements. */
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
     * What a patch makes of an object.
     *
     * @param stored the object's message, with its resource version
     * @param patch a strategic merge patch of the status
     * @param manager who sent it
     * @param apiVersion in which version
     * @param now when
     * @return the message to store, without a resource version; null when the patch does more than that, or nothing
     */
    public byte @Nullable [] apply(byte[] stored, ObjectNode patch, String manager, String apiVersion, Instant now) {
        if (patch.size() != 1 || !(patch.get(STATUS) instanceof ObjectNode said)
                || !(said.get(CONDITIONS) instanceof ArrayNode beats) || !isKnown(stored, said)) {
            return null;
        }
        byte[] renewed = stored.clone();
        List<String> types = renewTimes(renewed, beats, said.get(ORDER));
        return !types.isEmpty() && renewManager(renewed, types, manager, apiVersion, now)
                ? ResourceVersionSplice.protobuf(renewed, 0, renewed.length, 0)
                : null;
    }

    /** Whether the object has all that a patch says beside conditions. */
    private boolean isKnown(byte[] stored, ObjectNode patch) {
        ObjectView object = ObjectView.of(stored, type).at(STATUS);
        for (Map.Entry<String, JsonNode> said : patch.properties()) {
            String name = said.getKey();
            Field field = status.field(name);
            String key = field == null ? null : field.patchMergeKey();
            if (!name.equals(CONDITIONS) && !name.equals(ORDER)
                    && !(key == null
                            ? object.at(name).tree().equals(said.getValue())
                            : isPart(said.getValue(), object.at(name).tree(), key))) {
                return false;
            }
        }
        return true;
    }

    /** Whether merging some elements into a list leaves it as it is: elements with the same key would be put together. */
    private static boolean isPart(JsonNode elements, JsonNode list, String key) {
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
     * Sets the times of conditions in an object.
     *
     * @param order in which the patch wants the conditions, or null
     * @return the types of those that had another time; none when the patch says something else that is new
     */
    private List<String> renewTimes(byte[] object, ArrayNode beats, @Nullable JsonNode order) {
        Map<String, JsonNode> byType = new LinkedHashMap<>();
        beats.forEach(beat -> byType.put(beat.path(TYPE).stringValue(""), beat));
        List<String> renewed = new ArrayList<>(beats.size());
        ArrayNode types = beats.arrayNode();
        List<String> met = new ArrayList<>(beats.size());
        long place = WireReader.find(object, 0, object.length, path[0]);
        WireReader wire = new WireReader(object, place < 0 ? 0 : (int) (place >>> 32), place < 0 ? 0 : (int) place);
        while (wire.next()) {
            if (wire.fieldNumber() != path[1]) {
                continue;
            }
            ObjectView before = new WireView(object, wire.offset(), wire.length(), condition);
            String name = before.at(TYPE).text();
            types.addObject().put(TYPE, name);
            JsonNode beat = byType.get(name);
            if (beat == null) {
                continue;
            }
            met.add(name);
            long old = WireReader.find(object, wire.offset(), wire.length(), time);
            TimeMessage now = time(beat);
            if (old < 0 || now == null || !isOnlyBeat(beat, before)) {
                return List.of();
            }
            if (!now.equals(TimeMessage.read(object, (int) (old >>> 32), (int) old))) {
                if (!now.replace(object, (int) (old >>> 32), (int) old)) {
                    return List.of();
                }
                renewed.add(name);
            }
        }
        // Lists take the order of a patch.
        boolean stay = met.size() == beats.size() && met.equals(List.copyOf(byType.keySet()))
                && (order == null || order.equals(types)) && areUnique(types, TYPE);
        return stay ? renewed : List.of();
    }

    private static @Nullable TimeMessage time(JsonNode beat) {
        try {
            return new TimeMessage(Timestamps.parse(beat.path(TIME).stringValue("")).getEpochSecond(), 0);
        } catch (DateTimeException wrong) {
            return null; // The general way says so.
        }
    }

    private static boolean isOnlyBeat(JsonNode beat, ObjectView before) {
        for (Map.Entry<String, JsonNode> field : beat.properties()) {
            if (!field.getKey().equals(TIME) && !before.at(field.getKey()).tree().equals(field.getValue())) {
                return false;
            }
        }
        return true;
    }

    /** Sets the time of the manager who owns the times of all these conditions alone; false if there is none. */
    private static boolean renewManager(byte[] object, List<String> types, String manager, String apiVersion,
            Instant now) {
        long metadata = WireReader.find(object, 0, object.length, ObjectBytes.METADATA);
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
