package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.FieldError;
import io.myriad.apiserver.kind.validation.Check;

import static org.assertj.core.api.Assertions.assertThat;

final class PodAnnotationValidationTest {
    private static final String APP_ARMOR = PodAnnotationValidation.APP_ARMOR_PREFIX;
    private static final JsonNode SPEC = JsonMapper.shared().readTree("""
            {"containers": [{"name": "c"}], "securityContext": {"appArmorProfile": {"type": "RuntimeDefault"},
             "seccompProfile": {"type": "Localhost", "localhostProfile": "a"}}}""");

    private static JsonNode annotation(String key, String value) {
        return JsonMapper.shared().createObjectNode().put(key, value);
    }

    private static List<String> errors(String key, String value) {
        List<FieldError> errors = new ArrayList<>();
        PodAnnotationValidation.validate(Check.of(annotation(key, value), errors), SPEC);
        PodAnnotationValidation.matchFields(annotation(key, value), Check.of(SPEC, errors));
        return errors.stream().map(FieldError::detail).toList();
    }

    @Test
    void reportsProfilesAsKubeApiserverDoes() {
        assertThat(errors(APP_ARMOR + "zz", "unconfined"))
                .containsExactly("Invalid value: \"zz\": container not found");
        assertThat(errors(APP_ARMOR + "c", "docker/default")).containsExactly(
                "Invalid value: \"docker/default\": invalid AppArmor profile name: \"docker/default\"",
                "Forbidden: apparmor type in annotation and field must match");
        assertThat(errors(PodAnnotationValidation.SECCOMP_POD, "localhost/b"))
                .containsExactly("Forbidden: seccomp profile in annotation and field must match");
    }

    @Test
    void distinguishesAddedFromRemovedAnnotations() {
        List<FieldError> errors = new ArrayList<>();
        PodAnnotationValidation.unchanged(Check.of(annotation(APP_ARMOR + "c", "unconfined"), errors),
                annotation("kubernetes.io/config.mirror", "a"));
        assertThat(errors).map(FieldError::detail).containsExactlyInAnyOrder(
                "Forbidden: may not add AppArmor annotations",
                "Forbidden: may not remove or update mirror pod annotation");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "[{\"Key\": \"a\", \"operator\": \"Exists\", \"value\": null}]"})
    void acceptsTolerations(String json) {
        assertThat(errors(TolerationsAnnotation.KEY, json)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"x, invalid character", "{}, JSON list", "[{\"key\": 1}], JSON list", "[{}], operator must be Exists"})
    void rejectsInvalidTolerations(String json, String message) {
        assertThat(errors(TolerationsAnnotation.KEY, json)).singleElement().asString().contains(message);
    }
}
