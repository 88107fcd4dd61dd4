package io.myriad.apiserver.registry;

import java.util.List;

/**
 * Where the parent keeps what a Scale shows.
 *
 * @param specReplicas the wanted number
 * @param statusReplicas the actual number
 * @param selector a label selector as an object, a map of labels, or text; empty where there is none
 */
public record ScalePaths(List<String> specReplicas, List<String> statusReplicas, List<String> selector) {
    /** Where built-in kinds keep it. */
    public static final ScalePaths BUILTIN = new ScalePaths(List.of("spec", "replicas"), List.of("status", "replicas"),
            List.of("spec", "selector"));
}
