package io.myriad.apiserver.kind.core.pod;

import java.util.Objects;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.JsonSyntax;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.kind.validation.Check;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Validates the annotation that held a pod's tolerations, as JSON, before they became a field. */
final class TolerationsAnnotation {
    static final String KEY = "scheduler.alpha.kubernetes.io/tolerations";
    private static final ObjectType TOLERATION = Schema.builtin().type("io.k8s.api.core.v1.Toleration");

    private TolerationsAnnotation() {}

    static void validate(Check annotations, String json) {
        try {
            TolerationValidation.validate(annotations.at(KEY).on(JsonReader.readAnnotationList(json, TOLERATION)));
        } catch (StatusException _) {
            annotations.invalidKey(KEY,
                    Objects.requireNonNullElse(JsonSyntax.error(json.getBytes(UTF_8)),
                            "must be a JSON list of tolerations"));
        }
    }
}
