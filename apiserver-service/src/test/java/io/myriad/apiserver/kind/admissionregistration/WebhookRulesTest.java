package io.myriad.apiserver.kind.admissionregistration;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

/** Which resources a rule may name beside each other; the verdicts are the real server's. */
class WebhookRulesTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"\"*\", \"pods/exec\"|-", "\"pods/exec\", \"*\"|-",
            "\"pods\", \"pods/*\"|-",
            "\"*\", \"pods\"|if '*' is present, must not specify other resources without subresources",
            "\"*/*\", \"pods\"|if '*/*' is present, must not specify other resources",
            "\"pods/*\", \"pods/exec\"|if 'pods/*' is present, must not specify pods/exec",
            "\"*/scale\", \"deployments/scale\"|if '*/scale' is present, must not specify deployments/scale"})
    void resourcesOfARule(String resources, String problem) {
        ObjectNode configuration = (ObjectNode) JsonMapper.shared().readTree("""
                {"metadata": {"name": "c"}, "webhooks": [{"name": "a.example.com", "admissionReviewVersions": ["v1"],
                 "sideEffects": "None", "clientConfig": {"url": "https://127.0.0.1/"}, "rules": [{"operations": ["*"],
                 "apiGroups": ["*"], "apiVersions": ["*"], "resources": [%s]}]}]}""".formatted(resources));
        Strategy webhooks = WebhookStrategies.webhooks(false, Features.LATEST);
        webhooks.applyDefaults(configuration);
        List<FieldError> errors = webhooks.validateCreate(configuration);
        if (problem.equals("-")) {
            assertThat(errors).isEmpty();
        } else {
            assertThat(errors.toString()).contains(problem);
        }
    }

    private static ObjectNode webhook(String client, String rule) {
        ObjectNode configuration = (ObjectNode) JsonMapper.shared().readTree(
                """
                        {"metadata": {"name": "c"}, "webhooks": [{"name": "a.example.com", "admissionReviewVersions": ["v1"],
                         "sideEffects": "None", "clientConfig": {%s}, "rules": [{"operations": ["*"], "apiVersions": ["*"], %s}]}]}
                        """
                        .formatted(client, rule));
        WebhookStrategies.webhooks(false, Features.LATEST).applyDefaults(configuration);
        return configuration;
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"https://my_host.example/{a}|-",
            "http://a/|url: 'https' is the only allowed URL scheme", "https:///a|url: host must be specified",
            "https://me@a/?b#c|url: user information,url: fragments,url: query parameters", "/a/b/|-", "/|-",
            "a|path: must start with a '/',path: segment[0] may not be empty",
            "/a//b|path: segment[1] may not be empty",
            "/a_b|path: segment[0]: a lowercase RFC 1123 subdomain"})
    void whereWebhooksMayBe(String place, String problems) {
        String client = place.startsWith("http")
                ? "\"url\": \"" + place + "\""
                : "\"service\": {\"namespace\": \"n\", \"name\": \"s\", \"path\": \"" + place + "\"}";
        List<FieldError> errors = WebhookStrategies.webhooks(false, Features.LATEST)
                .validateCreate(webhook(client, "\"apiGroups\": [\"*\"], \"resources\": [\"*\"]"));
        List<String> expected = problems.equals("-") ? List.of() : List.of(problems.split(","));
        assertThat(errors).hasSameSizeAs(expected);
        for (int i = 0; i < expected.size(); i++) {
            String[] one = expected.get(i).split(": ", 2);
            assertThat(errors.get(i).field()).endsWith("." + one[0]);
            assertThat(errors.get(i).detail()).contains(one[1]);
        }
    }

    @Test
    void reviewsAreNotAdmitted() {
        String client = "\"url\": \"https://a/\"";
        assertThat(WebhookStrategies.webhooks(false, Features.LATEST).warnings(webhook(client,
                "\"apiGroups\": [\"authentication.k8s.io\"], \"resources\": [\"tokenreviews\", \"x\"]"), null))
                .containsExactly("webhooks[0].rules[0]: tokenreviews.authentication.k8s.io is excluded from admission "
                        + "webhooks; this rule will have no effect");
    }

    @Test
    void someNamesAreForFiles() {
        ObjectNode webhook = webhook("\"url\": \"https://a/\"", "\"apiGroups\": [\"*\"], \"resources\": [\"*\"]");
        webhook.withObjectProperty("metadata").put("name", "a.static.k8s.io");
        assertThat(WebhookStrategies.webhooks(false, Features.LATEST).validateCreate(webhook)).singleElement()
                .extracting(FieldError::field).isEqualTo("metadata.name");
    }
}
