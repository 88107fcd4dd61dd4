package io.myriad.whatif.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.schema.Schema;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.DataReference;
import io.myriad.whatif.manifest.Routes;
import io.myriad.whatif.source.PodSpecs;

/**
 * A manifest's reference to another object.
 *
 * @param key the needed key of a ConfigMap or Secret; empty if the object only has to exist
 * @param essential false if only the deletion of the object is a finding
 */
public record Need(Manifest from, Key object, String key, boolean essential) {
    private static final String RBAC = ".rbac.authorization.k8s.io";

    /** Returns the references of a manifest that has a namespace exactly if its kind has. */
    public static List<Need> allOf(Manifest from) {
        List<Need> needs = new ArrayList<>();
        BiConsumer<Key, Boolean> add = (object, essential) -> needs.add(new Need(from, object, "", essential));
        String namespace = from.namespace();
        add.accept(new Key("Namespace", "", namespace), true);
        if (Schema.builtin().kind(from.type()) != null) {
            DataReference.allOf(namespace, from.object())
                    .forEach(data -> needs.add(new Need(from, data.object(), data.key(), true)));
            ofPods(namespace, from.object(), add);
            ofOthers(namespace, from.object(), add);
        } else if (from.type().group().equals("gateway.networking.k8s.io") && from.kind().endsWith("Route")) {
            ofRoute(namespace, from.object(), add);
        }
        return needs.stream().filter(need -> !need.object.name().isEmpty()).distinct().toList();
    }

    /** A backend is a Service unless it names another kind. A filter that mirrors requests has one too. */
    private static void ofRoute(String namespace, JsonNode route, BiConsumer<Key, Boolean> add) {
        JsonNode spec = route.path("spec");
        Stream.concat(spec.findValues("backendRefs").stream().flatMap(JsonNode::valueStream),
                spec.findValues("backendRef").stream())
                .filter(backend -> backend.path("group").stringValue("").isEmpty()
                        && backend.path("kind").stringValue("Service").equals("Service"))
                .forEach(backend -> add.accept(new Key("Service", backend.path("namespace").stringValue(namespace),
                        backend.path("name").stringValue("")), true));
    }

    private static void ofPods(String namespace, JsonNode workload, BiConsumer<Key, Boolean> add) {
        JsonNode spec = PodSpecs.pod(workload).path("spec");
        PodSpecs.requiredObjects(namespace, spec).stream().filter(key -> !key.kind().equals("ConfigMap"))
                .forEach(key -> add.accept(key, true));
        spec.path("imagePullSecrets")
                .forEach(secret -> add.accept(new Key("Secret", namespace, secret.path("name").asString("")), false));
        // A StatefulSet's claim template replaces a volume of the same name.
        List<String> templates = workload.path("spec").path("volumeClaimTemplates").findValuesAsString("name");
        spec.path("volumes").valueStream().filter(volume -> !templates.contains(volume.path("name").asString("")))
                .forEach(volume -> add.accept(new Key(Key.CLAIM, namespace,
                        volume.path("persistentVolumeClaim").path("claimName").asString("")), true));
    }

    private static void ofOthers(String namespace, JsonNode object, BiConsumer<Key, Boolean> add) {
        JsonNode spec = object.path("spec");
        switch (Key.of(object).shortKind()) {
            case "Ingress" -> {
                spec.findValues("service").stream()
                        .filter(service -> !service.path("port").path("name").asString("").equals(Routes.PSEUDO_PORT))
                        .forEach(service -> add.accept(new Key("Service", namespace, service.path("name").asString("")),
                                true));
                spec.path("tls").findValuesAsString("secretName")
                        .forEach(name -> add.accept(new Key("Secret", namespace, name), false));
            }
            case "RoleBinding", "ClusterRoleBinding" -> {
                String kind = object.path("roleRef").path("kind").asString("");
                add.accept(new Key(kind + RBAC, kind.equals("Role") ? namespace : "",
                        object.path("roleRef").path("name").asString("")), false);
            }
            case "HorizontalPodAutoscaler" -> add.accept(new Key(Key.kindName(Key.kindOf(spec.path("scaleTargetRef"))),
                    namespace, spec.path("scaleTargetRef").path("name").asString("")), false);
            case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration", "APIService" ->
                object.findValues("service").forEach(service -> add.accept(
                        new Key("Service", service.path("namespace").asString(""), service.path("name").asString("")),
                        false));
            case Key.VOLUME, "CustomResourceDefinition" -> {}
            default -> spec.findValues("storageClassName")
                    .forEach(name -> add.accept(new Key(Key.STORAGE_CLASS, "", name.stringValue("")), true));
        }
    }

    /** Returns the object, with the key if there is one. */
    public String target() {
        return new DataReference(object, key).toString();
    }
}
