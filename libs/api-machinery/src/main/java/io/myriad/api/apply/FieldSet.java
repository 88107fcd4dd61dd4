package io.myriad.api.apply;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;

/**
 * A set of field paths, such as the fields that one manager owns. It is a tree, serialized as {@code fieldsV1}. A path
 * can be a member although its parents are not. For example
 *
 * <pre>
 * {"f:spec": {"f:replicas": {}, "f:template": {".": {}, "f:name": {}}}}
 * </pre>
 *
 * has the members {@code .spec.replicas}, {@code .spec.template} and {@code .spec.template.name}, but not
 * {@code .spec}.
 *
 * <p>Immutable. Each level consists of three arrays sorted by path element, so that set operations are linear merges
 * that share unchanged subtrees. The model is that of structured-merge-diff's {@code fieldpath.Set}.
 */
public final class FieldSet {
    /** The empty set. */
    public static final FieldSet EMPTY = new FieldSet(new PathElement[0], new boolean[0], new FieldSet[0]);

    private final PathElement[] elements;
    private final boolean[] members;
    private final FieldSet[] children;
    /** The last type with which the set needed no reconciliation. A lost update only repeats that check. */
    private @Nullable ObjectType fittingType;

    private FieldSet(PathElement[] elements, boolean[] members, FieldSet[] children) {
        this.elements = elements;
        this.members = members;
        this.children = children;
    }

    /** Returns a set with a single path, given as field names. */
    public static FieldSet ofPath(String... names) {
        FieldSet set = EMPTY;
        for (int i = names.length - 1; i >= 0; i--) {
            set = new Builder().add(new PathElement.Name(names[i]), i == names.length - 1, set).build();
        }
        return set;
    }

    /** Returns a set of dot-separated paths, such as {@code status.conditions}. */
    public static FieldSet ofPaths(Collection<String> paths) {
        return paths.stream().map(path -> ofPath(path.split("\\."))).reduce(EMPTY, FieldSet::union);
    }

    /** Returns a set of top-level fields. */
    public static FieldSet ofFields(Collection<String> names) {
        Builder builder = new Builder();
        names.stream().distinct().forEach(name -> builder.add(new PathElement.Name(name), true, EMPTY));
        return builder.build();
    }

    /**
     * Parses {@code fieldsV1}. Path elements of an unknown type are dropped.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static FieldSet parse(JsonNode fieldsV1) {
        Parsed parsed = parseLevel(fieldsV1);
        return parsed.children;
    }

    private record Parsed(boolean member, FieldSet children) {}

    private static Parsed parseLevel(JsonNode level) {
        if (!level.isObject()) {
            throw new IllegalArgumentException("fields are written as objects, not as " + level.getNodeType());
        }
        boolean member = false;
        Builder builder = new Builder();
        for (var entry : level.properties()) {
            if (entry.getKey().equals(".")) {
                member = true;
                continue;
            }
            PathElement element = PathElement.parse(entry.getKey());
            if (element != null) {
                Parsed child = parseLevel(entry.getValue());
                builder.add(element, child.member, child.children);
            }
        }
        FieldSet children = builder.build();
        return new Parsed(member || children.isEmpty(), children);
    }

    /** Serializes the set as {@code fieldsV1}, with sorted keys. */
    public ObjectNode toJson() {
        return toJson(false);
    }

    private ObjectNode toJson(boolean member) {
        ObjectNode json = JsonNodes.FACTORY.objectNode();
        if (member && elements.length > 0) {
            json.putObject(".");
        }
        for (int i = 0; i < elements.length; i++) {
            json.set(elements[i].serialized(), children[i].toJson(members[i]));
        }
        return json;
    }

    public boolean isEmpty() { return elements.length == 0; }

    /** Returns the number of members at all levels. */
    public int size() {
        int size = 0;
        for (int i = 0; i < elements.length; i++) {
            size += (members[i] ? 1 : 0) + children[i].size();
        }
        return size;
    }

    /** Returns the length of the longest path. */
    int depth() {
        int depth = 0;
        for (FieldSet child : children) {
            depth = Math.max(depth, 1 + child.depth());
        }
        return depth;
    }

    /** Whether a path, given as field names, is a member. */
    public boolean has(String... names) {
        FieldSet set = this;
        for (int i = 0; i < names.length; i++) {
            int index = set.indexOf(new PathElement.Name(names[i]));
            if (index < 0) {
                return false;
            }
            if (i == names.length - 1) {
                return set.members[index];
            }
            set = set.children[index];
        }
        return false;
    }

    /** Whether a test holds whose result depends only on the set and the type. It is skipped if it has held before. */
    boolean fits(ObjectType type, BiPredicate<FieldSet, ObjectType> test) {
        if (isEmpty() || type.equals(fittingType)) {
            return true;
        }
        boolean fits = test.test(this, type);
        fittingType = fits ? type : null;
        return fits;
    }

    boolean hasMember(PathElement element) {
        int index = indexOf(element);
        return index >= 0 && members[index];
    }

    /** Returns the members below a path element, relative to that element. */
    FieldSet below(PathElement element) {
        int index = indexOf(element);
        return index < 0 ? EMPTY : children[index];
    }

    private int indexOf(PathElement element) {
        return Arrays.binarySearch(elements, element);
    }

    /** Visits the path elements at one level of a set. */
    interface Visitor {
        void visit(PathElement element, boolean member, FieldSet below);
    }

    void forEach(Visitor visitor) {
        for (int i = 0; i < elements.length; i++) {
            visitor.visit(elements[i], members[i], children[i]);
        }
    }

    /** A predicate on a path element and the members below it. */
    interface Test {
        boolean holds(PathElement element, FieldSet below);
    }

    /** Whether the predicate holds for all path elements at this level. */
    boolean all(Test test) {
        for (int i = 0; i < elements.length; i++) {
            if (!test.holds(elements[i], children[i])) {
                return false;
            }
        }
        return true;
    }

    /**
     * Formats every member for messages, such as {@code .spec.containers[name="a"].image}. Parents come before
     * children.
     */
    public List<String> paths() {
        List<String> paths = new ArrayList<>();
        collectPaths("", paths);
        return paths;
    }

    private void collectPaths(String prefix, List<String> paths) {
        for (int i = 0; i < elements.length; i++) {
            if (members[i]) {
                paths.add(prefix + elements[i].text());
            }
        }
        for (int i = 0; i < elements.length; i++) {
            if (!children[i].isEmpty()) {
                children[i].collectPaths(prefix + elements[i].text(), paths);
            }
        }
    }

    private enum Operation {
        UNION, INTERSECTION, DIFFERENCE, DEEP_DIFFERENCE
    }

    public FieldSet union(FieldSet other) {
        return other.isEmpty() ? this : isEmpty() ? other : combine(other, Operation.UNION);
    }

    public FieldSet intersection(FieldSet other) {
        return isEmpty() || other.isEmpty() ? EMPTY : combine(other, Operation.INTERSECTION);
    }

    /** Returns the members of this set that are not in the other set. */
    public FieldSet difference(FieldSet other) {
        return isEmpty() || other.isEmpty() ? this : combine(other, Operation.DIFFERENCE);
    }

    /**
     * Returns the recursive difference: the members of this set that are neither in the other set nor below one of its
     * members.
     */
    public FieldSet without(FieldSet other) {
        return isEmpty() || other.isEmpty() ? this : combine(other, Operation.DEEP_DIFFERENCE);
    }

    private FieldSet combine(FieldSet other, Operation operation) {
        Builder builder = new Builder();
        int i = 0;
        int j = 0;
        while (i < elements.length || j < other.elements.length) {
            int order = i == elements.length
                    ? 1
                    : j == other.elements.length ? -1 : elements[i].compareTo(other.elements[j]);
            if (order < 0) {
                if (operation != Operation.INTERSECTION) {
                    builder.add(elements[i], members[i], children[i]);
                }
                i++;
            } else if (order > 0) {
                if (operation == Operation.UNION) {
                    builder.add(other.elements[j], other.members[j], other.children[j]);
                }
                j++;
            } else {
                combineOne(builder, elements[i], i, other, j, operation);
                i++;
                j++;
            }
        }
        return builder.hasEntriesOf(this) ? this : builder.buildSorted();
    }

    private void combineOne(Builder builder, PathElement element, int i, FieldSet other, int j, Operation operation) {
        FieldSet left = children[i];
        FieldSet right = other.children[j];
        switch (operation) {
            case UNION -> builder.add(element, members[i] || other.members[j], left.union(right));
            case INTERSECTION -> builder.add(element, members[i] && other.members[j], left.intersection(right));
            case DIFFERENCE -> builder.add(element, members[i] && !other.members[j], left.difference(right));
            case DEEP_DIFFERENCE -> {
                if (!other.members[j]) {
                    builder.add(element, members[i], left.without(right));
                }
            }
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FieldSet set && Arrays.equals(members, set.members)
                && Arrays.equals(elements, set.elements) && Arrays.equals(children, set.children);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(elements) * 31 + Arrays.hashCode(children);
    }

    @Override
    public String toString() {
        return paths().toString();
    }

    /** Builds one level of a set. */
    static final class Builder {
        private record Entry(PathElement element, boolean member, FieldSet children) {}

        private final List<Entry> entries = new ArrayList<>();

        /** Adds an element, unless it is neither a member nor has members below. Each element may be added once. */
        Builder add(PathElement element, boolean member, FieldSet below) {
            if (member || !below.isEmpty()) {
                entries.add(new Entry(element, member, below));
            }
            return this;
        }

        FieldSet build() {
            entries.sort((one, other) -> one.element.compareTo(other.element));
            return buildSorted();
        }

        /** Whether the entries are those of a set, which can then be shared together with its serialized form. */
        @SuppressWarnings("ReferenceEquality") // unchanged parts are shared, so comparing them deeply finds no more
        boolean hasEntriesOf(FieldSet set) {
            if (entries.size() != set.elements.length) {
                return false;
            }
            for (int i = 0; i < set.elements.length; i++) {
                Entry entry = entries.get(i);
                if (entry.element != set.elements[i] || entry.member != set.members[i]
                        || entry.children != set.children[i]) {
                    return false;
                }
            }
            return true;
        }

        FieldSet buildSorted() {
            if (entries.isEmpty()) {
                return EMPTY;
            }
            PathElement[] elements = new PathElement[entries.size()];
            boolean[] members = new boolean[elements.length];
            FieldSet[] children = new FieldSet[elements.length];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = entries.get(i).element;
                members[i] = entries.get(i).member;
                children[i] = entries.get(i).children;
            }
            return new FieldSet(elements, members, children);
        }
    }
}
