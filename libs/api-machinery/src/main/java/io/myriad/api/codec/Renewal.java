package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.ObjectType;

/**
 * Updates of an object in which only one time is new, as holders of a Lease send them every few seconds. They are made on
 * the encoded object: holders send back what they got, so that all but that time has been looked at before.
 *
 * <p>The result is what the general way would store. That takes a sole manager that owns the time already: of managed
 * fields only its time changes then. Thread-safe.
 */
public final class Renewal {
    private static final int NANOS_PER_MICRO = 1_000;
    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private final int[] path;
    private final byte[][] owned;

    /**
     * @param type the type of the object
     * @param field the path of the time, a {@code MicroTime}
     */
    public Renewal(ObjectType type, String... field) {
        this.path = FieldPath.of(type, field).numbers();
        this.owned = new byte[field.length][];
        for (int i = 0; i < field.length; i++) {
            owned[i] = ("f:" + field[i]).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** What a holder sends to renew: the object's message as it got it, but for the time. */
    public byte[] with(byte[] object, Instant time) {
        return FieldSplice.set(object, new TimeMessage(time.getEpochSecond(), micros(time.getNano())).encoded(), path);
    }

    /**
     * What an update makes of an object.
     *
     * @param stored the object's message, with its resource version
     * @param sent holds the message that a client sent, from {@code offset} on
     * @param manager who sent it
     * @param apiVersion in which version
     * @param now when
     * @return the message to store, without a resource version; null when the update is no renewal
     * @throws MalformedException when what was sent is no message
     */
    public byte @Nullable [] apply(byte[] stored, byte[] sent, int offset, int length, String manager,
            String apiVersion, Instant now) {
        WireReader.Slice time = WireReader.find(sent, offset, length, path);
        WireReader.Slice before = WireReader.find(stored, 0, stored.length, path);
        if (time == null || before == null) {
            return null;
        }
        byte[] value = Arrays.copyOfRange(sent, time.offset(), time.offset() + time.length());
        if (!isTime(value) || Arrays.equals(value, 0, value.length, stored, before.offset(),
                before.offset() + before.length())) {
            return null;
        }
        byte[] renewed = FieldSplice.set(stored, value, path);
        if (!Arrays.equals(renewed, 0, renewed.length, sent, offset, offset + length)
                || !isManagedBy(renewed, manager, apiVersion)) {
            return null;
        }
        byte[] managed = FieldSplice.set(renewed, new TimeMessage(now.getEpochSecond(), 0).encoded(),
                ObjectBytes.METADATA, ManagedEntry.FIELD, ManagedEntry.TIME);
        return ResourceVersionSplice.protobuf(managed, 0, managed.length, 0);
    }

    /** Whether the value is a time in the form in which it is stored. */
    private static boolean isTime(byte[] value) {
        TimeMessage time = TimeMessage.read(value, 0, value.length);
        return time.seconds() > 0 && time.nanos() >= 0 && time.nanos() < NANOS_PER_SECOND
                && time.nanos() == micros(time.nanos()) && Arrays.equals(value, time.encoded());
    }

    private static int micros(int nanos) {
        return nanos / NANOS_PER_MICRO * NANOS_PER_MICRO;
    }

    /** Whether the object stays, and all that is known of its managers is that this one owns the time. */
    private boolean isManagedBy(byte[] object, String manager, String apiVersion) {
        long metadata = WireReader.find(object, 0, object.length, ObjectBytes.METADATA);
        if (metadata < 0) {
            return false;
        }
        int entries = 0;
        boolean own = false;
        WireReader wire = new WireReader(object, (int) (metadata >>> 32), (int) metadata);
        while (wire.next()) {
            if (wire.fieldNumber() == ObjectBytes.DELETION_TIMESTAMP) {
                return false;
            }
            if (wire.fieldNumber() == ManagedEntry.FIELD) {
                entries++;
                ManagedEntry entry = new ManagedEntry(wire);
                own = entry.isUpdateBy(manager, apiVersion, "") && entry.owns(owned);
            }
        }
        return entries == 1 && own;
    }
}
