package io.myriad.api.codec;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * An Event as components usually create it, which is encoded and decoded without a tree. It has no series, and no
 * metadata but its name and namespace. Fields have the meaning of the core group's; unset ones are empty or 0.
 *
 * @param about the involved object
 * @param firstSecond {@code firstTimestamp} in epoch seconds
 * @param lastSecond {@code lastTimestamp} in epoch seconds
 * @param eventMicros {@code eventTime} in epoch microseconds
 */
public record FlatEvent(String namespace, String name, Reference about, @Nullable Reference related, String type,
        String reason, String message, String action, String sourceComponent, String sourceHost, long firstSecond,
        long lastSecond, int count, long eventMicros, String reportingComponent, String reportingInstance) {
    public static final String KIND = "Event";

    private static final long MICROS_PER_SECOND = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;
    /** The end of the year 9999. */
    private static final long MAX_SECONDS = 253_402_300_799L;

    /** An {@code ObjectReference}, with its fields in the order of their numbers. */
    public record Reference(String kind, String namespace, String name, String uid, String apiVersion,
            String resourceVersion, String fieldPath) {
        private static final int FIELDS = 7;

        private String[] texts() {
            return new String[]{kind, namespace, name, uid, apiVersion, resourceVersion, fieldPath};
        }
    }

    /**
     * The metadata that the API server adds to a new Event.
     *
     * @param second the time of the creation
     * @param api the API through which it is created
     * @param fieldsV1 the JSON of the fields that the manager owns
     */
    @SuppressWarnings("ArrayRecordComponent") // only passed on, never compared
    public record Creation(String uid, long second, String manager, Api api, byte[] fieldsV1) {}

    private enum Part {
        METADATA,
        ABOUT,
        REASON,
        MESSAGE,
        SOURCE,
        FIRST_TIME,
        LAST_TIME,
        COUNT,
        TYPE,
        EVENT_TIME,
        SERIES,
        ACTION,
        RELATED,
        COMPONENT,
        INSTANCE
    }

    /** The two APIs of Events, whose messages have the same fields under different numbers. */
    @SuppressWarnings("ImmutableEnumChecker") // the array is never modified
    public enum Api {
        /** {@code core/v1}, in which Events are stored, and which upstream's controllers and kubelet use. */
        CORE("v1", Part.values()),
        /** {@code events.k8s.io/v1}, which upstream's scheduler uses. */
        EVENTS("events.k8s.io/v1", Part.METADATA, Part.EVENT_TIME, Part.SERIES, Part.COMPONENT, Part.INSTANCE,
                Part.ACTION, Part.REASON, Part.ABOUT, Part.RELATED, Part.MESSAGE, Part.TYPE, Part.SOURCE,
                Part.FIRST_TIME, Part.LAST_TIME, Part.COUNT);

        private final String apiVersion;
        /** The fields from number 1 on. */
        private final Part[] parts;

        Api(String apiVersion, Part... parts) {
            this.apiVersion = apiVersion;
            this.parts = parts;
        }

        public String apiVersion() {
            return apiVersion;
        }
    }

    /** Returns a bit for each field that is set. Events of the same shape have the same managed fields. */
    public long shape() {
        long shape = with(0, type, reason, message, action, sourceComponent, sourceHost, reportingComponent,
                reportingInstance);
        for (long number : new long[]{firstSecond, lastSecond, count, eventMicros}) {
            shape = (shape << 1) | (number == 0 ? 0 : 1);
        }
        shape = with(shape, about.texts());
        return related == null ? shape << (Reference.FIELDS + 1) : (with(shape, related.texts()) << 1) | 1;
    }

    private static long with(long shape, String... texts) {
        long longer = shape;
        for (String text : texts) {
            longer = (longer << 1) | (text.isEmpty() ? 0 : 1);
        }
        return longer;
    }

    /** Returns the body of a request that creates the Event: its message in an envelope. */
    public byte[] requestBody(Api api) {
        return Envelope.wrap(api.apiVersion, KIND, write(api, namespace, null));
    }

    /** Returns the message to store, which is that of {@link ProtobufWriter}. */
    public byte[] stored(String inNamespace, Creation creation) {
        return write(Api.CORE, inNamespace, creation);
    }

    private byte[] write(Api api, String inNamespace, @Nullable Creation creation) {
        ReverseBuffer out = ReverseBuffer.borrow();
        for (int number = api.parts.length; number > 0; number--) {
            Part part = api.parts[number - 1];
            int end = out.size();
            switch (part) {
                case METADATA -> writeMetadata(out, inNamespace, creation);
                case ABOUT -> writeTexts(out, about.texts());
                case RELATED -> {
                    if (related == null) {
                        continue;
                    }
                    writeTexts(out, related.texts());
                }
                case SERIES -> {
                    continue;
                }
                case SOURCE -> writeTexts(out, sourceComponent, sourceHost);
                case FIRST_TIME -> writeTime(out, firstSecond * MICROS_PER_SECOND);
                case LAST_TIME -> writeTime(out, lastSecond * MICROS_PER_SECOND);
                case EVENT_TIME -> writeTime(out, eventMicros);
                case COUNT -> {
                    writeNumber(out, number, count);
                    continue;
                }
                case REASON -> out.text(reason);
                case MESSAGE -> out.text(message);
                case TYPE -> out.text(type);
                case ACTION -> out.text(action);
                case COMPONENT -> out.text(reportingComponent);
                case INSTANCE -> out.text(reportingInstance);
            }
            out.lengthAndTag(end, number);
        }
        return out.release();
    }

    /** Writes an {@code ObjectMeta}, backwards like everything else. */
    private void writeMetadata(ReverseBuffer out, String inNamespace, @Nullable Creation creation) {
        if (creation != null) {
            writeManagedFields(out, creation);
        }
        int end = out.size();
        writeTime(out, creation == null ? 0 : creation.second * MICROS_PER_SECOND);
        out.lengthAndTag(end, 8); // creationTimestamp
        writeNumber(out, 7, 0); // generation
        writeTexts(out, name, "", inNamespace, "", creation == null ? "" : creation.uid, "");
    }

    private static void writeManagedFields(ReverseBuffer out, Creation creation) {
        int entry = out.size();
        writeText(out, 8, ""); // subresource
        int end = out.size();
        out.raw(creation.fieldsV1);
        out.lengthAndTag(end, 1);
        out.lengthAndTag(end, 7); // fieldsV1
        writeText(out, 6, "FieldsV1");
        end = out.size();
        writeTime(out, creation.second * MICROS_PER_SECOND);
        out.lengthAndTag(end, 4); // time
        writeTexts(out, creation.manager, "Update", creation.api.apiVersion);
        out.lengthAndTag(entry, 17); // managedFields
    }

    /** Writes the fields from number 1 on. */
    private static void writeTexts(ReverseBuffer out, String... texts) {
        for (int number = texts.length; number > 0; number--) {
            writeText(out, number, texts[number - 1]);
        }
    }

    private static void writeText(ReverseBuffer out, int number, String text) {
        int end = out.size();
        out.text(text);
        out.lengthAndTag(end, number);
    }

    private static void writeNumber(ReverseBuffer out, int number, long value) {
        out.varint(value);
        out.tag(number, WireReader.VARINT);
    }

    private static void writeTime(ReverseBuffer out, long micros) {
        if (micros != 0) {
            writeNumber(out, 2, Math.floorMod(micros, MICROS_PER_SECOND) * NANOS_PER_MICRO);
            writeNumber(out, 1, Math.floorDiv(micros, MICROS_PER_SECOND));
        }
    }

    /** Decodes a request body. Returns null if it is malformed, of another kind, or has more than this class holds. */
    public static @Nullable FlatEvent read(byte[] body, Api api) {
        try {
            Envelope envelope = Envelope.parse(body);
            return envelope.kind().equals(KIND) && envelope.apiVersion().equals(api.apiVersion)
                    ? new Reader().read(new WireReader(body, envelope.offset(), envelope.length()), api)
                    : null;
        } catch (MalformedException e) {
            return null;
        }
    }

    /** Decodes one message. */
    private static final class Reader {
        /** The content of each field that is not a number; null if it is absent. */
        private final @Nullable WireReader[] messages = new WireReader[Api.CORE.parts.length];
        private final @Nullable String[] strings = new String[messages.length];
        private boolean unusual;

        @Nullable
        FlatEvent read(WireReader wire, Api api) {
            int count = 0;
            // Each field occurs once, in the order in which encoders write them.
            for (int last = 0; wire.next(); last = wire.fieldNumber()) {
                if (wire.fieldNumber() <= last || wire.fieldNumber() > api.parts.length) {
                    return null;
                }
                Part part = api.parts[wire.fieldNumber() - 1];
                switch (part) {
                    case COUNT -> count = (int) wire.number();
                    case REASON, MESSAGE, TYPE, ACTION, COMPONENT, INSTANCE -> strings[index(part)] = text(wire);
                    default -> messages[index(part)] = wire.message();
                }
            }
            String[] metadata = texts(Part.METADATA, 3);
            String[] source = texts(Part.SOURCE, 2);
            FlatEvent event = new FlatEvent(metadata[2], metadata[0], reference(Part.ABOUT),
                    has(Part.RELATED) ? reference(Part.RELATED) : null, text(Part.TYPE), text(Part.REASON),
                    text(Part.MESSAGE), text(Part.ACTION), source[0], source[1],
                    micros(Part.FIRST_TIME) / MICROS_PER_SECOND, micros(Part.LAST_TIME) / MICROS_PER_SECOND, count,
                    micros(Part.EVENT_TIME), text(Part.COMPONENT), text(Part.INSTANCE));
            return unusual || has(Part.SERIES) || !metadata[1].isEmpty() ? null : event;
        }

        @SuppressWarnings("EnumOrdinal") // indexes the arrays of this class only
        private static int index(Part part) {
            return part.ordinal();
        }

        private boolean has(Part part) {
            return messages[index(part)] != null;
        }

        private String text(Part part) {
            String text = strings[index(part)];
            return text == null ? "" : text;
        }

        private static String text(WireReader field) {
            field.require(WireReader.LENGTH_DELIMITED);
            return field.length() == 0 ? "" : JsonText.decode(field.array(), field.offset(), field.length());
        }

        private Reference reference(Part part) {
            String[] texts = texts(part, Reference.FIELDS);
            return new Reference(texts[0], texts[1], texts[2], texts[3], texts[4], texts[5], texts[6]);
        }

        /** Returns the strings with the first field numbers of a message, whose other fields must be unset. */
        private String[] texts(Part part, int fields) {
            String[] texts = new String[fields];
            Arrays.fill(texts, "");
            WireReader wire = messages[index(part)];
            while (wire != null && wire.next()) {
                int number = wire.fieldNumber();
                if (number <= fields) {
                    texts[number - 1] = text(wire);
                } else if (part != Part.METADATA || number > 8) {
                    unusual = true;
                } else {
                    // Encoders write unset metadata up to creationTimestamp. Only generation is a number.
                    unusual |= number == 7 ? wire.number() != 0 : !text(wire).isEmpty();
                }
            }
            return texts;
        }

        private long micros(Part part) {
            WireReader wire = messages[index(part)];
            if (wire == null || !wire.next()) {
                return 0;
            }
            long seconds = wire.fieldNumber() == 1 ? wire.number() : 0;
            long nanos = 0;
            while (wire.next()) {
                unusual |= wire.fieldNumber() != 2;
                nanos = wire.number();
            }
            unusual |= seconds <= 0 || seconds > MAX_SECONDS || nanos < 0
                    || nanos >= MICROS_PER_SECOND * NANOS_PER_MICRO;
            return seconds * MICROS_PER_SECOND + nanos / NANOS_PER_MICRO;
        }
    }
}
