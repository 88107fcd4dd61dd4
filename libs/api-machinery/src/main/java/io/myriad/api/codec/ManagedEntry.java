package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;

/** An entry of the managed fields in an encoded object, read in place. */
final class ManagedEntry {
    /** Number of the entries' field in {@code ObjectMeta}. */
    static final int FIELD = 17;
    /** Numbers of {@code ManagedFieldsEntry}'s fields. */
    static final int TIME = 4;
    private static final int MANAGER = 1;
    private static final int OPERATION = 2;
    private static final int API_VERSION = 3;
    private static final int FIELDS = 7;
    private static final int SUBRESOURCE = 8;
    private static final byte[] UPDATE = "Update".getBytes(StandardCharsets.US_ASCII);

    private final byte[] data;
    /** Places of the fields by number: offset in the high, length in the low half; 0 where there is none. */
    private final long[] places = new long[SUBRESOURCE + 1];

    /** The entry that a reader is at. */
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

    /** Whether it tells since when this manager owns something by updates. */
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
     * @param path as {@code fieldsV1} has it, each part as it is written between quotes
     */
    boolean owns(byte[]... path) {
        long place = WireReader.find(data, offset(FIELDS), length(FIELDS), 1);
        for (int i = 0; i < path.length && place >= 0; i++) {
            place = JsonScanner.find(data, (int) (place >>> 32), (int) place, path[i]);
        }
        return place >= 0;
    }

    /** Sets the time in the object itself, unless the entry would get another place in the order of times. */
    boolean renew(Instant now) {
        TimeMessage time = new TimeMessage(now.getEpochSecond(), 0);
        return TimeMessage.read(data, offset(TIME), length(TIME)).seconds() <= time.seconds()
                && time.replace(data, offset(TIME), length(TIME));
    }
}
