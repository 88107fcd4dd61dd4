package io.myriad.hollow.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.control.client.PatchType;
import io.myriad.hollow.model.KnownFields;
import io.myriad.interpreter.template.GoTemplate;

/** Parses a {@link Stage} as KWOK defines it. Unsupported fields are rejected. */
public final class StageReader {
    public static final String API_VERSION = "kwok.x-k8s.io/v1alpha1";
    public static final String KIND = "Stage";

    private static final Pattern USER = Pattern.compile("[ -~]+");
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
        GroupVersionKind kind = kind(spec.path("resourceRef"));
        PatchType usual = Stage.hasKubelet(kind) ? PatchType.STRATEGIC : PatchType.MERGE;
        JsonNode delay = spec.path("delay");
        if (!delay.isMissingNode()) {
            KnownFields.require(delay, "spec.delay", "durationMilliseconds", "durationFrom",
                    "jitterDurationMilliseconds", "jitterDurationFrom");
        }
        boolean hasJitter = delay.has("jitterDurationMilliseconds") || delay.has("jitterDurationFrom");
        List<Stage.Step> steps = new ArrayList<>();
        if (spec.path("steps").isEmpty() && spec.has("next")) {
            next(spec.path("next"), usual, steps);
        }
        int index = 0;
        for (JsonNode step : spec.path("steps")) {
            step(step, "spec.steps[" + index++ + "]", usual, steps);
        }
        return new Stage(name, kind, StageExpressions.selector(spec.path("selector")),
                setting(spec, "weight", "weightFrom", "spec"),
                setting(delay, "durationMilliseconds", "durationFrom", "spec.delay"),
                hasJitter ? setting(delay, "jitterDurationMilliseconds", "jitterDurationFrom", "spec.delay") : null,
                List.copyOf(steps), spec.path("immediateNextStage").asBoolean(false));
    }

    private static GroupVersionKind kind(JsonNode reference) {
        GroupVersionKind kind = GroupVersionKind.of(reference.path("apiGroup").asString("v1"),
                reference.path("kind").asString(""));
        if (!kind.kind().matches("[A-Z][A-Za-z0-9]*")) {
            throw new IllegalArgumentException("spec.resourceRef.kind: must be a kind, such as Pod or Node");
        }
        if (!kind.version().matches("v[0-9][a-z0-9]*")) {
            throw new IllegalArgumentException(
                    "spec.resourceRef.apiGroup: must be an API version, such as v1 or apps/v1");
        }
        return kind;
    }

    private static Stage.Setting setting(JsonNode object, String number, String from, String at) {
        return new Stage.Setting(object.path(number).asLong(0),
                object.has(from) ? StageExpressions.value(object.path(from), at + "." + from) : null);
    }

    // ---- steps

    private static void next(JsonNode next, PatchType usual, List<Stage.Step> steps) {
        String at = "spec.next";
        KnownFields.require(next, at, "event", "finalizers", "delete", "patches", "statusTemplate",
                "statusSubresource", "statusPatchAs");
        event(next, at, steps);
        finalizers(next, at, steps);
        int index = 0;
        for (JsonNode patch : next.path("patches")) {
            steps.add(patch(patch, at + ".patches[" + index++ + "]", usual));
        }
        if (index == 0 && next.has("statusTemplate")) {
            steps.add(new Stage.Patch(next.path("statusSubresource").asString(STATUS), STATUS, usual,
                    template(next.path("statusTemplate"), at + ".statusTemplate"),
                    user(next.path("statusPatchAs"), at + ".statusPatchAs")));
        }
        delete(next, steps);
    }

    private static void step(JsonNode step, String at, PatchType usual, List<Stage.Step> steps) {
        KnownFields.require(step, at, "event", "finalizers", "delete", "patch", "apply");
        event(step, at, steps);
        finalizers(step, at, steps);
        delete(step, steps);
        if (step.has("patch")) {
            steps.add(patch(step.path("patch"), at + ".patch", usual));
        }
        if (step.has("apply")) {
            steps.add(apply(step.path("apply"), at + ".apply"));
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

    private static Stage.Patch patch(JsonNode patch, String at, PatchType usual) {
        KnownFields.require(patch, at, "subresource", "root", "template", "type", "impersonation");
        return write(patch, at, usual, PatchType.JSON);
    }

    private static Stage.Apply apply(JsonNode apply, String at) {
        KnownFields.require(apply, at, "subresource", "template", "type", "impersonation");
        return new Stage.Apply(write(apply, at, PatchType.APPLY, PatchType.APPLY));
    }

    /** @param other the type that is allowed besides merge and strategic */
    private static Stage.Patch write(JsonNode step, String at, PatchType usual, PatchType other) {
        String named = step.path("type").asString(name(usual));
        PatchType type = Stream.of(other, PatchType.MERGE, PatchType.STRATEGIC).filter(one -> name(one).equals(named))
                .findFirst().orElseThrow(() -> new IllegalArgumentException(
                        at + ".type: must be " + name(other) + ", merge or strategic, not \"" + named + "\""));
        return new Stage.Patch(step.path("subresource").asString(""), step.path("root").asString(""), type,
                template(step.path("template"), at + ".template"),
                user(step.path("impersonation"), at + ".impersonation"));
    }

    private static String name(PatchType type) {
        return type.name().toLowerCase(Locale.ROOT);
    }

    private static String user(JsonNode impersonation, String at) {
        if (impersonation.isMissingNode()) {
            return "";
        }
        KnownFields.require(impersonation, at, "username");
        String user = impersonation.path("username").asString("");
        if (!USER.matcher(user).matches()) {
            throw new IllegalArgumentException(at + ".username: must be printable ASCII characters");
        }
        return user;
    }

    private static GoTemplate template(@Nullable JsonNode template, String at) {
        try {
            return GoTemplate.parse(template == null ? "" : template.asString(""), StageFunctions.NAMES);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at + ": " + e.getMessage(), e);
        }
    }
}
