package io.myriad.api.tree;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ContainerNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields of an object in insertion order. Most objects have few fields, which are kept in one array and found by a
 * linear search. Larger objects use a hash table.
 */
final class PropertyMap extends AbstractMap<String, JsonNode> {
    private static final int FIRST_CAPACITY = 4;
    private static final int MAX_LINEAR_SIZE = 32;
    private static final Object[] NO_SLOTS = {};

    /** Names at even indexes, each followed by its value. */
    private Object[] slots = NO_SLOTS;
    private int used;
    /** A Bloom filter of the names, because most lookups are for optional fields that are absent. */
    private long names;
    /** Replaces the array in a large object. */
    private @Nullable Map<String, JsonNode> table;
    /** The encoded form, as long as it is up to date. */
    private @Nullable Encoded source;
    /** The object whose encoded form contains this one. */
    private @Nullable PropertyMap owner;
    private volatile boolean undecoded;

    PropertyMap() {}

    PropertyMap(Encoded source) {
        this.source = source;
        this.undecoded = true;
    }

    @Nullable
    Encoded source() {
        return source;
    }

    /** Discards the encoded forms that a change of this object outdates. */
    void modified() {
        for (PropertyMap map = this; map != null; map = map.owner) {
            map.source = null;
        }
    }

    private void ensureDecoded() {
        if (undecoded) {
            decode();
        }
    }

    private synchronized void decode() {
        if (undecoded) {
            PropertyMap decoded = ((CompactObject) Objects.requireNonNull(source).decode()).map();
            slots = decoded.slots;
            used = decoded.used;
            names = decoded.names;
            table = decoded.table;
            trackValues();
            undecoded = false;
        }
    }

    /** Makes changes below this object discard its encoded form.  */
    private void trackValues() {
        if (table != null) {
            table.replaceAll((_, value) -> tracked(value));
        }
        for (int i = 1; i < used; i += 2) {
            if (slots[i] instanceof ContainerNode<?> container) {
                slots[i] = tracked(container);
            }
        }
    }

    private JsonNode tracked(JsonNode value) {
        if (value instanceof ObjectNode object) {
            PropertyMap map = ((CompactObject) object).map();
            map.owner = this;
            map.trackValues();
        } else if (value instanceof ArrayNode array) {
            List<JsonNode> elements = new ArrayList<>(array.size());
            for (int i = 0; i < array.size(); i++) {
                elements.add(tracked(array.get(i)));
            }
            return new ArrayNode(JsonNodes.FACTORY, new ElementList(elements, this));
        }
        return value;
    }

    private static long bit(String name) {
        return 1L << ((name.hashCode() * 0x9E3779B9) >>> 26);
    }

    private int indexOf(@Nullable Object key) {
        return key instanceof String name && (names & bit(name)) != 0 ? search(name) : -1;
    }

    private int search(String name) {
        int hash = name.hashCode();
        for (int i = 0; i < used; i += 2) {
            String candidate = (String) slots[i];
            if (candidate.hashCode() == hash && candidate.equals(name)) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public @Nullable JsonNode get(@Nullable Object key) {
        ensureDecoded();
        if (table != null) {
            return table.get(key);
        }
        int index = indexOf(key);
        return index < 0 ? null : (JsonNode) slots[index + 1];
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        ensureDecoded();
        return table != null ? table.size() : used / 2;
    }

    @Override
    public @Nullable JsonNode put(String name, JsonNode value) {
        ensureDecoded();
        int index = indexOf(name);
        if (index >= 0) {
            return replaceAt(index, value);
        }
        modified();
        if (used == slots.length && table == null) {
            grow();
        }
        if (table != null) {
            return table.put(name, value);
        }
        slots[used++] = name;
        slots[used++] = value;
        names |= bit(name);
        return null;
    }

    private JsonNode replaceAt(int index, JsonNode value) {
        JsonNode previous = (JsonNode) slots[index + 1];
        if (value.isContainer() || !value.equals(previous)) {
            modified();
        }
        slots[index + 1] = value;
        return previous;
    }

    private void grow() {
        if (used < 2 * MAX_LINEAR_SIZE) {
            slots = Arrays.copyOf(slots, Math.max(2 * FIRST_CAPACITY, 2 * used));
        } else {
            table = new LinkedHashMap<>(this);
            slots = NO_SLOTS;
            used = 0;
            names = 0;
        }
    }

    @Override
    public void putAll(Map<? extends String, ? extends JsonNode> others) {
        if (others instanceof PropertyMap map && !map.isEmpty() && map.table == null && isEmpty() && table == null) {
            modified();
            slots = Arrays.copyOf(map.slots, map.slots.length);
            used = map.used;
            names = map.names;
        } else {
            others.forEach(this::put);
        }
    }

    @Override
    public @Nullable JsonNode remove(@Nullable Object key) {
        ensureDecoded();
        if (table != null) {
            JsonNode removed = table.remove(key);
            if (removed != null) {
                modified();
            }
            return removed;
        }
        int index = indexOf(key);
        return index < 0 ? null : removeAt(index);
    }

    @Override
    public void clear() {
        ensureDecoded();
        modified();
        Arrays.fill(slots, 0, used, "");
        used = 0;
        names = 0;
        table = null;
    }

    private JsonNode removeAt(int index) {
        modified();
        JsonNode previous = (JsonNode) slots[index + 1];
        used -= 2;
        System.arraycopy(slots, index + 2, slots, index, used - index);
        Arrays.fill(slots, used, used + 2, "");
        return previous;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super JsonNode> action) {
        ensureDecoded();
        if (table != null) {
            table.forEach(action);
        }
        for (int i = 0; i < used; i += 2) {
            action.accept((String) slots[i], (JsonNode) slots[i + 1]);
        }
    }

    PropertyMap deepCopy() {
        Encoded encoded = source;
        if (encoded != null) {
            return new PropertyMap(encoded);
        }
        PropertyMap copy = new PropertyMap();
        copy.putAll(this);
        if (copy.table != null) {
            copy.table.replaceAll((name, value) -> value.deepCopy());
        }
        for (int i = 1; i < copy.used; i += 2) {
            if (copy.slots[i] instanceof ContainerNode<?> container) {
                copy.slots[i] = container.deepCopy();
            }
        }
        return copy;
    }

    @Override
    public Set<Map.Entry<String, JsonNode>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<String, JsonNode>> iterator() {
                ensureDecoded();
                return table != null
                        ? new TableCursor<>(table, entry -> new Property(entry.getKey(), entry.getValue()))
                        : new Cursor<>(PropertyMap::propertyAt);
            }

            @Override
            public int size() {
                return PropertyMap.this.size();
            }
        };
    }

    @Override
    public Collection<JsonNode> values() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<JsonNode> iterator() {
                ensureDecoded();
                return table != null
                        ? new TableCursor<>(table, Map.Entry::getValue)
                        : new Cursor<>((map, index) -> (JsonNode) map.slots[index + 1]);
            }

            @Override
            public int size() {
                return PropertyMap.this.size();
            }
        };
    }

    private Map.Entry<String, JsonNode> propertyAt(int index) {
        return new Property((String) slots[index], (JsonNode) slots[index + 1]);
    }

    private interface SlotReader<T> {
        T read(PropertyMap map, int index);
    }

    private final class Cursor<T> implements Iterator<T> {
        private final SlotReader<T> reader;
        private int next;

        Cursor(SlotReader<T> reader) {
            this.reader = reader;
        }

        @Override
        public boolean hasNext() {
            return next < used;
        }

        @Override
        public T next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            next += 2;
            return reader.read(PropertyMap.this, next - 2);
        }

        @Override
        public void remove() {
            next -= 2;
            removeAt(next);
        }
    }

    private final class TableCursor<T> implements Iterator<T> {

        private final Iterator<Map.Entry<String, JsonNode>> entries;
        private final Function<Map.Entry<String, JsonNode>, T> reader;

        TableCursor(Map<String, JsonNode> table, Function<Map.Entry<String, JsonNode>, T> reader) {
            this.entries = table.entrySet().iterator();
            this.reader = reader;
        }

        @Override
        public boolean hasNext() {
            return entries.hasNext();
        }

        @Override
        public T next() {
            return reader.apply(entries.next());
        }

        @Override
        public void remove() {
            entries.remove();
            modified();
        }
    }

    private final class Property extends AbstractMap.SimpleEntry<String, JsonNode> {
        private static final long serialVersionUID = 1L;

        Property(String name, JsonNode value) {
            super(name, value);
        }

        @Override
        public JsonNode setValue(JsonNode value) {
            put(getKey(), value);
            return super.setValue(value);
        }
    }
}
