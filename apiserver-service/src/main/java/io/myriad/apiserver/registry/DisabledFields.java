package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.version.Features;

/**
 * Drops the fields of disabled feature gates from built-in objects. As upstream, an object that already uses a gate's
 * fields may keep using them. Thread-safe.
 *
 * <p>The rules of a kind form a tree with only the paths that lead to a disabled field, so an object without such fields
 * costs one partial traversal. Sets of {@linkplain DropRule#group groups} are bit masks.
 */
final class DisabledFields {
    private enum Pass {
        FIND_IN_NEW, FIND_IN_OLD, DROP
    }

    private record Check(DropRule rule, long group) {}

    /** @param map whether the field is a map of objects */
    private record Branch(String field, boolean map, Tree tree) {}

    private record Tree(List<Check> checks, List<Branch> branches) {
        boolean isEmpty() { return checks.isEmpty() && branches.isEmpty(); }
    }

    private final Features features;
    private final Map<ObjectType, Tree> byKind = new ConcurrentHashMap<>();

    DisabledFields(Features features) {
        this.features = features;
    }

    /** @param old the stored object, or null on a create */
    void drop(ObjectType kind, ObjectNode object, @Nullable ObjectNode old) {
        Tree tree = byKind.get(kind);
        if (tree == null) {
            tree = tree(kind, new ArrayList<>(), new HashSet<>());
            byKind.put(kind, tree);
        }
        long groups = visit(object, tree, Pass.FIND_IN_NEW, -1L);
        if (groups != 0 && old != null) {
            groups &= ~visit(old, tree, Pass.FIND_IN_OLD, groups);
        }
        if (groups != 0) {
            visit(object, tree, Pass.DROP, groups);
        }
    }

    /**
     * @param groups the kind's groups so far, in the order of their bits
     * @param enclosing the types on the path to this one, since the schema of a CustomResourceDefinition is recursive
     */
    private Tree tree(ObjectType type, List<String> groups, Set<ObjectType> enclosing) {
        // Immutable lists have a class for each size, which would slow down the calls in visit.
        List<Check> checks = new ArrayList<>();
        DropRule.of(type, features).forEach(rule -> checks.add(new Check(rule, bit(rule.group(), groups))));
        List<Branch> branches = new ArrayList<>();
        enclosing.add(type);
        for (Field field : type.fields()) {
            ObjectType below = structure(field.shape());
            // Upstream leaves embedded kinds alone, such as the claims in a StatefulSet.
            if (below != null && !below.typeMeta() && !enclosing.contains(below)) {
                Tree tree = tree(below, groups, enclosing);
                if (!tree.isEmpty()) {
                    branches.add(new Branch(field.name(), field.shape() instanceof Shape.MapOf, tree));
                }
            }
        }
        enclosing.remove(type);
        return new Tree(checks, branches);
    }

    private static long bit(String group, List<String> groups) {
        if (!groups.contains(group)) {
            if (groups.size() == Long.SIZE) {
                throw new IllegalStateException("a kind has fields of more than " + Long.SIZE + " disabled gates");
            }
            groups.add(group);
        }
        return 1L << groups.indexOf(group);
    }

    private static @Nullable ObjectType structure(Shape shape) {
        return switch (shape) {
            case Shape.Structure structure -> structure.type();
            case Shape.ListOf list -> structure(list.element());
            case Shape.MapOf map -> structure(map.value());
            case Shape.Scalar _,Shape.Any _ -> null;
        };
    }

    /** Returns those of the groups that a value uses. */
    private static long visit(JsonNode value, Tree tree, Pass pass, long groups) {
        if (!(value instanceof ObjectNode object)) {
            return 0;
        }
        long used = 0;
        for (int i = 0; i < tree.checks.size(); i++) {
            Check check = tree.checks.get(i);
            DropRule rule = check.rule;
            if ((groups & check.group) != 0 && (pass == Pass.FIND_IN_OLD ? rule.inUse() : rule.isSet()).test(object)) {
                used |= check.group;
                if (pass == Pass.DROP) {
                    rule.drop().accept(object);
                }
            }
        }
        for (int i = 0; i < tree.branches.size(); i++) {
            Branch branch = tree.branches.get(i);
            JsonNode child = object.get(branch.field);
            if (child instanceof ArrayNode list) {
                for (int j = 0; j < list.size(); j++) {
                    used |= visit(list.get(j), branch.tree, pass, groups);
                }
            } else if (child != null && branch.map) {
                for (JsonNode element : child) {
                    used |= visit(element, branch.tree, pass, groups);
                }
            } else if (child != null) {
                used |= visit(child, branch.tree, pass, groups);
            }
        }
        return used;
    }
}
