package io.myriad.api.codec;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.DirectMappedCache;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.value.Timestamps;

/**
 * An encoded object, JSON or protobuf in its envelope, whose fields are read in place without decoding the object.
 * The bytes must not be modified. Thread-safe.
 */
public final class ObjectBytes {
    public record OwnerReference(String apiVersion, String kind, String name, String uid, boolean controller,
            boolean blockOwnerDeletion) {}

    /** Field numbers of {@code ObjectMeta}, which is field 1 of every kind. */
    public static final int METADATA = 1;
    private static final int NAME = 1;
    private static final int GENERATE_NAME = 2;
    private static final int NAMESPACE = 3;
    private static final int UID = 5;
    static final int RESOURCE_VERSION = 6;
    private static final int GENERATION = 7;
    private static final int CREATION_TIMESTAMP = 8;
    public static final int DELETION_TIMESTAMP = 9;
    private static final int LABELS = 11;
    private static final int ANNOTATIONS = 12;
    private static final int OWNER_REFERENCES = 13;
    private static final int FINALIZERS = 14;

    private static final byte[] METADATA_KEY = ascii("metadata");
    private static final byte[] RESOURCE_VERSION_KEY = ascii("resourceVersion");

    /** Labels and owners by their encoded form. The pods of a controller share them, in all informers of a process. */
    private static final int SHARED_SLOTS = 1 << 10;
    private static final int MAX_SHARED_BYTES = 1 << 10;
    private static final DirectMappedCache<Map<String, String>> SHARED_LABELS = new DirectMappedCache<>(SHARED_SLOTS);
    private static final DirectMappedCache<List<OwnerReference>> SHARED_OWNERS = new DirectMappedCache<>(SHARED_SLOTS);

    private final byte[] data;
    private final boolean json;
    private final int messageOffset;
    private final int messageLength;
    private final int metadataOffset;
    private final int metadataLength;

    private ObjectBytes(byte[] data) {
        this.data = data;
        json = !Envelope.isEnvelope(data);
        if (json) {
            messageOffset = 0;
            messageLength = data.length;
            long place = JsonScanner.find(data, 0, data.length, METADATA_KEY);
            metadataOffset = place < 0 ? 0 : (int) (place >>> 32);
            metadataLength = place < 0 ? 0 : (int) place;
            return;
        }
        WireReader wire = new WireReader(data, Envelope.MAGIC_BYTES, data.length - Envelope.MAGIC_BYTES);
        int offset = 0;
        int length = 0;
        while (wire.next()) {
            if (wire.fieldNumber() == Envelope.RAW) {
                wire.require(WireReader.LENGTH_DELIMITED);
                offset = wire.offset();
                length = wire.length();
            }
        }
        messageOffset = offset;
        messageLength = length;
        wire = new WireReader(data, offset, length);
        offset = 0;
        length = 0;
        while (wire.next()) {
            if (wire.fieldNumber() == METADATA && wire.wireType() == WireReader.LENGTH_DELIMITED) {
                offset = wire.offset();
                length = wire.length();
            }
        }
        metadataOffset = offset;
        metadataLength = length;
    }

    /**
     * Wraps an encoded object without copying it, and locates its metadata.
     *
     * @throws MalformedException if the bytes are neither JSON nor enveloped protobuf
     */
    public static ObjectBytes of(byte[] data) {
        return new ObjectBytes(data);
    }

    /** Returns the encoded object without copying it. */
    public byte[] bytes() {
        return data;
    }

    /** Returns a view of the object, which must be of the given type. */
    public ObjectView view(ObjectType type) {
        return json ? ObjectView.of(data) : new WireView(data, messageOffset, messageLength, type);
    }

    /** Whether the bytes are JSON; otherwise they are protobuf in an envelope. */
    public boolean isJson() {
        return json;
    }

    /** Returns the offset of the protobuf message within the envelope; 0 for JSON. */
    public int messageOffset() {
        return messageOffset;
    }

    /** The message's length in bytes. */
    public int messageLength() {
        return messageLength;
    }

    public String apiVersion() {
        return json ? jsonText(0, data.length, ascii("apiVersion")) : Envelope.parse(data).apiVersion();
    }

    public String kind() {
        return json ? jsonText(0, data.length, ascii("kind")) : Envelope.parse(data).kind();
    }

    public String name() {
        return metadataText(NAME, "name");
    }

    public String generateName() {
        return metadataText(GENERATE_NAME, "generateName");
    }

    /** The namespace, or empty. */
    public String namespace() {
        return metadataText(NAMESPACE, "namespace");
    }

    public String uid() {
        return metadataText(UID, "uid");
    }

    /** Returns the encoded resourceVersion. It is empty for objects as they are stored in etcd. */
    public String resourceVersion() {
        return metadataText(RESOURCE_VERSION, "resourceVersion");
    }

    /** Returns {@code metadata.generation}, or 0 if it is unset. */
    public long generation() {
        if (json) {
            long place = metadataPlace("generation");
            return place < 0 ? 0 : jsonLong(place);
        }
        long value = 0;
        WireReader wire = metadata();
        while (wire.next()) {
            if (wire.fieldNumber() == GENERATION) {
                value = wire.varint();
            }
        }
        return value;
    }

    private long jsonLong(long place) {
        String text = new String(data, (int) (place >>> 32), (int) place, StandardCharsets.US_ASCII);
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new MalformedException("not a number: " + text);
        }
    }

    /** Returns {@code metadata.creationTimestamp} in epoch seconds, or 0 if it is unset. */
    public long creationSeconds() {
        return seconds(CREATION_TIMESTAMP, "creationTimestamp");
    }

    /** Returns {@code metadata.deletionTimestamp} in epoch seconds, or 0 if the object is not being deleted. */
    public long deletionSeconds() {
        return seconds(DELETION_TIMESTAMP, "deletionTimestamp");
    }

    /** Whether the object is being deleted. */
    public boolean isBeingDeleted() {
        if (json) {
            long place = metadataPlace("deletionTimestamp");
            return place >= 0 && data[(int) (place >>> 32)] == '"';
        }
        return WireReader.locate(data, metadataOffset, metadataLength, DELETION_TIMESTAMP) >= 0;
    }

    private long seconds(int number, String name) {
        if (json) {
            long place = metadataPlace(name);
            String text = place < 0 ? null : JsonScanner.text(data, (int) (place >>> 32), (int) place);
            if (text == null || text.isEmpty()) {
                return 0;
            }
            try {
                return Timestamps.parse(text).getEpochSecond();
            } catch (DateTimeException e) {
                throw new MalformedException(String.valueOf(e.getMessage()));
            }
        }
        long place = WireReader.locate(data, metadataOffset, metadataLength, number);
        if (place < 0) {
            return 0;
        }
        long value = 0;
        WireReader wire = new WireReader(data, (int) (place >>> 32), (int) place);
        while (wire.next()) {
            if (wire.fieldNumber() == 1) {
                value = wire.varint();
            }
        }
        return value;
    }

    /** Returns an immutable map of the labels. */
    public Map<String, String> labels() {
        return shared(LABELS, SHARED_LABELS, object -> {
            Map<String, String> labels = new HashMap<>();
            object.labels(labels::put);
            return Map.copyOf(labels);
        });
    }

    public void labels(BiConsumer<String, String> visitor) {
        metadataMap(LABELS, "labels", visitor);
    }

    public void annotations(BiConsumer<String, String> visitor) {
        metadataMap(ANNOTATIONS, "annotations", visitor);
    }

    public void finalizers(Consumer<String> visitor) {
        if (json) {
            jsonElements(metadataPlace("finalizers"), (offset, length) -> {
                String text = JsonScanner.text(data, offset, length);
                if (text != null) {
                    visitor.accept(text);
                }
            });
            return;
        }
        WireReader wire = metadata();
        while (wire.next()) {
            if (wire.fieldNumber() == FINALIZERS) {
                wire.require(WireReader.LENGTH_DELIMITED);
                visitor.accept(text(wire.offset(), wire.length()));
            }
        }
    }

    /** Returns the value of a repeated field of the metadata, which is decoded only if no recent object had the same. */
    private <T> T shared(int number, DirectMappedCache<T> recent, Function<ObjectBytes, T> decoder) {
        int start = 0;
        int end = 0;
        for (WireReader wire = metadata(); !json && wire.next();) {
            if (wire.fieldNumber() == number) {
                start = end == 0 ? wire.fieldOffset() : start;
                end = wire.end();
            }
        }
        return json || end - start > MAX_SHARED_BYTES
                ? decoder.apply(this)
                : recent.get(data, start, end, this, decoder);
    }

    /** Returns an immutable list of the owner references. */
    public List<OwnerReference> ownerReferences() {
        return shared(OWNER_REFERENCES, SHARED_OWNERS, object -> {
            List<OwnerReference> owners = new ArrayList<>(1);
            object.ownerReferences(owners::add);
            return List.copyOf(owners);
        });
    }

    public void ownerReferences(Consumer<OwnerReference> visitor) {
        if (json) {
            jsonElements(metadataPlace("ownerReferences"), (offset, length) -> visitor
                    .accept(new OwnerReference(jsonText(offset, length, ascii("apiVersion")),
                            jsonText(offset, length, ascii("kind")), jsonText(offset, length, ascii("name")),
                            jsonText(offset, length, ascii("uid")), jsonTrue(offset, length, "controller"),
                            jsonTrue(offset, length, "blockOwnerDeletion"))));
            return;
        }
        WireReader wire = metadata();
        while (wire.next()) {
            if (wire.fieldNumber() == OWNER_REFERENCES) {
                wire.require(WireReader.LENGTH_DELIMITED);
                visitor.accept(ownerReference(wire.offset(), wire.length()));
            }
        }
    }

    private OwnerReference ownerReference(int offset, int length) {
        String apiVersion = "";
        String kind = "";
        String name = "";
        String uid = "";
        boolean controller = false;
        boolean block = false;
        WireReader wire = new WireReader(data, offset, length);
        while (wire.next()) {
            switch (wire.fieldNumber()) {
                case 1 -> kind = text(wire.offset(), wire.length());
                case 3 -> name = text(wire.offset(), wire.length());
                case 4 -> uid = text(wire.offset(), wire.length());
                case 5 -> apiVersion = text(wire.offset(), wire.length());
                case 6 -> controller = wire.varint() != 0;
                case 7 -> block = wire.varint() != 0;
                default -> {}
            }
        }
        return new OwnerReference(apiVersion, kind, name, uid, controller, block);
    }

    /** Returns the string at a path, or null if it is absent. */
    public @Nullable String text(FieldPath path) {
        long place = find(path);
        if (place < 0) {
            return null;
        }
        return json
                ? JsonScanner.text(data, (int) (place >>> 32), (int) place)
                : text((int) (place >>> 32), (int) place);
    }

    /**
     * Returns the location of the string, struct or bytes at a path, with the offset in the high and the length in the
     * low 32 bits; -1 if it is absent. In JSON the location includes a string's quotes.
     */
    public long find(FieldPath path) {
        int offset = messageOffset;
        int length = messageLength;
        int steps = json ? path.names().length : path.numbers().length;
        for (int i = 0; i < steps; i++) {
            long place = json
                    ? JsonScanner.find(data, offset, length, path.names()[i])
                    : WireReader.locate(data, offset, length, path.numbers()[i]);
            if (place < 0) {
                return -1;
            }
            offset = (int) (place >>> 32);
            length = (int) place;
        }
        return (long) offset << 32 | length;
    }

    /**
     * Returns a copy of the bytes with {@code metadata.resourceVersion} set.
     *
     * @throws MalformedException if the object has no metadata
     */
    public byte[] withResourceVersion(long resourceVersion) {
        if (json) {
            return ResourceVersionSplice.json(this, RESOURCE_VERSION_KEY, resourceVersion);
        }
        if (metadataOffset == 0) {
            throw new MalformedException("object has no metadata");
        }
        return Envelope.wrap(apiVersion(), kind(),
                ResourceVersionSplice.protobuf(data, messageOffset, messageLength, resourceVersion));
    }

    int metadataOffset() {
        return metadataOffset;
    }

    int metadataLength() {
        return metadataLength;
    }

    private WireReader metadata() {
        return new WireReader(data, metadataOffset, metadataLength);
    }

    private String metadataText(int number, String name) {
        if (json) {
            return jsonText(metadataOffset, metadataLength, ascii(name));
        }
        long place = WireReader.locate(data, metadataOffset, metadataLength, number);
        return place < 0 ? "" : text((int) (place >>> 32), (int) place);
    }

    private void metadataMap(int number, String name, BiConsumer<String, String> visitor) {
        if (json) {
            long place = metadataPlace(name);
            if (place >= 0) {
                new JsonScanner(data, (int) (place >>> 32), (int) place)
                        .members((key, keyLength, value, valueLength) -> {
                            String text = JsonScanner.text(data, value, valueLength);
                            visitor.accept(JsonScanner.unescape(data, key, keyLength), text == null ? "" : text);
                            return true;
                        });
            }
            return;
        }
        WireReader wire = metadata();
        while (wire.next()) {
            if (wire.fieldNumber() == number) {
                wire.require(WireReader.LENGTH_DELIMITED);
                long key = WireReader.locate(data, wire.offset(), wire.length(), 1);
                long value = WireReader.locate(data, wire.offset(), wire.length(), 2);
                visitor.accept(key < 0 ? "" : text((int) (key >>> 32), (int) key),
                        value < 0 ? "" : text((int) (value >>> 32), (int) value));
            }
        }
    }

    private long metadataPlace(String name) {
        return metadataLength == 0 ? -1 : JsonScanner.find(data, metadataOffset, metadataLength, ascii(name));
    }

    private void jsonElements(long place, JsonScanner.Element visitor) {
        if (place >= 0) {
            new JsonScanner(data, (int) (place >>> 32), (int) place).elements(visitor);
        }
    }

    private String jsonText(int offset, int length, byte[] name) {
        long place = length == 0 ? -1 : JsonScanner.find(data, offset, length, name);
        String text = place < 0 ? null : JsonScanner.text(data, (int) (place >>> 32), (int) place);
        return text == null ? "" : text;
    }

    private boolean jsonTrue(int offset, int length, String name) {
        long place = JsonScanner.find(data, offset, length, ascii(name));
        return place >= 0 && data[(int) (place >>> 32)] == 't';
    }

    private String text(int offset, int length) {
        return JsonText.decode(data, offset, length);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
