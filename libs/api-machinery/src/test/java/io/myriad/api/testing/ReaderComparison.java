package io.myriad.api.testing;

import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;

/** Compares what a reader finds in random objects in protobuf with what it finds in JSON. */
public final class ReaderComparison {
    private static final int OBJECTS = 1_000;
    /** Most random objects are not valid. So many have to be readable, or little is compared. */
    private static final int READABLE_MIN = 100;

    private ReaderComparison() {}

    /**
     * Reads random objects of a built-in kind.
     *
     * @param seed which objects; the error names it
     * @param reader reads an object, or throws when something is wrong with it
     * @throws AssertionError when it finds different things
     */
    public static void check(GroupVersionKind kind, long seed,
            Function<ObjectBytes, ? extends @Nullable Object> reader) {
        ObjectType type = Objects.requireNonNull(Schema.builtin().kind(kind), kind::toString);
        RandomGenerator random = new Random(seed);
        int readable = 0;
        for (int i = 0; i < OBJECTS; i++) {
            Encodings object = Encodings.of(kind, new RandomObjects(random, random.nextDouble(0.6)).of(kind, type));
            Result protobuf = result(reader, object.protobuf());
            Result json = result(reader, object.json());
            if (!protobuf.equals(json)) {
                throw new AssertionError("object " + i + " -Dmyriad.seed=" + seed + ": in protobuf " + protobuf
                        + ", in JSON " + json);
            }
            readable += protobuf.value == null ? 0 : 1;
        }
        if (readable < READABLE_MIN) {
            throw new AssertionError("only " + readable + " readable objects, -Dmyriad.seed=" + seed);
        }
    }

    private static Result result(Function<ObjectBytes, ? extends @Nullable Object> reader, ObjectBytes object) {
        try {
            return new Result(reader.apply(object), "");
        } catch (RuntimeException e) {
            return new Result(null, e.toString());
        }
    }

    private record Result(@Nullable Object value, String error) {}
}
