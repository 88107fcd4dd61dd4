package io.myriad.apiserver.storage;

import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.api.codec.WireReader;

/**
 * Keeps what the large protobuf objects of one resource have in common once. An object uses the base of its previous
 * version, or a recent base of its family, which are the objects with its namespace and {@code generateName}. If none
 * is similar enough, it becomes a base itself. Only objects refer to bases strongly, so the garbage collector frees
 * them. Thread-safe.
 *
 * <p>An object that is the last user of its base retains at most {@code 1 / OVERHEAD_DIVISOR} more than its size.
 *
 * <p>The metadata before the managed fields is kept in one piece, so that selectors can read labels directly.
 */
public final class SharedBases {
    /** The minimum size of an object after its head. Below it, lists would lose more time than memory is saved. */
    static final int MIN_BYTES = 6 << 10;
    /** The maximum size of an object, which bounds the encoder's buffers and the time for one object. */
    static final int MAX_BYTES = 256 << 10;
    static final int OVERHEAD_DIVISOR = 8;
    /** A base is tried if its length differs by at most this fraction, so each phase of a pod gets its own base. */
    private static final int LENGTH_TOLERANCE_DIVISOR = 32;
    private static final int MAX_FAMILIES = 16_384;
    private static final int MAX_BASES_PER_FAMILY = 8;
    /** The maximum number of a family's bases that are compared with one object. */
    private static final int MAX_ATTEMPTS = 3;
    private static final int GENERATE_NAME_FIELD = 2;

    private record Family(String namespace, String generateName) {}

    /** The bases of each family, most recently used first. */
    private final Cache<Family, List<WeakReference<byte[]>>> families = Caches.withMaximumSize(MAX_FAMILIES);
    private final DeltaEncoder encoder = new DeltaEncoder();

    /**
     * Returns an object with the same content, which shares a base if it is large.
     *
     * @param object an object whose metadata is well-formed protobuf
     * @param previous the version that it replaces, or null
     */
    public CachedObject share(CachedObject object, @Nullable CachedObject previous) {
        int headLength = object.size() < MIN_BYTES || object.size() > MAX_BYTES
                ? 0
                : ProtobufMetadata.headLength(object);
        return headLength == 0 || object.size() - headLength < MIN_BYTES
                ? object
                : share(object, headLength, new Family(object.namespace(), generateName(object)),
                        previous instanceof DeltaObject delta ? delta.base() : null);
    }

    private static String generateName(CachedObject object) {
        for (WireReader metadata = ProtobufMetadata.fields(object); metadata != null && metadata.next();) {
            if (metadata.fieldNumber() == GENERATE_NAME_FIELD) {
                return new String(metadata.array(), metadata.offset(), metadata.length(), StandardCharsets.UTF_8);
            }
        }
        return "";
    }

    @SuppressWarnings("ReferenceEquality") // only avoids a second attempt with the same array
    private synchronized CachedObject share(CachedObject object, int headLength, Family family,
            byte @Nullable [] previousBase) {
        CachedObject shared = previousBase != null && hasSimilarLength(object, headLength, previousBase)
                ? encode(object, headLength, previousBase)
                : null;
        if (shared != null) {
            return shared;
        }
        List<WeakReference<byte[]>> bases = families.get(family, absent -> new ArrayList<>());
        int attempts = 0;
        for (int i = 0; i < bases.size() && attempts < MAX_ATTEMPTS; i++) {
            byte[] base = bases.get(i).get();
            if (base != null && base != previousBase && hasSimilarLength(object, headLength, base)) {
                attempts++;
                shared = encode(object, headLength, base);
                if (shared != null) {
                    bases.addFirst(bases.remove(i));
                    return shared;
                }
            }
        }
        byte[] bytes = object.bytes();
        byte[] base = Arrays.copyOfRange(bytes, headLength, bytes.length);
        bases.addFirst(new WeakReference<>(base));
        if (bases.size() > MAX_BASES_PER_FAMILY) {
            bases.removeLast();
        }
        return new DeltaObject(object, encoder.encodeAsBase(bytes, headLength), headLength, base);
    }

    private static boolean hasSimilarLength(CachedObject object, int headLength, byte[] base) {
        int length = object.size() - headLength;
        return Math.abs(base.length - length) <= length / LENGTH_TOLERANCE_DIVISOR;
    }

    private @Nullable CachedObject encode(CachedObject object, int headLength, byte[] base) {
        int length = object.size() - headLength;
        byte[] delta = encoder.encode(object.bytes(), headLength, base,
                length + length / OVERHEAD_DIVISOR - base.length);
        return delta == null ? null : new DeltaObject(object, delta, headLength, base);
    }
}
