package io.myriad.model.flow;

import java.util.Optional;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;

/**
 * A limit on the CPU time that each API server spends on a user. It is stored as a FlowSchema with an annotation.
 *
 * @param cpu the limit in cores; zero blocks the user
 */
public record Throttle(String user, Quantity cpu) {
    /** The annotation that limits each flow of a FlowSchema. */
    public static final String ANNOTATION = "myriad.io/cpu-limit";
    /** The label of the FlowSchemas that {@code myriad throttle} has created. */
    public static final String LABEL = "myriad.io/throttle";
    /** After the schemas for administrators and for health checks, and before all others. */
    private static final int PRECEDENCE = 3;

    /**
     * Returns the limit of a FlowSchema, if it has one.
     *
     * @throws IllegalArgumentException if the limit is not a quantity, or is negative
     */
    public static Optional<Quantity> limitOf(JsonNode schema) {
        return schema.path("metadata").path("annotations").optional(ANNOTATION).map(text -> parse(text.asString("")));
    }

    /**
     * Parses a CPU limit.
     *
     * @throws IllegalArgumentException if the text is not a quantity, or is negative
     */
    public static Quantity parse(String limit) {
        Quantity cpu = Quantity.parse(limit);
        if (cpu.signum() < 0) {
            throw new IllegalArgumentException("a CPU limit must not be negative");
        }
        return cpu;
    }

    /** Reads a FlowSchema that has {@link #LABEL}. */
    public static Optional<Throttle> of(JsonNode schema) {
        return limitOf(schema)
                .map(cpu -> new Throttle(schema.at("/spec/rules/0/subjects/0/user/name").asString(""), cpu));
    }

    /** Returns the effect of a limit in words. */
    public static String describe(Quantity cpu) {
        return cpu.isZero() ? "blocked" : "limited to " + cpu.canonical() + " CPU on each API server";
    }

    /** Returns the FlowSchema that puts this limit into effect. */
    public ObjectNode flowSchema(String name) {
        ObjectNode schema = JsonNodes.FACTORY.objectNode().put("apiVersion", "flowcontrol.apiserver.k8s.io/v1")
                .put("kind", "FlowSchema");
        ObjectNode metadata = schema.putObject("metadata").put("name", name);
        metadata.putObject("labels").put(LABEL, "true");
        metadata.putObject("annotations").put(ANNOTATION, cpu.canonical());
        ObjectNode spec = schema.putObject("spec").put("matchingPrecedence", PRECEDENCE);
        // This level cannot be deleted, and its few seats also restrain the user on a server that ignores the annotation.
        spec.putObject("priorityLevelConfiguration").put("name", "catch-all");
        spec.putObject("distinguisherMethod").put("type", "ByUser");
        ObjectNode rule = spec.putArray("rules").addObject();
        rule.putArray("subjects").addObject().put("kind", "User").putObject("user").put("name", user);
        all(rule.putArray("resourceRules").addObject().put("clusterScope", true), "verbs", "apiGroups", "resources",
                "namespaces");
        all(rule.putArray("nonResourceRules").addObject(), "verbs", "nonResourceURLs");
        return schema;
    }

    private static void all(ObjectNode rule, String... fields) {
        for (String field : fields) {
            rule.putArray(field).add("*");
        }
    }
}
