package io.myriad.whatif.manifest;

import java.util.List;
import java.util.Locale;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;

/** Reads CustomResourceDefinitions, and makes stand-ins for missing ones. */
public final class Definitions {
    private Definitions() {}

    public static boolean isOne(Manifest manifest) {
        return Key.kindName(manifest.type()).equals(Key.DEFINITION);
    }

    /** Returns the kind that a definition defines, in the form of {@link Key#kind}. */
    public static String kind(Manifest definition) {
        JsonNode spec = definition.object().path("spec");
        return spec.path("names").path("kind").asString("") + "." + spec.path("group").asString("");
    }

    /** Whether a definition serves all these versions of its kind. */
    public static boolean serves(Manifest definition, List<GroupVersionKind> versions) {
        return versions.stream().allMatch(kind -> definition.object().path("spec").path("versions").valueStream()
                .anyMatch(version -> version.path("name").asString("").equals(kind.version())
                        && version.path("served").asBoolean(false)));
    }

    /** Returns a definition that accepts any object of one kind, in these versions. */
    public static Manifest standIn(List<GroupVersionKind> versions) {
        GroupVersionKind kind = versions.getFirst();
        String plural = kind.kind().toLowerCase(Locale.ROOT).replaceFirst("s$", "se") + "s";
        ObjectNode definition = Manifest.newObject("apiextensions.k8s.io/v1", Manifest.DEFINITION,
                plural + "." + kind.group());
        // The groups below k8s.io require the annotation.
        definition.withObjectProperty("metadata").putObject("annotations").put("api-approved.kubernetes.io",
                "unapproved, a stand-in");
        ObjectNode spec = definition.putObject("spec").put("group", kind.group()).put("scope", "Namespaced");
        spec.putObject("names").put("kind", kind.kind()).put("plural", plural);
        for (GroupVersionKind version : versions) {
            spec.withArrayProperty("versions").addObject().put("name", version.version()).put("served", true)
                    .put("storage", version.equals(kind)).putObject("schema").putObject("openAPIV3Schema")
                    .put("type", "object").put("x-kubernetes-preserve-unknown-fields", true);
        }
        return new Manifest("the stand-in for " + kind.kind(), definition);
    }
}
