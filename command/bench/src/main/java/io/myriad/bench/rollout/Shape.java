package io.myriad.bench.rollout;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.StoredObjects;
import io.myriad.terminal.UserError;

/** What a rollout deploys. */
public enum Shape {
    /** Deployments whose pods have one container with nothing but resource requests. */
    MINIMAL,
    /** {@link ProductionApplication}s, on {@link ProductionNodes}. */
    PRODUCTION,
    /** Many {@link Team}s with such applications. It has no single kind of Deployment, so a rollout cannot use it. */
    COMPANY;

    /** The flag that selects a shape. */
    public static final String FLAG = "--shape";
    private static final String MINIMAL_ALIAS = "bare";

    /** Returns the flag's value for this shape. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    ObjectNode deployment(StoredObjects objects, int number, int replicas) {
        return this == MINIMAL
                ? objects.deployment(number, replicas)
                : new ProductionApplication(objects, number).deployment(replicas);
    }

    /** Returns the objects that are created before a Deployment. */
    Map<GroupVersionResource, ObjectNode> dependencies(StoredObjects objects, int number) {
        return this == MINIMAL ? Map.of() : new ProductionApplication(objects, number).dependencies();
    }

    /**
     * Parses the flag's value.
     *
     * @throws UserError if there is no such shape
     */
    public static Shape parse(String text) {
        String key = text.equals(MINIMAL_ALIAS) ? MINIMAL.key() : text;
        return Stream.of(values()).filter(shape -> shape.key().equals(key)).findFirst()
                .orElseThrow(() -> new UserError(FLAG + ": '" + text + "' is not minimal, production or company"));
    }
}
