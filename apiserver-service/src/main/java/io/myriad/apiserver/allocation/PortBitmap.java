package io.myriad.apiserver.allocation;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.storage.KeyValueStore;

/**
 * Allocates node ports in the format of kube-apiserver: a RangeAllocation under a key of its own, whose data is a
 * bitmap of the range as a big-endian number with bit 0 for the first port. Every change is a conditional write of
 * that key, retried on conflict, so that servers agree.
 *
 * <p>The stored range can differ from this server's, after or during a change of {@code --service-node-port-range}. Each
 * write keeps the allocated ports outside this server's range, and extends the stored range to include them.
 */
public final class PortBitmap {
    private static final int WRITE_TRIES = 64;
    /** The maximum number of past versions that are read to confirm a leak. */
    private static final int HISTORY_MAX = 10_000;
    private static final int BAND_MIN = 16;
    private static final int BAND_MAX = 128;
    private static final int BAND_DIVISOR = 32;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})-\\d{1,5}");
    private static final String KIND = "RangeAllocation";
    private static final ObjectType TYPE = Schema.builtin().type("io.k8s.api.core.v1.RangeAllocation");

    private final KeyValueStore store;
    private final String key;
    private final int first;
    private final int size;
    private final RandomGenerator random;

    /**
     * @param revision the revision of the last write; 0 if there is none
     * @param taken has bit N set if port N is allocated
     */
    record State(long revision, BigInteger taken) {}

    /** Returns the updated bitmap, or null for no change. */
    private interface Change {
        @Nullable
        BigInteger apply(BigInteger taken);
    }

    /**
     * @param key the store's key, such as {@code /registry/ranges/servicenodeports}
     * @param first the first port
     * @param last the last port
     */
    public PortBitmap(KeyValueStore store, String key, int first, int last, RandomGenerator random) {
        this.store = store;
        this.key = key;
        this.first = first;
        this.size = last - first + 1;
        this.random = random;
    }

    public boolean inRange(int port) {
        return port >= first && port < first + size;
    }

    /** Whether the port is currently allocated. */
    public boolean isTaken(int port) {
        return inRange(port) && read().taken.testBit(port);
    }

    /** Returns the configured range, such as {@code 30000-32767}. */
    String range() {
        return first + "-" + (first + size - 1);
    }

    /** Allocates a free port. Manifests tend to name low ports, so that static band is used last (KEP-3668). */
    public int allocate() {
        int[] found = {-1};
        int band = size <= BAND_MIN ? 0 : Math.clamp(size / BAND_DIVISOR, BAND_MIN, BAND_MAX);
        int dynamic = size - band;
        change(taken -> {
            int start = random.nextInt(dynamic);
            for (int i = 0; i < size; i++) {
                int bit = first + (i < dynamic ? band + (start + i) % dynamic : i - dynamic);
                if (!taken.testBit(bit)) {
                    found[0] = bit;
                    return taken.setBit(bit);
                }
            }
            throw new StatusException(Status.internal("failed to allocate a nodePort: range is full"));
        });
        return found[0];
    }

    /** Allocates a specific port. Returns false if it is already allocated. */
    public boolean reserve(int port) {
        boolean[] free = {false};
        change(taken -> {
            free[0] = !taken.testBit(port);
            return free[0] ? taken.setBit(port) : null;
        });
        return free[0];
    }

    public void release(int port) {
        change(taken -> taken.testBit(port) ? taken.clearBit(port) : null);
    }

    private void change(Change change) {
        for (int i = 0; i < WRITE_TRIES; i++) {
            State state = read();
            BigInteger wanted = change.apply(state.taken);
            if (wanted == null || replace(state, wanted)) {
                return;
            }
        }
        throw new StatusException(Status.internal("too many concurrent node port allocations"));
    }

    /** Writes the bitmap; returns false if it has changed since it was read. */
    boolean replace(State state, BigInteger taken) {
        int low = taken.signum() == 0 ? first : Math.min(first, taken.getLowestSetBit());
        byte[] value = encode(low, Math.max(first + size, taken.bitLength()) - low, taken.shiftRight(low));
        return (state.revision == 0 ? store.create(key, value, 0) : store.replace(key, state.revision, value, 0)) != 0;
    }

    State read() {
        return decode(store.get(key));
    }

    /** Returns the ports that were allocated in every version since a revision; none if that history is unavailable. */
    BigInteger takenSince(long revision, State latest) {
        BigInteger always = latest.taken;
        State version = latest;
        try {
            for (int i = 0; i < HISTORY_MAX && version.revision > revision; i++) {
                version = decode(store.range(key, key + '\0', version.revision - 1, 1).items().stream().findFirst()
                        .orElse(null));
                always = always.and(version.taken);
            }
        } catch (KeyValueStore.CompactedException e) {
            return BigInteger.ZERO;
        }
        return version.revision == revision ? always : BigInteger.ZERO;
    }

    private State decode(KeyValueStore.@Nullable KeyValue found) {
        if (found == null) {
            return new State(0, BigInteger.ZERO);
        }
        Envelope envelope = Envelope.parse(found.value());
        ObjectNode object = ProtobufReader.read(found.value(), envelope.offset(), envelope.length(), TYPE);
        byte[] data = Base64.getDecoder().decode(object.path("data").stringValue(""));
        Matcher range = RANGE.matcher(object.path("range").stringValue(""));
        return new State(found.revision(),
                new BigInteger(1, data).shiftLeft(range.matches() ? Integer.parseInt(range.group(1)) : first));
    }

    /** Returns the stored value for a range, in which bit 0 of {@code taken} is the first port. */
    public static byte[] encode(int first, int size, BigInteger taken) {
        byte[] number = taken.toByteArray();
        // Strip the sign byte of BigInteger.
        byte[] data = number.length > 1 && number[0] == 0
                ? Arrays.copyOfRange(number, 1, number.length)
                : number;
        ObjectNode object = JsonNodes.FACTORY.objectNode();
        object.putObject("metadata");
        object.put("range", first + "-" + (first + size - 1)).put("data", Base64.getEncoder().encodeToString(data));
        return Envelope.wrap("v1", KIND, ProtobufWriter.write(object, TYPE));
    }
}
