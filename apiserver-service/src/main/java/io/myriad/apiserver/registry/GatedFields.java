package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;

/**
 * Drops the fields that the schema tables mark with a feature gate that is disabled here, but enabled in another supported
 * version. As upstream, an object that already uses a gate's fields may keep using them. Thread-safe.
 */
final class GatedFields {
    private static final String POD_SPEC = "io.k8s.api.core.v1.PodSpec";
    private static final Set<String> CLAIM_FIELDS = Set.of("distinctAttribute", "tolerations");

    /** The places in a type at which a gate has fields: its own fields, and those below other fields. */
    private record Places(List<String> own, Map<Field, Places> nested, List<GatedPodFields> ofPodSpec) {
        boolean isEmpty() { return own.isEmpty() && nested.isEmpty() && ofPodSpec.isEmpty(); }
    }

    private final Features features;
    private final List<String> gates;
    /** For each built-in kind, the places of each disabled gate that it has. */
    private final Map<ObjectType, List<Places>> byKind = new ConcurrentHashMap<>();

    GatedFields(Features features) {
        this.features = features;
        this.gates = features.states().stream().map(Features.State::name).filter(features::lacks).toList();
    }

    /** @param old the stored object, or null on a create */
    void drop(ServedResource resource, ObjectNode object, @Nullable ObjectNode old) {
        if (gates.isEmpty() || resource.custom()) {
            return;
        }
        for (Places places : byKind.computeIfAbsent(resource.type(), this::places)) {
            if (visit(object, places, false) && (old == null || !visit(old, places, false))) {
                visit(object, places, true);
            }
        }
    }

    private List<Places> places(ObjectType kind) {
        return gates.stream().map(gate -> places(kind, gate, new HashSet<>())).filter(places -> !places.isEmpty())
                .toList();
    }

    /** @param enclosing the types on the path to this one, since the schema of a CustomResourceDefinition is recursive */
    private Places places(ObjectType type, String gate, Set<ObjectType> enclosing) {
        List<String> own = new ArrayList<>();
        Map<Field, Places> nested = new LinkedHashMap<>();
        enclosing.add(type);
        for (Field field : type.fields()) {
            ObjectType below = structure(field.shape());
            if (gate(field).equals(gate)) {
                own.add(field.name());
            } else if (below != null && !enclosing.contains(below)) {
                Places places = places(below, gate, enclosing);
                if (!places.isEmpty()) {
                    nested.put(field, places);
                }
            }
        }
        enclosing.remove(type);
        return new Places(own, nested, type.name().equals(POD_SPEC) ? GatedPodFields.of(gate) : List.of());
    }

    /** Returns the gate without which a field is dropped, or empty. The tables have the latest version's. */
    private String gate(Field field) {
        if (CLAIM_FIELDS.contains(field.name()) && !features.isEnabled(Feature.DROPPED_CLAIM_FIELDS)) {
            return "";
        }
        if (field.name().equals("allocationTimestamp") && !features.isEnabled(Feature.RETAINED_ALLOCATION_TIMESTAMP)) {
            return Feature.DRA_DEVICE_BINDING_CONDITIONS.gate();
        }
        return field.gate();
    }

    private static @Nullable ObjectType structure(Shape shape) {
        return switch (shape) {
            case Shape.Structure structure -> structure.type();
            case Shape.ListOf list -> structure(list.element());
            case Shape.MapOf map -> structure(map.value());
            case Shape.Scalar _,Shape.Any _ -> null;
        };
    }

    /** Returns whether a value has one of the fields, and removes them if that is requested. */
    private static boolean visit(JsonNode value, Places places, boolean remove) {
        if (!(value instanceof ObjectNode object)) {
            return false;
        }
        boolean used = false;
        for (GatedPodFields fields : places.ofPodSpec) {
            used |= fields.visit(object, remove);
        }
        for (String name : places.own) {
            used |= (remove ? object.remove(name) : object.get(name)) != null;
        }
        for (Map.Entry<Field, Places> entry : places.nested.entrySet()) {
            JsonNode child = object.path(entry.getKey().name());
            for (JsonNode element : entry.getKey().shape() instanceof Shape.Structure ? List.of(child) : child) {
                used |= visit(element, entry.getValue(), remove);
            }
        }
        return used;
    }
}
