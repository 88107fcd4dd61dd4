package io.myriad.apiserver.audit;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;
import io.myriad.apiserver.config.ConfigNode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Rules and requests of upstream's tests, with their verdicts. */
class AuditPolicyTest {
    private static final User TIM = new User("tim@k8s.io", "", List.of("humans", "developers"), Map.of());
    private static final Map<String, String> RULES = Map.ofEntries(Map.entry("default", "level: Metadata"),
            Map.entry("create", "level: Request, verbs: [create]"),
            Map.entry("tims", "level: Metadata, users: [tim@k8s.io]"),
            Map.entry("humans", "level: Metadata, userGroups: [humans]"),
            Map.entry("accounts", "level: Request, userGroups: ['system:serviceaccounts']"),
            Map.entry("pods", "level: RequestResponse, verbs: [get], resources: [{resources: [pods]}]"),
            Map.entry("podLogs", "level: Request, verbs: [get], resources: [{resources: [pods/log]}]"),
            Map.entry("any", "level: Request, verbs: [get], resources: [{resources: ['*']}]"),
            Map.entry("anyLog", "level: Request, verbs: [get], resources: [{resources: ['*/log']}]"),
            Map.entry("podsAny", "level: Request, verbs: [get], resources: [{resources: ['pods/*']}]"),
            Map.entry("roles", "level: RequestResponse, verbs: [get], namespaces: [''],"
                    + " resources: [{group: rbac.authorization.k8s.io, resources: [clusterroles]}]"),
            Map.entry("anyStatus",
                    "level: RequestResponse, verbs: [update], resources: [{group: '*', resources: ['*/status']}]"),
            Map.entry("logs", "level: RequestResponse, verbs: [get], nonResourceURLs: ['/logs*']"),
            Map.entry("metrics", "level: Request, verbs: [get], nonResourceURLs: [/metrics]"),
            Map.entry("editRole", "level: Request, resources: [{group: rbac.authorization.k8s.io,"
                    + " resources: [clusterroles], resourceNames: [edit]}]"));

    private static AuditPolicy policy(String more, String... rules) {
        StringBuilder text = new StringBuilder("apiVersion: audit.k8s.io/v1\nkind: Policy\n").append(more)
                .append("\nrules:\n");
        for (String rule : rules) {
            text.append("- {").append(rule).append("}\n");
        }
        return AuditPolicy.of(ConfigNode.of(YamlReader.read(text.toString().getBytes(UTF_8))));
    }

    private static Attributes request(String name) {
        String roles = "rbac.authorization.k8s.io";
        return switch (name) {
            case "namespaced" -> new Attributes(TIM, "get", "default", "", "v1", "pods", "", "busybox", "", "");
            case "cluster" -> new Attributes(TIM, "get", "", roles, "v1", "clusterroles", "", "edit", "", "");
            case "path" -> new Attributes(TIM, "get", "", "", "", "", "", "", "/logs/kubelet.log", "");
            case "log" -> new Attributes(TIM, "get", "default", "", "v1", "pods", "log", "busybox", "", "");
            case "status" -> new Attributes(TIM, "update", "", roles, "v1", "clusterroles", "status", "some", "", "");
            default -> throw new IllegalArgumentException(name);
        };
    }

    @ParameterizedTest(name = "{0}: {1} is {2}")
    @CsvSource(delimiter = '|', value = {"namespaced|default|METADATA", "namespaced|create|NONE",
            "namespaced|tims|METADATA", "namespaced|humans|METADATA", "namespaced|accounts|NONE",
            "namespaced|pods|REQUEST_RESPONSE", "namespaced|roles|NONE", "namespaced|logs|NONE",
            "namespaced|metrics|NONE",
            "namespaced|metrics,accounts,default|METADATA", "namespaced|metrics,pods,default|REQUEST_RESPONSE",
            "namespaced|podLogs,pods|REQUEST_RESPONSE", "cluster|pods|NONE", "cluster|roles|REQUEST_RESPONSE",
            "cluster|editRole,roles|REQUEST", "cluster|logs|NONE", "cluster|metrics,roles,default|REQUEST_RESPONSE",
            "cluster|podLogs,pods|NONE", "path|default|METADATA", "path|humans|METADATA", "path|pods|NONE",
            "path|logs|REQUEST_RESPONSE", "path|metrics|NONE", "path|metrics,accounts,default|METADATA",
            "log|podLogs,pods|REQUEST", "log|any|REQUEST", "log|anyLog|REQUEST", "log|podsAny|REQUEST",
            "status|anyStatus|REQUEST_RESPONSE"})
    void theFirstRuleThatMatchesDecides(String request, String rules, AuditLevel level) {
        String[] texts = List.of(rules.split(",")).stream().map(RULES::get).toArray(String[]::new);
        assertThat(policy("", texts).decide(TIM, request(request)).level()).isEqualTo(level);
    }

    @ParameterizedTest
    @CsvSource({"tims,NONE", "humans,NONE", "default,METADATA"})
    void whoIsNotKnownMatchesNoUser(String rule, AuditLevel level) {
        @Nullable
        User nobody = null;
        assertThat(policy("", RULES.get(rule)).decide(nobody, request("namespaced")).level()).isEqualTo(level);
    }

    @Test
    void stagesAddUpAndFieldsAreOverridden() {
        AuditPolicy policy = policy("omitStages: [RequestReceived]\nomitManagedFields: true",
                "level: Request, verbs: [get], omitStages: [Panic], omitManagedFields: false", "level: Metadata");
        AuditPolicy.Decision own = policy.decide(TIM, request("namespaced"));
        assertThat(own.omittedStages()).containsExactlyInAnyOrder(AuditStage.REQUEST_RECEIVED, AuditStage.PANIC);
        assertThat(own.omitsManagedFields()).isFalse();
        assertThat(policy.decide(TIM, request("status")).omitsManagedFields()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"users: [a]", "level: Everything", "level: Metadata, omitStages: [Never]",
            "level: Metadata, nonResourceURLs: [logs]", "level: Metadata, nonResourceURLs: ['/a*b']",
            "level: Metadata, nonResourceURLs: [/a], namespaces: [b]",
            "level: Metadata, resources: [{group: 'rbac.authorization.k8s.io/v1'}]",
            "level: Metadata, resources: [{resourceNames: [a]}]"})
    void whatMakesNoSenseIsNamed(String rule) {
        assertThatThrownBy(() -> policy("", rule)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("rules[0].");
    }
}
