package io.myriad.api.codec.timestamp;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

import io.myriad.api.codec.JsonScanner;
import io.myriad.api.codec.WireReader;

/** A {@code ManagedFieldsEntry} in a protobuf-encoded object, read in place. */
final class ManagedEntry {
    /** Field number of {@code managedFields} in {@code ObjectMeta}. */
    static final int FIELD = 17;
    /** Field numbers of {@code ManagedFieldsEntry}. */
    static final int TIME = 4;
    private static final int MANAGER = 1;
    private static final int OPERATION = 2;
    private static final int API_VERSION = 3;
    private static final int FIELDS = 7;
    private static final int SUBRESOURCE = 8;
    private static final byte[] UPDATE = "Update".getBytes(StandardCharsets.US_ASCII);

    private final byte[] data;
    /**
     * Locations of the fields by number, with the offset in the high and the length in the low 32 bits; 0 if absent.
     */
    private final long[] places = new long[SUBRESOURCE + 1];

    /** Reads the entry at the reader's current field. */
    ManagedEntry(WireReader field) {
        this.data = field.array();
        WireReader entry = field.message();
        while (entry.next()) {
            if (entry.fieldNumber() <= SUBRESOURCE && entry.wireType() == WireReader.LENGTH_DELIMITED) {
                places[entry.fieldNumber()] = (long) entry.offset() << 32 | entry.length();
            }
        }
    }

    private int offset(int number) {
        return (int) (places[number] >>> 32);
    }

    private int length(int number) {
        return (int) places[number];
    }

    /** Whether this is an Update entry with a timestamp for the given manager, API version and subresource. */
    boolean isUpdateBy(String manager, String apiVersion, String subresource) {
        return !manager.isEmpty() && length(TIME) > 0 && is(OPERATION, UPDATE)
                && is(MANAGER, manager.getBytes(StandardCharsets.UTF_8))
                && is(API_VERSION, apiVersion.getBytes(StandardCharsets.UTF_8))
                && is(SUBRESOURCE, subresource.getBytes(StandardCharsets.UTF_8));
    }

    private boolean is(int number, byte[] text) {
        int from = offset(number);
        return Arrays.equals(data, from, from + length(number), text, 0, text.length);
    }

    /**
     * Whether the manager owns a field.
     *
     * @param path the keys in {@code fieldsV1}, JSON-escaped and without quotes
     */
    boolean owns(byte[]... path) {
        long place = WireReader.locate(data, offset(FIELDS), length(FIELDS), 1);
        for (int i = 0; i < path.length && place >= 0; i++) {
            place = JsonScanner.find(data, (int) (place >>> 32), (int) place, path[i]);
        }
        return place >= 0;
    }

    /**
     * Overwrites the entry's time in the encoded object. Returns false if the time would go backwards, which could
     * reorder the entries, or has another encoded length.
     */
    boolean renew(Instant now) {
        TimeMessage time = new TimeMessage(now.getEpochSecond(), 0);
        return TimeMessage.read(data, offset(TIME), length(TIME)).seconds() <= time.seconds()
                && time.replace(data, offset(TIME), length(TIME));
    }
}
