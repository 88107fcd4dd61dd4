package io.myriad.apiserver.admission.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.Pods;
import io.myriad.apiserver.config.ConfigNode;
import io.myriad.apiserver.kind.core.pod.QualityOfService;
import io.myriad.apiserver.kind.core.pod.TolerationValidation;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.storage.ObjectLookup;

/**
 * Adds the default tolerations of a pod's namespace, and rejects tolerations that its whitelist does not cover. The
 * configuration applies to namespaces without these annotations. Disabled by default.
 */
public final class PodTolerationRestriction implements AdmissionPlugin {
    private static final String DEFAULTS = "scheduler.alpha.kubernetes.io/defaultTolerations";
    private static final String WHITELIST = "scheduler.alpha.kubernetes.io/tolerationsWhitelist";
    private static final Toleration MEMORY_PRESSURE = new Toleration("node.kubernetes.io/memory-pressure", "Exists", "",
            "NoSchedule", null);
    private static final ObjectType TOLERATION = Schema.builtin().type("io.k8s.api.core.v1.Toleration");

    /** The tolerations for the whole cluster. An empty whitelist allows all. */
    public record Settings(List<Toleration> defaults, List<Toleration> whitelist) {
        public static final Settings NONE = new Settings(List.of(), List.of());

        public static Settings of(ConfigNode document) {
            ConfigNode.Fields fields = document.document(
                    List.of("podtolerationrestriction.admission.k8s.io/v1alpha1 Configuration"), "default",
                    "whitelist");
            return new Settings(tolerations(fields.at("default")), tolerations(fields.at("whitelist")));
        }

        private static List<Toleration> tolerations(ConfigNode list) {
            List<Toleration> tolerations = new ArrayList<>();
            for (ConfigNode item : list.items()) {
                ConfigNode.Fields fields = item.fields("key", "operator", "value", "effect", "tolerationSeconds");
                ConfigNode seconds = fields.at("tolerationSeconds");
                Toleration toleration = new Toleration(fields.at("key").text(), fields.at("operator").text(),
                        fields.at("value").text(), fields.at("effect").text(),
                        seconds.isSet() ? seconds.number() : null);
                List<FieldError> errors = new ArrayList<>();
                TolerationValidation.validate(Check.of(JsonNodes.FACTORY.arrayNode().add(toleration.toJson()), errors));
                item.requireNone(errors.stream().map(FieldError::detail).toList());
                tolerations.add(toleration);
            }
            return List.copyOf(tolerations);
        }
    }

    private final ObjectLookup lookup;
    private final Settings settings;
    private final Features features;

    public PodTolerationRestriction(ObjectLookup lookup, Settings settings, Features features) {
        this.lookup = lookup;
        this.settings = settings;
        this.features = features;
    }

    @Override
    public String name() {
        return "PodTolerationRestriction";
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !Pods.isPod(attributes)) {
            return;
        }
        List<Toleration> added = new ArrayList<>();
        if (attributes.operation() == Operation.CREATE) {
            added.addAll(ofNamespace(attributes, DEFAULTS).orElse(settings.defaults));
        }
        if (!pod.path("status").path("qosClass").stringValue(QualityOfService.of(pod.path("spec"), features))
                .equals("BestEffort")) {
            added.add(MEMORY_PRESSURE);
        }
        if (!added.isEmpty()) {
            added.addAll(0, Toleration.listOf(pod.path("spec").path("tolerations")));
            pod.withObjectProperty("spec").putArray("tolerations")
                    .addAll(withoutRedundant(added).stream().map(Toleration::toJson).toList());
        }
        validate(attributes);
    }

    private static List<Toleration> withoutRedundant(List<Toleration> all) {
        List<Toleration> kept = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Toleration candidate = all.get(i);
            Stream<Toleration> later = all.stream().skip(i + 1L).filter(other -> !other.equals(candidate));
            if (Stream.concat(kept.stream(), later).noneMatch(other -> other.covers(candidate))) {
                kept.add(candidate);
            }
        }
        return kept;
    }

    @Override
    public void validate(Attributes attributes) {
        ObjectNode pod = attributes.object();
        if (pod == null || !Pods.isPod(attributes) || pod.path("spec").path("tolerations").isEmpty()) {
            return;
        }
        Optional<List<Toleration>> own = ofNamespace(attributes, WHITELIST);
        List<Toleration> whitelist = own.orElse(settings.whitelist);
        if (!whitelist.isEmpty() && !Toleration.listOf(pod.path("spec").path("tolerations")).stream()
                .allMatch(toleration -> whitelist.stream().anyMatch(allowed -> allowed.covers(toleration)))) {
            throw NamespaceAnnotations
                    .error("pod tolerations (possibly merged with namespace default tolerations) conflict with its "
                            + (own.isPresent() ? "namespace" : "cluster") + " whitelist");
        }
    }

    private Optional<List<Toleration>> ofNamespace(Attributes attributes, String annotation) {
        return NamespaceAnnotations.get(lookup, attributes, annotation).map(json -> {
            try {
                return Toleration.listOf(JsonReader.readAnnotationList(json.isEmpty() ? "[]" : json, TOLERATION));
            } catch (StatusException _) {
                throw NamespaceAnnotations.error("annotation " + annotation + " of namespace " + attributes.namespace()
                        + " is not a JSON list of tolerations");
            }
        });
    }
}
