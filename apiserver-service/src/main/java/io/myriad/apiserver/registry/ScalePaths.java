package io.myriad.apiserver.registry;

import java.util.List;

/**
 * The paths of the Scale's fields in the parent object.
 *
 * @param specReplicas the desired replicas
 * @param statusReplicas the observed replicas
 * @param selector the label selector, as a LabelSelector, a map or a string; empty if there is none
 */
public record ScalePaths(List<String> specReplicas, List<String> statusReplicas, List<String> selector) {
    /** The paths for built-in kinds. */
    public static final ScalePaths BUILTIN = new ScalePaths(List.of("spec", "replicas"), List.of("status", "replicas"),
            List.of("spec", "selector"));
}
