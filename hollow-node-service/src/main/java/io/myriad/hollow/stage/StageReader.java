package io.myriad.hollow.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.control.client.PatchType;
import io.myriad.hollow.core.KnownFields;
import io.myriad.hollow.jq.JsonQuery;

/** Parses a {@link Stage} as KWOK defines it. Unsupported fields are rejected. */
public final class StageReader {
    public static final String API_VERSION = "kwok.x-k8s.io/v1alpha1";
    public static final String KIND = "Stage";

    private static final Set<String> KINDS = Set.of("Pod", "Node");
    private static final String STATUS = "status";

    private StageReader() {}

    /**
     * Parses a Stage document.
     *
     * @throws IllegalArgumentException with the path of the invalid or unsupported field
     */
    public static Stage read(JsonNode document) {
        KnownFields.require(document, "", "apiVersion", "kind", "metadata", "spec", STATUS);
        String name = document.path("metadata").path("name").asString("");
        try {
            return stage(name, document.path("spec"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Stage " + name + ": " + e.getMessage(), e);
        }
    }

    private static Stage stage(String name, JsonNode spec) {
        KnownFields.require(spec, "spec", "resourceRef", "selector", "weight", "weightFrom", "delay", "next", "steps",
                "immediateNextStage");
        KnownFields.require(spec.path("resourceRef"), "spec.resourceRef", "apiGroup", "kind");
        String kind = spec.path("resourceRef").path("kind").asString("");
        if (!KINDS.contains(kind) || !spec.path("resourceRef").path("apiGroup").asString("v1").equals("v1")) {
            throw new IllegalArgumentException("spec.resourceRef: must be Pod or Node of v1");
        }
        JsonNode delay = spec.path("delay");
        if (!delay.isMissingNode()) {
            KnownFields.require(delay, "spec.delay", "durationMilliseconds", "durationFrom",
                    "jitterDurationMilliseconds", "jitterDurationFrom");
        }
        boolean hasJitter = delay.has("jitterDurationMilliseconds") || delay.has("jitterDurationFrom");
        List<Stage.Step> steps = new ArrayList<>();
        if (spec.path("steps").isEmpty() && spec.has("next")) {
            next(spec.path("next"), steps);
        }
        for (JsonNode step : spec.path("steps")) {
            step(step, "spec.steps[" + steps.size() + "]", steps);
        }
        return new Stage(name, kind, selector(spec), setting(spec, "weight", "weightFrom", "spec"),
                setting(delay, "durationMilliseconds", "durationFrom", "spec.delay"),
                hasJitter ? setting(delay, "jitterDurationMilliseconds", "jitterDurationFrom", "spec.delay") : null,
                List.copyOf(steps), spec.path("immediateNextStage").asBoolean(false));
    }

    private static Stage.Setting setting(JsonNode object, String number, String from, String at) {
        return new Stage.Setting(object.path(number).asLong(0),
                object.has(from) ? expression(object.path(from), at + "." + from) : null);
    }

    private static JsonQuery expression(JsonNode from, String at) {
        KnownFields.require(from, at, "expressionFrom", "jq");
        String text = from.path("expressionFrom").asString(from.path("jq").path("expression").asString(""));
        return query(text, at);
    }

    private static JsonQuery query(String text, String at) {
        try {
            return JsonQuery.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at + ": " + e.getMessage(), e);
        }
    }

    // ---- selectors

    /** As in KWOK, a stage without a selector selects nothing. */
    private static Predicate<JsonNode> selector(JsonNode spec) {
        JsonNode selector = spec.path("selector");
        if (selector.isMissingNode() || selector.isNull()) {
            return object -> false;
        }
        KnownFields.require(selector, "spec.selector", "matchLabels", "matchAnnotations", "matchExpressions");
        List<Predicate<JsonNode>> conditions = new ArrayList<>();
        for (String field : List.of("labels", "annotations")) {
            String match = field.equals("labels") ? "matchLabels" : "matchAnnotations";
            selector.path(match).forEachEntry((key, value) -> conditions
                    .add(object -> value.asString("")
                            .equals(object.path("metadata").path(field).path(key).stringValue(null))));
        }
        int index = 0;
        for (JsonNode expression : selector.path("matchExpressions")) {
            conditions.add(requirement(expression, "spec.selector.matchExpressions[" + index++ + "]"));
        }
        return object -> conditions.stream().allMatch(condition -> condition.test(object));
    }

    private static Predicate<JsonNode> requirement(JsonNode expression, String at) {
        KnownFields.require(expression, at, "key", "operator", "values", "jq");
        JsonNode requirement = expression.has("jq") ? expression.path("jq") : expression;
        JsonQuery key = query(requirement.path("key").asString(""), at + ".key");
        List<String> values = requirement.path("values").valueStream().map(value -> value.asString("")).toList();
        Predicate<JsonNode> isIn = object -> key.apply(object).stream()
                .anyMatch(found -> values.contains(found.asString("")));
        Predicate<JsonNode> exists = object -> !key.apply(object).isEmpty();
        String operator = requirement.path("operator").asString("");
        return switch (operator) {
            case "In" -> isIn;
            case "NotIn" -> isIn.negate();
            case "Exists" -> exists;
            case "DoesNotExist" -> exists.negate();
            default -> throw new IllegalArgumentException(
                    at + ".operator: must be In, NotIn, Exists or DoesNotExist, not \"" + operator + "\"");
        };
    }

    // ---- steps

    private static void next(JsonNode next, List<Stage.Step> steps) {
        String at = "spec.next";
        KnownFields.require(next, at, "event", "finalizers", "delete", "patches", "statusTemplate",
                "statusSubresource");
        event(next, at, steps);
        finalizers(next, at, steps);
        int index = 0;
        for (JsonNode patch : next.path("patches")) {
            steps.add(patch(patch, at + ".patches[" + index++ + "]"));
        }
        if (index == 0 && next.has("statusTemplate")) {
            steps.add(new Stage.Patch(next.path("statusSubresource").asString(STATUS), STATUS, PatchType.STRATEGIC,
                    template(next.path("statusTemplate"), at + ".statusTemplate")));
        }
        delete(next, steps);
    }

    private static void step(JsonNode step, String at, List<Stage.Step> steps) {
        KnownFields.require(step, at, "event", "finalizers", "delete", "patch");
        event(step, at, steps);
        finalizers(step, at, steps);
        delete(step, steps);
        if (step.has("patch")) {
            steps.add(patch(step.path("patch"), at + ".patch"));
        }
    }

    private static void event(JsonNode step, String at, List<Stage.Step> steps) {
        JsonNode event = step.path("event");
        if (event.isObject()) {
            KnownFields.require(event, at + ".event", "type", "reason", "message");
            steps.add(new Stage.RecordEvent(event.path("type").asString("").equals("Warning"),
                    event.path("reason").asString(""), event.path("message").asString("")));
        }
    }

    private static void finalizers(JsonNode step, String at, List<Stage.Step> steps) {
        JsonNode finalizers = step.path("finalizers");
        if (finalizers.isObject()) {
            KnownFields.require(finalizers, at + ".finalizers", "add", "remove", "empty");
            steps.add(new Stage.Finalizers(values(finalizers.path("add")), values(finalizers.path("remove")),
                    finalizers.path("empty").asBoolean(false)));
        }
    }

    private static List<String> values(JsonNode items) {
        return items.valueStream().map(item -> item.path("value").asString("")).toList();
    }

    private static void delete(JsonNode step, List<Stage.Step> steps) {
        if (step.path("delete").asBoolean(false)) {
            steps.add(new Stage.Delete());
        }
    }

    private static Stage.Patch patch(JsonNode patch, String at) {
        KnownFields.require(patch, at, "subresource", "root", "template", "type");
        String type = patch.path("type").asString("strategic");
        return new Stage.Patch(patch.path("subresource").asString(""), patch.path("root").asString(""),
                switch (type) {
                    case "strategic" -> PatchType.STRATEGIC;
                    case "merge" -> PatchType.MERGE;
                    case "json" -> PatchType.JSON;
                    default -> throw new IllegalArgumentException(
                            at + ".type: must be json, merge or strategic, not \"" + type + "\"");
                }, template(patch.path("template"), at + ".template"));
    }

    private static GoTemplate template(@Nullable JsonNode template, String at) {
        try {
            return GoTemplate.parse(template == null ? "" : template.asString(""), TemplateFunctions.NAMES);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at + ": " + e.getMessage(), e);
        }
    }
}
