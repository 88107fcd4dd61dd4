package io.myriad.apiserver.kind.apps;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.value.JsonValues;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.core.pod.PodSpecDefaults;
import io.myriad.apiserver.kind.core.pod.PodTemplateValidation;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;

/** The strategy of DaemonSets. */
public final class DaemonSetStrategy implements Strategy {
    /**
     * The annotation that counts template changes; it was {@code spec.templateGeneration} in the oldest API version.
     */
    private static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";
    private static final Pattern WHOLE_NUMBER = Pattern.compile("[+-]?\\d{1,18}");

    private final Features features;

    public DaemonSetStrategy(Features features) {
        this.features = features;
    }

    @Override
    public void applyDefaults(ObjectNode object) {
        ObjectNode spec = Defaults.object(object, "spec");
        PodSpecDefaults.ofTemplate(Defaults.object(spec, "template"));
        ObjectNode strategy = Defaults.object(spec, "updateStrategy");
        Defaults.text(strategy, "type", "RollingUpdate");
        if (strategy.path("type").stringValue("").equals("RollingUpdate")) {
            ObjectNode rolling = Defaults.object(strategy, "rollingUpdate");
            Defaults.number(rolling, "maxUnavailable", 1);
        }
        if (strategy.path("rollingUpdate") instanceof ObjectNode rolling) {
            // These are non-pointer fields upstream, so they are zero if the update strategy does not set them.
            Defaults.number(rolling, "maxUnavailable", 0);
            Defaults.number(rolling, "maxSurge", 0);
        }
        Defaults.number(spec, "revisionHistoryLimit", 10);
        Defaults.optionalText(Defaults.object(Defaults.object(object, "metadata"), "annotations"), TEMPLATE_GENERATION,
                "1");
        requireNumber(templateGeneration(object));
    }

    private static String templateGeneration(JsonNode object) {
        return object.path("metadata").path("annotations").path(TEMPLATE_GENERATION).stringValue("1");
    }

    /** Parses a template generation; 1 if it is malformed or not positive. */
    private static long generation(String text) {
        return WHOLE_NUMBER.matcher(text).matches() ? Math.max(1, Long.parseLong(text)) : 1;
    }

    private static void requireNumber(String generation) {
        if (!WHOLE_NUMBER.matcher(generation).matches()) {
            throw new StatusException(Status.badRequest(
                    "metadata.annotations[" + TEMPLATE_GENERATION + "]: not a whole number: \"" + generation + "\""));
        }
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        object.remove("status");
        Defaults.object(Defaults.object(object, "metadata"), "annotations").put(TEMPLATE_GENERATION,
                Long.toString(generation(templateGeneration(object))));
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode object, ObjectNode old) {
        if (target == Target.STATUS) {
            Defaults.keep(object, old, "spec");
            return;
        }
        Defaults.keep(object, old, "status");
        long generation = generation(templateGeneration(old));
        boolean changed = !JsonValues.equal(object.path("spec").path("template"), old.path("spec").path("template"));
        Defaults.object(Defaults.object(object, "metadata"), "annotations").put(TEMPLATE_GENERATION,
                Long.toString(changed ? generation + 1 : generation));
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>();
        spec(Check.of(object, errors, features).at("spec"));
        return errors;
    }

    private static void spec(Check spec) {
        PodTemplateValidation.selectorAndTemplate(spec, true, false);
        PodTemplateValidation.replacedPods(spec.at("template"));
        spec.at("minReadySeconds").min(0);
        spec.at("revisionHistoryLimit").min(0);
        Check strategy = spec.at("updateStrategy");
        switch (strategy.at("type").text()) {
            case "OnDelete" -> {}
            case "RollingUpdate" -> rolling(strategy.at("rollingUpdate"));
            default -> strategy.add(FieldError.notSupported(strategy.path(), strategy.at("type").text(),
                    List.of("RollingUpdate", "OnDelete")));
        }
    }

    private static void rolling(Check rolling) {
        PodTemplateValidation.intOrPercent(rolling.at("maxUnavailable"), 100);
        PodTemplateValidation.intOrPercent(rolling.at("maxSurge"), 100);
        boolean unavailable = !PodTemplateValidation.isZero(rolling.at("maxUnavailable"));
        boolean surge = !PodTemplateValidation.isZero(rolling.at("maxSurge"));
        if (unavailable && surge) {
            rolling.at("maxSurge").invalid("may not be set when maxUnavailable is non-zero");
        } else if (!unavailable && !surge) {
            Check unavailableAtOnce = rolling.at("maxUnavailable");
            unavailableAtOnce.fresh()
                    .add(FieldError.required(unavailableAtOnce.path(), "cannot be 0 when maxSurge is 0"));
        }
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode object, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>();
        if (target == Target.STATUS) {
            Check status = Check.of(object, errors, features).at("status");
            PodTemplateValidation.counts(status);
            PodTemplateValidation.collisions(status, old.path("status"));
            return errors;
        }
        Check spec = Check.ofUpdate(object, old, errors, features).at("spec");
        spec(spec);
        spec.at("selector").unchanged(old.path("spec").path("selector"));
        return errors;
    }

    @Override
    public boolean tracksGeneration() {
        return true;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return PodTemplateValidation.templateWarnings(object, old, "spec", "template");
    }
}
