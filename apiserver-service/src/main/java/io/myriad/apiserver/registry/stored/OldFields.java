package io.myriad.apiserver.registry.stored;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import com.google.common.primitives.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.Varints;
import io.myriad.api.codec.WireReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.apiserver.kind.strategy.Defaults;

/** Moves the fields of versions that are no longer served to their places in the storage version. */
final class OldFields {
    private static final String ROLLBACK_TO = "deprecated.deployment.rollback.to";
    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";
    /** The protobuf field number of {@code spec}, and of the rules or endpoints of kinds without one. */
    private static final int SPEC = 2;
    /** The target of a renumbering that drops the field. */
    private static final int DROPPED = 0;

    private OldFields() {}

    /** Decodes a protobuf message of an old version with the type of the storage version. */
    static ObjectNode read(GroupVersionKind kind, byte[] old, ObjectType type) {
        byte[] message = switch (kind.version() + " " + kind.kind()) {
            // The rules had a second field, attributeRestrictions.
            case "v1alpha1 Role", "v1alpha1 ClusterRole" ->
                edit(old, rule -> renumber(rule, Map.of(2, DROPPED, 3, 2, 4, 3, 5, 4, 6, 5)), SPEC);
            // The hints came before the zone.
            case "v1beta1 EndpointSlice" -> edit(old, endpoint -> renumber(endpoint, Map.of(7, 8)), SPEC);
            // Handler, overhead and scheduling were in a spec.
            case "v1alpha1 RuntimeClass" -> Bytes.concat(renumber(old, Map.of(SPEC, DROPPED)),
                    renumber(content(old, SPEC), Map.of(1, 2, 2, 3, 3, 4)));
            // The paths are spec.backend and spec.rules.http.paths.backend.
            case "v1beta1 Ingress" ->
                edit(edit(old, OldFields::backend, SPEC, 1), OldFields::backend, SPEC, 3, 2, 1, 1, 2);
            default -> old;
        };
        ObjectNode object = ProtobufReader.read(message, 0, message.length, type);
        if (kind.version().equals("v1beta1") && kind.kind().equals("Deployment")
                && WireReader.find(old, 0, old.length, SPEC, 8) != null) {
            annotate(object, ROLLBACK_TO, number(content(old, SPEC, 8), 1));
        } else if (kind.version().equals("v1beta1") && kind.kind().equals("DaemonSet")) {
            annotate(object, TEMPLATE_GENERATION, number(content(old, SPEC), 5));
        }
        return object;
    }

    /** Moves serviceName (1) and the IntOrString servicePort (2) into the message service (4). */
    private static byte[] backend(byte[] old) {
        if (content(old, 1).length == 0) {
            return old;
        }
        ByteArraySink moved = new ByteArraySink();
        Protobuf.field(4,
                edit(renumber(old, Map.of(3, DROPPED)), port -> renumber(port, Map.of(1, DROPPED, 3, 1)), 2), moved);
        return Bytes.concat(old, moved.toByteArray());
    }

    /** Gives the JSON fields of an old version their names in the storage version, and returns the object. */
    static ObjectNode renamed(GroupVersionKind kind, ObjectNode object) {
        JsonNode spec = object.path("spec");
        switch (kind.version() + " " + kind.kind()) {
            case "v1alpha1 RoleBinding", "v1alpha1 ClusterRoleBinding" ->
                object.path("subjects").forEach(subject -> move(subject, "apiVersion", subject, "apiGroup"));
            case "v1beta1 EndpointSlice" ->
                object.path("endpoints").forEach(one -> move(one, "topology", one, "deprecatedTopology"));
            case "v1alpha1 RuntimeClass" -> {
                move(spec, "runtimeHandler", object, "handler");
                move(spec, "overhead", object, "overhead");
                move(spec, "scheduling", object, "scheduling");
            }
            case "v1beta1 PriorityLevelConfiguration", "v1beta2 PriorityLevelConfiguration" -> move(
                    spec.path("limited"), "assuredConcurrencyShares", spec.path("limited"), "nominalConcurrencyShares");
            case "v1beta1 Ingress" -> {
                move(spec, "backend", spec, "defaultBackend");
                renameBackend(spec.path("defaultBackend"));
                ingressPaths(object).forEach(path -> renameBackend(path.path("backend")));
            }
            case "v1beta1 Deployment" -> {
                if (spec.hasNonNull("rollbackTo")) {
                    annotate(object, ROLLBACK_TO, spec.path("rollbackTo").path("revision").asLong(0));
                }
            }
            case "v1beta1 DaemonSet" ->
                annotate(object, TEMPLATE_GENERATION, spec.path("templateGeneration").asLong(0));
            default -> {}
        }
        return object;
    }

    static List<JsonNode> ingressPaths(ObjectNode ingress) {
        List<JsonNode> paths = new ArrayList<>();
        ingress.path("spec").path("rules").forEach(rule -> rule.path("http").path("paths").forEach(paths::add));
        return paths;
    }

    private static void renameBackend(JsonNode old) {
        if (old instanceof ObjectNode backend && !backend.path("serviceName").asString("").isEmpty()) {
            ObjectNode service = backend.putObject("service");
            move(backend, "serviceName", service, "name");
            move(backend, "servicePort", service.putObject("port"),
                    backend.path("servicePort").isString() ? "name" : "number");
        }
    }

    private static void move(JsonNode from, String field, JsonNode to, String newField) {
        if (from instanceof ObjectNode source && to instanceof ObjectNode target && source.has(field)) {
            target.set(newField, source.remove(field));
        }
    }

    private static void annotate(ObjectNode object, String key, long value) {
        Defaults.object(Defaults.object(object, "metadata"), "annotations").put(key, Long.toString(value));
    }

    /** Replaces each message at a path of field numbers. */
    private static byte[] edit(byte[] message, UnaryOperator<byte[]> change, int... path) {
        if (path.length == 0) {
            return change.apply(message);
        }
        ByteArraySink out = new ByteArraySink();
        for (WireReader field = new WireReader(message); field.next();) {
            if (field.fieldNumber() == path[0]) {
                Protobuf.field(path[0], edit(field.bytes(), change, Arrays.copyOfRange(path, 1, path.length)), out);
            } else {
                out.write(message, field.fieldOffset(), field.end() - field.fieldOffset());
            }
        }
        return out.toByteArray();
    }

    private static byte[] renumber(byte[] message, Map<Integer, Integer> numbers) {
        ByteArraySink out = new ByteArraySink();
        for (WireReader field = new WireReader(message); field.next();) {
            int number = numbers.getOrDefault(field.fieldNumber(), field.fieldNumber());
            if (number != DROPPED) {
                Varints.write(((long) number << 3) | field.wireType(), out);
                if (field.wireType() == WireReader.LENGTH_DELIMITED) {
                    Varints.write(field.length(), out);
                }
                out.write(message, field.offset(), field.length());
            }
        }
        return out.toByteArray();
    }

    /** Returns the content of the field at a path; empty if it is absent. */
    private static byte[] content(byte[] message, int... path) {
        WireReader.Slice found = WireReader.find(message, 0, message.length, path);
        return found == null
                ? new byte[0]
                : Arrays.copyOfRange(message, found.offset(), found.offset() + found.length());
    }

    private static long number(byte[] message, int fieldNumber) {
        for (WireReader field = new WireReader(message); field.next();) {
            if (field.fieldNumber() == fieldNumber) {
                return field.number();
            }
        }
        return 0;
    }
}
