package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** Validation rules that are common to the kinds with a pod template. */
public final class PodTemplateValidation {
    private PodTemplateValidation() {}

    /**
     * Validates that the selector matches the template's labels.
     *
     * @param spec the spec that has both
     * @param selectorMayBeMissing whether an absent selector is not reported as an error of its own
     */
    public static void selectorAndTemplate(Check spec, boolean selectorMayBeMissing, boolean conversionErrors) {
        Check selector = spec.at("selector");
        int before = selector.errorCount();
        if (!selector.present()) {
            if (!selectorMayBeMissing) {
                selector.required();
            }
        } else {
            LabelValidation.selector(selector);
            if (selector.at("matchLabels").empty() && selector.at("matchExpressions").empty()) {
                selector.invalid("empty selector is invalid");
            }
        }
        boolean broken = selector.errorCount() > before && selector.passed() && selector.present();
        if (broken && conversionErrors) {
            selector.fresh().add(FieldError.invalid(selector.path(), "", "invalid label selector"));
        }
        Check template = spec.at("template");
        Check labels = template.at("metadata").at("labels");
        boolean comparable = !broken && !(selector.present() && selector.empty());
        if (comparable && (!selector.present() || !matches(selector.value(), labels.value()))) {
            labels.invalid("`selector` does not match template `labels`");
        }
    }

    /** Requires that a {@code metav1.LabelSelector} matches the template's labels. */
    public static void matches(Check selector, Check labels) {
        if (!selector.present() || isSelector(selector.value()) && !matches(selector.value(), labels.value())) {
            labels.invalid("`selector` does not match template `labels`");
        }
    }

    /** Whether a label selector is valid. */
    public static boolean isSelector(JsonNode selector) {
        List<FieldError> errors = new ArrayList<>();
        LabelValidation.selector(Check.of(selector, errors));
        return errors.isEmpty();
    }

    private static boolean matches(JsonNode selector, JsonNode labels) {
        Map<String, String> map = new HashMap<>();
        labels.forEachEntry((key, value) -> map.put(key, value.stringValue("")));
        return LabelSelector.of(selector).matches(map);
    }

    /** Validates the pod template of a controller that keeps pods running, such as a ReplicaSet. */
    public static void replacedPods(Check template) {
        metadata(template);
        PodSpecValidation.validate(template.at("spec"), true);
        runsForever(template);
    }

    /** Requires that the pods of a template are always restarted, and have no deadline. */
    public static void runsForever(Check template) {
        Check policy = template.at("spec").at("restartPolicy");
        if (!policy.empty() && !policy.is("Always") && List.of("OnFailure", "Never").contains(policy.text())) {
            policy.add(FieldError.notSupported(policy.path(), policy.text(), List.of("Always")));
        }
        Check deadline = template.at("spec").at("activeDeadlineSeconds");
        if (deadline.present()) {
            deadline.forbidden("activeDeadlineSeconds in ReplicaSet is not Supported");
        }
    }

    /** Validates a template's labels and annotations. Upstream's error paths omit {@code metadata}. */
    public static void metadata(Check template) {
        LabelValidation.labels(template.at("labels").on(template.at("metadata").at("labels").value()));
        Check annotations = template.at("annotations").on(template.at("metadata").at("annotations").value());
        LabelValidation.annotations(annotations);
        PodAnnotationValidation.validate(annotations, template.at("spec").value());
        PodAnnotationValidation.matchFields(annotations.value(), template.at("spec"));
    }

    /** Validates an integer or a percentage; a {@code percentLimit} of 0 means no limit. */
    public static void intOrPercent(Check check, int percentLimit) {
        if (!check.present()) {
            return;
        }
        if (check.value().isString()) {
            check.matches(Names::percent);
            if (check.passed() && percentLimit > 0 && isAbove(percentLimit, check.text())) {
                check.invalid("must not be greater than " + percentLimit + "%");
            }
        } else {
            check.min(0);
        }
    }

    private static boolean isAbove(int limit, String percent) {
        try {
            return Integer.parseInt(percent.substring(0, percent.length() - 1)) > limit;
        } catch (NumberFormatException e) {
            return true;
        }
    }

    /** Whether an integer or percentage is zero. A malformed string counts as zero. */
    public static boolean isZero(Check check) {
        return check.value().isString() ? !check.text().matches("0*[1-9]\\d*%?") : check.number() == 0;
    }

    /**
     * Validates the replica counts in a status.
     *
     * @param parts the count fields that must not exceed {@code replicas}
     */
    public static void replicas(Check status, JsonNode before, String... parts) {
        counts(status);
        for (String part : parts) {
            if (status.at(part).number() > status.at("replicas").number()) {
                status.at(part).fresh().invalid("cannot be greater than status.replicas");
            }
        }
        if (status.at("availableReplicas").number() > status.at("readyReplicas").number()) {
            status.at("availableReplicas").fresh().invalid("cannot be greater than readyReplicas");
        }
        collisions(status, before);
    }

    /** Requires that {@code collisionCount} does not decrease. */
    public static void collisions(Check status, JsonNode before) {
        Check collisions = status.at("collisionCount");
        if (before.hasNonNull("collisionCount") && collisions.number() < before.path("collisionCount").longValue(0)) {
            collisions.invalid("cannot be decremented");
        }
    }

    /** Returns the warnings for a workload's pod template and, on a create, for its name. */
    public static List<String> warnings(JsonNode object, @Nullable JsonNode old) {
        List<String> texts = new ArrayList<>(old == null ? PodWarnings.ofName(object) : List.of());
        texts.addAll(templateWarnings(object, old, "spec", "template"));
        return texts;
    }

    /** Returns the warnings for the pod template at a path; none for an update that keeps the generation. */
    public static List<String> templateWarnings(JsonNode object, @Nullable JsonNode old, String... path) {
        if (old != null && generation(object) == generation(old)) {
            return List.of();
        }
        JsonNode template = object;
        for (String field : path) {
            template = template.path(field);
        }
        return PodWarnings.ofTemplate(String.join(".", path), template);
    }

    private static long generation(JsonNode object) {
        return object.path("metadata").path("generation").longValue(0);
    }

    /** Requires that every count in the status is non-negative. */
    public static void counts(Check status) {
        for (String field : status.value().propertyNames()) {
            if (status.at(field).value().isNumber()) {
                status.at(field).min(0);
            }
        }
    }

    /** Gives a workload without labels the labels of its pod template. */
    public static void labelAsPods(ObjectNode workload, JsonNode labels) {
        ObjectNode metadata = Defaults.object(workload, "metadata");
        if (metadata.path("labels").isEmpty() && !labels.isEmpty()) {
            metadata.set("labels", labels);
        }
    }
}
