package io.myriad.check.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import io.myriad.throwaway.Manifest;

/** Places samples in namespaces that can be deleted without deleting the operator. */
final class SampleNamespaces {
    private static final String PREFIX = "check-";
    private static final int MAX_NAME_LENGTH = 63;

    private SampleNamespaces() {}

    /**
     * Returns the samples, preceded by a new namespace for each one that they have to leave. They all stay if a custom
     * resource is in a namespace that can be deleted, since the operator may look for the others only where they are.
     *
     * @param namespaceOf returns the namespace of a sample; empty if it is cluster-scoped
     */
    static List<Manifest> deletable(List<Manifest> samples, Function<Manifest, String> namespaceOf, String ofOperator) {
        if (samples.stream()
                .anyMatch(sample -> isCustom(sample) && isDeletable(namespaceOf.apply(sample), ofOperator))) {
            return samples;
        }
        Set<String> kept = samples.stream().map(namespaceOf)
                .filter(name -> !name.isEmpty() && !isDeletable(name, ofOperator))
                .collect(Collectors.toCollection(TreeSet::new));
        List<Manifest> placed = new ArrayList<>();
        kept.forEach(
                name -> placed.add(new Manifest("its name", Manifest.newObject("v1", "Namespace", substitute(name)))));
        for (Manifest sample : samples) {
            Manifest copy = sample.copy();
            if (kept.contains(namespaceOf.apply(sample))) {
                copy.metadata().put("namespace", namespaceOf.apply(sample));
            }
            move(copy.object(), kept);
            placed.add(copy);
        }
        return placed;
    }

    static boolean isDeletable(String namespace, String ofOperator) {
        return !namespace.isEmpty() && !namespace.equals(ofOperator) && !namespace.matches("default|kube-.*");
    }

    private static boolean isCustom(Manifest sample) {
        String group = sample.type().group();
        return group.contains(".") && !group.endsWith(".k8s.io");
    }

    /** Changes every field named "namespace", so that samples keep referring to each other. */
    private static void move(JsonNode node, Set<String> namespaces) {
        String name = node.path("namespace").stringValue("");
        if (namespaces.contains(name)) {
            node.asObject().put("namespace", substitute(name));
        }
        node.forEach(child -> move(child, namespaces));
    }

    private static String substitute(String name) {
        return PREFIX + name.substring(Math.max(0, PREFIX.length() + name.length() - MAX_NAME_LENGTH));
    }
}
