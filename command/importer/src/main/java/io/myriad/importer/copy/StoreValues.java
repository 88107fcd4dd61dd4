package io.myriad.importer.copy;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.myriad.apiserver.storage.StoredKind;

/** Lays out objects as the keys and values of a store. */
public final class StoreValues {
    private StoreValues() {}

    /** The objects are not changed. Custom resources without a definition have no key, and are omitted. */
    public static SortedMap<String, byte[]> of(CopiedObjects given) {
        CopiedObjects objects = given.fork();
        Map<String, StoredKind> custom = CustomKinds.stored(objects);
        SortedMap<String, byte[]> values = new TreeMap<>(ServiceAllocations.reserve(objects));
        objects.forEach((key, value) -> {
            BuiltinKind builtin = objects.builtin(key.kind());
            StoredKind stored = builtin == null ? custom.get(key.kind()) : builtin.stored();
            if (stored != null) {
                values.put(stored.key(key.namespace(), key.name()), value.bytes());
            }
        });
        return values;
    }
}
