package io.myriad.cel;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;

import com.google.common.collect.ImmutableList;
import dev.cel.runtime.RuntimeEquality;
import dev.cel.runtime.RuntimeHelpers;

/**
 * A list of type {@code set} or {@code map}: equality ignores the order of elements, and {@code +} adds new elements
 * and replaces those with the same key.
 */
final class AssociativeList extends AbstractList<Object> implements RandomAccess {
    private static final RuntimeEquality EQUALITY = RuntimeEquality.create(RuntimeHelpers.create(),
            Environment.OPTIONS);

    private final List<Object> elements;
    private final List<String> keys;

    /** @param keys the map keys that identify an element; empty for a set, whose elements are identified by value */
    AssociativeList(List<Object> elements, List<String> keys) {
        this.elements = elements;
        this.keys = keys;
    }

    /** Whether a map contains a key. Numeric keys match across int, uint and double. */
    static boolean has(Object key, Map<?, ?> map) {
        return map instanceof SelectableDevice.Domains
                ? map.containsKey(key)
                : EQUALITY.findInMap(map, key).isPresent();
    }

    @SuppressWarnings("unchecked") // CEL lists can hold any value
    static List<Object> sum(List<?> one, List<?> other) {
        return one instanceof AssociativeList list
                ? list.merged(other)
                : RuntimeHelpers.concat((List<Object>) one, (List<Object>) other);
    }

    static boolean equal(Object one, Object other) {
        if (one == NoObject.INSTANCE || other == NoObject.INSTANCE) {
            return EQUALITY.objectEquals(NoObject.plain(one), NoObject.plain(other));
        }
        if (one instanceof AssociativeList list && other instanceof List<?> more) {
            return list.hasSameElements(more);
        }
        if (one instanceof List<?> list && other instanceof List<?> more) {
            if (list.size() != more.size()) {
                return false;
            }
            var others = more.iterator();
            for (Object element : list) {
                if (!equal(element, others.next())) {
                    return false;
                }
            }
            return true;
        }
        if (one instanceof Map<?, ?> map && other instanceof Map<?, ?> more) {
            return map.size() == more.size() && map.entrySet().stream().allMatch(entry -> EQUALITY
                    .findInMap(more, entry.getKey()).filter(value -> equal(entry.getValue(), value)).isPresent());
        }
        return EQUALITY.objectEquals(one, other);
    }

    private Object key(Object element) {
        if (keys.isEmpty() || !(element instanceof Map<?, ?> fields)) {
            return element;
        }
        List<Object> key = new ArrayList<>(keys.size());
        for (String name : keys) {
            key.add(fields.get(name));
        }
        return key;
    }

    private Map<Object, Object> byKey() {
        Map<Object, Object> byKey = LinkedHashMap.newLinkedHashMap(elements.size());
        elements.forEach(element -> byKey.put(key(element), element));
        return byKey;
    }

    private boolean hasSameElements(List<?> other) {
        if (other.size() != elements.size()) {
            return false;
        }
        Map<Object, Object> left = byKey();
        for (Object element : other) {
            Object mine = left.remove(key(element));
            if (mine == null || !equal(mine, element)) {
                return false;
            }
        }
        return left.isEmpty();
    }

    private AssociativeList merged(List<?> other) {
        Map<Object, Object> merged = byKey();
        other.forEach(element -> merged.put(key(element), element));
        return new AssociativeList(ImmutableList.copyOf(merged.values()), keys);
    }

    @Override
    public Object get(int index) {
        return elements.get(index);
    }

    @Override
    public int size() {
        return elements.size();
    }
}
