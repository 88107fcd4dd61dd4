package io.myriad.api.codec.timestamp;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.FieldPath;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.ResourceVersionSplice;
import io.myriad.api.codec.WireReader;
import io.myriad.api.schema.ObjectType;

/**
 * A fast path for updates that change only one timestamp, such as the {@code renewTime} that the holder of a Lease
 * updates every few seconds. It edits the encoded object: holders send back the bytes they received, so all other
 * fields have already been validated.
 *
 * <p>The result equals that of a full update. This requires a single field manager that already owns the timestamp, so
 * that only its time changes in the managed fields. Thread-safe.
 */
public final class Renewal {
    private static final int NANOS_PER_MICRO = 1_000;
    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private final int[] path;
    private final byte[][] owned;

    /**
     * @param type the type of the object
     * @param field the path of the {@code MicroTime} field
     */
    public Renewal(ObjectType type, String... field) {
        this.path = FieldPath.of(type, field).numbers();
        this.owned = new byte[field.length][];
        for (int i = 0; i < field.length; i++) {
            owned[i] = ("f:" + field[i]).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** Returns a copy of the object's message with the timestamp set, for a holder to send as its renewal. */
    public byte[] with(byte[] object, Instant time) {
        return FieldSplice.set(object, new TimeMessage(time.getEpochSecond(), micros(time.getNano())).encoded(), path);
    }

    /**
     * Applies an update if it is only a renewal.
     *
     * @param stored the object's protobuf message, with its resourceVersion
     * @param sent contains the client's message, starting at {@code offset}
     * @param manager the field manager of the request
     * @param apiVersion the API version of the request
     * @param now the time of the write
     * @return the message to store, without a resourceVersion; null if the update is not a renewal
     * @throws MalformedException if the client's message is invalid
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

    /** Whether the value is a canonically encoded {@code MicroTime}. */
    private static boolean isTime(byte[] value) {
        TimeMessage time = TimeMessage.read(value, 0, value.length);
        return time.seconds() > 0 && time.nanos() >= 0 && time.nanos() < NANOS_PER_SECOND
                && time.nanos() == micros(time.nanos()) && Arrays.equals(value, time.encoded());
    }

    private static int micros(int nanos) {
        return nanos / NANOS_PER_MICRO * NANOS_PER_MICRO;
    }

    /**
     * Whether the object is not being deleted, and its only managed fields entry is this manager's and owns the
     * timestamp.
     */
    private boolean isManagedBy(byte[] object, String manager, String apiVersion) {
        long metadata = WireReader.locate(object, 0, object.length, ObjectBytes.METADATA);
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
