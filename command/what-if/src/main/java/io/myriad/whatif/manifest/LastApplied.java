package io.myriad.whatif.manifest;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonReader;
import io.myriad.api.patch.ClientSideApply;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;
import io.myriad.importer.copy.Key;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The manifest from which an object was deployed last. A deployment removes the fields that only this has.
 *
 * @param known false if it is a guess, which has all fields of the object that a manifest may have set
 */
record LastApplied(ObjectNode manifest, boolean known) {
    /** The field managers that deploy with updates or patches instead of server-side apply. */
    private static final Set<String> DEPLOYERS = Set.of("helm", "Helm", "helm-controller", "argocd-controller",
            "argocd-application-controller");
    /** The labels and annotations that deployment tools and kubectl add to the user's manifests. */
    private static final Pattern BOOKKEEPING = Pattern.compile("app\\.kubernetes\\.io/managed-by"
            + "|(meta\\.helm\\.sh|[a-z]+\\.toolkit\\.fluxcd\\.io|kubectl\\.kubernetes\\.io)/.*"
            + "|argocd\\.argoproj\\.io/(tracking-id|instance)");
    /** The fields below {@code spec} that the API server or a controller assigns, by kind. */
    private static final Map<String, List<String>> ASSIGNED = Map.of(
            "Service", List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"),
            "Namespace", List.of("finalizers"),
            Key.CLAIM, List.of("volumeName", "storageClassName"),
            Key.VOLUME, List.of("claimRef"),
            Key.JOB, List.of("selector"));

    /** Finds the last applied manifest of an object as the source has it. */
    static LastApplied of(ObjectNode original) {
        JsonNode metadata = original.path("metadata");
        String annotation = metadata.path("annotations").path(ClientSideApply.ANNOTATION).stringValue("");
        if (!annotation.isBlank()) {
            return known(JsonReader.read(annotation.getBytes(UTF_8), null).object());
        }
        if (metadata.path("resourceVersion").asString("").isEmpty()) {
            return known(original.deepCopy());
        }
        if (metadata.path("managedFields").isEmpty()) {
            return new LastApplied(guess(original), false);
        }
        JsonNode deployed = metadata.path("managedFields").valueStream().filter(LastApplied::isOfDeployer)
                .map(entry -> entry.path("fieldsV1")).max(Comparator.comparingInt(fields -> fields.toString().length()))
                .orElse(MissingNode.getInstance());
        return known(deployed.isEmpty() ? original.objectNode() : owned(original, deployed).asObject());
    }

    private static LastApplied known(ObjectNode manifest) {
        JsonNode metadata = manifest.path("metadata");
        for (JsonNode map : List.of(metadata.path("labels"), metadata.path("annotations"),
                manifest.path("spec").path("template").path("metadata").path("annotations"))) {
            if (map instanceof ObjectNode entries) {
                entries.remove(entries.propertyNames().stream().filter(BOOKKEEPING.asMatchPredicate()).toList());
            }
        }
        return new LastApplied(manifest, true);
    }

    private static boolean isOfDeployer(JsonNode entry) {
        return entry.path("subresource").asString("").isEmpty() && (entry.path("operation").asString("").equals("Apply")
                || DEPLOYERS.contains(entry.path("manager").asString("")));
    }

    /** Returns the parts of a value that a field set in the format {@code FieldsV1} names. */
    private static JsonNode owned(JsonNode value, JsonNode fields) {
        if (fields.isEmpty()) {
            return value.deepCopy();
        }
        if (value instanceof ArrayNode list) {
            ArrayNode owned = list.arrayNode();
            list.forEach(element -> fields.forEachEntry((name, children) -> {
                if (name.startsWith("k:") && Fields.contains(element, parse(name))) {
                    ObjectNode part = children.isEmpty() ? list.objectNode() : owned(element, children).asObject();
                    owned.add(part.setAll(parse(name).asObject()));
                } else if (name.startsWith("v:") && JsonValues.equal(element, parse(name))) {
                    owned.add(element.deepCopy());
                }
            }));
            return owned;
        }
        ObjectNode owned = JsonNodes.FACTORY.objectNode();
        value.forEachEntry((name, child) -> {
            if (fields.has("f:" + name)) {
                owned.set(name, owned(child, fields.path("f:" + name)));
            }
        });
        return owned;
    }

    private static JsonNode parse(String pathElement) {
        return JsonMapper.shared().readTree(pathElement.substring(2));
    }

    private static ObjectNode guess(ObjectNode original) {
        String kind = Key.of(original).kind();
        ObjectNode guess = known(original.deepCopy()).manifest.remove(List.of("metadata", "status"));
        if (guess.path("spec") instanceof ObjectNode spec) {
            spec.remove(ASSIGNED.getOrDefault(kind, List.of())).remove("replicas");
            spec.findParents("nodePort").forEach(port -> port.asObject().remove("nodePort"));
            if (kind.equals(Key.JOB) && spec.path("template").path("metadata") instanceof ObjectNode template) {
                template.remove("labels");
            }
        }
        if (kind.equals("ServiceAccount")) {
            guess.remove("secrets");
        }
        if (guess.has("aggregationRule")) {
            guess.remove("rules");
        }
        return guess;
    }
}
