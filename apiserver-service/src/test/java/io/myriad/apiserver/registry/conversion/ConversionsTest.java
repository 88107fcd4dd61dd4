package io.myriad.apiserver.registry.conversion;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.schema.Shape;
import io.myriad.apiserver.storage.StorageKeys;

import static org.assertj.core.api.Assertions.assertThat;

class ConversionsTest {
    private final Set<List<String>> compared = new HashSet<>();

    private boolean same(Shape one, Shape other) {
        return switch (one) {
            case Shape.Structure left -> other instanceof Shape.Structure right && same(left.type(), right.type());
            case Shape.ListOf left -> other instanceof Shape.ListOf right && same(left.element(), right.element());
            case Shape.MapOf left -> other instanceof Shape.MapOf right && same(left.value(), right.value());
            case Shape.Scalar left -> other instanceof Shape.Scalar right && left.kind() == right.kind();
            case Shape.Any any -> any.equals(other);
        };
    }

    private boolean same(ObjectType one, ObjectType other) {
        if (one == other || !compared.add(List.of(one.name(), other.name()))) {
            return true;
        }
        return one.form() == other.form() && one.fields().size() == other.fields().size()
                && one.fields().stream().allMatch(field -> same(field, other.field(field.name())));
    }

    private boolean same(Field one, Field other) {
        return other != null && same(one.shape(), other.shape())
                && Objects.equals(wire(one.wire()), wire(other.wire()));
    }

    private static String wire(Field.Wire wire) {
        return wire == null ? "" : wire.number() + " " + wire.type() + " " + Arrays.toString(wire.via());
    }

    /** A version that is called the same as another is served from its stored bytes, so that each field must have its number. */
    @Test
    void versionsThatAreCalledTheSameHaveTheSameFields() {
        StorageKeys keys = new StorageKeys("/registry/");
        Schema schema = Schema.builtin();
        Set<String> wrong = new TreeSet<>();
        for (Resource served : schema.resources()) {
            GroupVersionKind stored;
            try {
                stored = keys.builtin(served).kind();
            } catch (IllegalArgumentException notStored) {
                continue;
            }
            // v1 has left two fields out, whose numbers it does not use for others.
            if (!served.kind().kind().equals("PodCertificateRequest") && Conversions.sameShape(stored, served.kind())) {
                compared.clear();
                if (!same(schema.kind(stored), served.type())) {
                    wrong.add(served.kind() + " from " + stored);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void everyVersionCanBeServed() {
        StorageKeys keys = new StorageKeys("/registry/");
        Set<String> missing = new TreeSet<>();
        for (Resource served : Schema.builtin().resources()) {
            GroupVersionKind stored;
            try {
                stored = keys.builtin(served).kind();
            } catch (IllegalArgumentException notStored) {
                continue;
            }
            if (!stored.equals(served.kind()) && !Conversions.sameShape(stored, served.kind())
                    && Conversions.between(stored, served.kind()) == null) {
                missing.add(served.kind() + " from " + stored);
            }
        }
        assertThat(missing).isEmpty();
    }
}
