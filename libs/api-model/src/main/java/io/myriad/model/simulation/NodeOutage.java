package io.myriad.model.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.api.tree.JsonNodes;

/** The ways in which a simulated node can fail, as values of the Node annotation {@link #ANNOTATION}. */
public enum NodeOutage {
    /** The kubelet sends no requests and answers none. */
    UNREACHABLE,
    /** The kubelet reports that its container runtime is down. */
    NOT_READY,
    /** The kubelet reports memory pressure and evicts pods. */
    MEMORY_PRESSURE,
    /** The kubelet reports disk pressure and evicts pods. */
    DISK_PRESSURE,
    /** The node is unreachable for a while, and then restarts its containers and removes the annotation. */
    REBOOT;

    public static final String ANNOTATION = "myriad.io/fail";
    /** The Node annotation with the duration of a reboot. */
    public static final String REBOOT_SECONDS = "myriad.io/reboot-seconds";
    /** The default duration of a reboot. It exceeds the node lifecycle controller's default grace period. */
    public static final int REBOOT_SECONDS_DEFAULT = 60;
    /** The longest duration in an annotation of a Node: one year. */
    public static final int SECONDS_MAX = 365 * 24 * 3_600;

    private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns the outage with this annotation value, or null if there is none. */
    public static @Nullable NodeOutage of(String text) {
        return text.isEmpty()
                ? null
                : Arrays.stream(values()).filter(outage -> outage.text.equals(text)).findFirst().orElse(null);
    }

    /** Returns the outage that a Node's annotation asks for, or null. */
    public static @Nullable NodeOutage of(ObjectView node) {
        return of(node.at("metadata").at("annotations").at(ANNOTATION).text());
    }

    /** Returns all annotation values. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(NodeOutage::text).toList();
    }

    /** Returns the annotation value, such as {@code not-ready}. */
    public String text() {
        return text;
    }

    /** Whether the node is cut off from the control plane. */
    public boolean isDown() {
        return this == UNREACHABLE || this == REBOOT;
    }

    /** Returns the merge patch that sets a Node's annotations, or removes those that are null. */
    public static ObjectNode patch(@Nullable NodeOutage outage, @Nullable String rebootSeconds) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").putObject("annotations").put(ANNOTATION, outage == null ? null : outage.text)
                .put(REBOOT_SECONDS, rebootSeconds);
        return patch;
    }
}
