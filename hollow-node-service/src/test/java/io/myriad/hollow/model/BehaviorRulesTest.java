package io.myriad.hollow.model;

import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BehaviorRulesTest {
    private static final String HEADER = "apiVersion: config.myriad.io/v1alpha1\nkind: Behavior\n";
    private static final String CONTAINERS = "'containers':[{'name':'c','image':'registry/app:2.1'}]";

    private static BehaviorRules rules(String rules) {
        return BehaviorRules.of(YamlReader.read((HEADER + rules).getBytes(StandardCharsets.UTF_8)));
    }

    private static boolean selects(String condition, String metadata) {
        TestNode node = new TestNode(rules("rules: [{" + condition + ", behavior: {fail: oom}}]"));
        return node.pod("web", metadata, CONTAINERS, "").spec().behavior().fault() == Behavior.Fault.OUT_OF_MEMORY;
    }

    @Test
    void aRuleMayHaveABoolean() {
        TestNode node = new TestNode(rules("rules: [{behavior: {images-loaded: true}}]"));
        assertThat(node.pod("web", "", CONTAINERS, "").spec().behavior().imagesLoaded()).isTrue();
    }

    @Test
    void selectsPodsByAllConditions() {
        assertThat(selects("namespaces: [default]", "")).isTrue();
        assertThat(selects("namespaces: [shop, test]", "")).isFalse();
        assertThat(selects("labelSelector: {matchLabels: {app: web}}", "'labels':{'app':'web'}")).isTrue();
        assertThat(selects("labelSelector: {matchLabels: {app: web}}", "")).isFalse();
        assertThat(selects("images: ['*/app:2.*']", "")).isTrue();
        assertThat(selects("images: [app]", "")).isFalse();
        assertThat(selects("ownerKinds: [Job]", "'ownerReferences':[{'kind':'Job'}]")).isTrue();
        assertThat(selects("ownerKinds: [Job]", "'ownerReferences':[{'kind':'ReplicaSet'}]")).isFalse();
        assertThat(selects("namespaces: [default], images: [other]", "")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"namespaces: ['def*']||true",
            "namespaces: ['sh*']||false",
            "images: [registry/app]||true", "images: ['*/app']||true", "images: [registry/ap]||false",
            "ownerKinds: [job]|'ownerReferences':[{'kind':'Job'}]|true",
            "ownerKinds: [statefulsets]|'ownerReferences':[{'kind':'StatefulSet'}]|true",
            "ownerKinds: [Deployment]|'labels':{'pod-template-hash':'a'},'ownerReferences':[{'kind':'ReplicaSet'}]|true",
            "ownerKinds: [Deployment]|'ownerReferences':[{'kind':'ReplicaSet'}]|false",
            "ownerKinds: [CronJob]|'ownerReferences':[{'kind':'Job','name':'backup-29472480'}]|true",
            "ownerKinds: [CronJob]|'ownerReferences':[{'kind':'Job','name':'backup-2'}]|false"})
    void matchesAsPeopleMeanIt(String condition, @Nullable String metadata, boolean selected) {
        assertThat(selects(condition, metadata == null ? "" : metadata)).isEqualTo(selected);
        assertThat(rules("rules: [{" + condition + ", behavior: {}}]").warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"nginx, nginx:1.27, true", "nginx, nginx@sha256:abc, true", "nginx:1, nginx:1@sha256:abc, true",
            "nginx:latest, nginx, true", "nginx:*, nginx, true", "nginx:latest, nginx:1, false",
            "nginx, docker.io/library/nginx:1, true", "docker.io/library/nginx, nginx:1, true",
            "nginx, example.com/nginx, false", "nginx, nginx-proxy:1, false",
            "localhost:5000/a, localhost:5000/a:V1, true",
            "localhost, localhost:5000/a, false", "*:V1-*, a:V1-rc, true", "*/payment:2.*, shop/payment:2.1, true",
            "*/app:*, app:1, false"})
    void anImageMatchesHoweverItIsWritten(String pattern, String image, boolean matches) {
        assertThat(ImageName.equivalentNames(image).anyMatch(RuleField.IMAGES.glob(pattern)::matches))
                .isEqualTo(matches);
        assertThat(RuleField.IMAGES.problem(pattern)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', value = {"{namespaces: [Shop]|rules[0].namespaces: \"Shop\"",
            "{namespaces: ['shop.*']|rules[0].namespaces: \"shop.*\"", "{images: ['app:?']|rules[0].images: \"app:?\"",
            "{images: ['app:']|rules[0].images", "{images: [App]|rules[0].images", "{images: ['']|rules[0].images",
            "{images: [registry/]|rules[0].images", "{ownerKinds: [batch/Job]|rules[0].ownerKinds: \"batch/Job\"",
            "{behavior: {}}, {images: [a]|rules[1]: matches no pod, because rules[0] comes first",
            "{labelSelector: {matchLabels: {a: b}, matchExpressions: [{key: a, operator: DoesNotExist}]}"
                    + "|rules[0].labelSelector"})
    void warnsOfWhatCanMatchNothing(String rule, String warning) {
        assertThat(rules("rules: [" + rule + ", behavior: {}}]").warnings()).singleElement().asString()
                .startsWith(warning).contains("matches no pod");
    }

    @Test
    void theFirstRuleCountsAndAPodsOwnAnnotationsMore() {
        TestNode node = new TestNode(rules("""
                rules:
                - behavior: {exit-code: 3, run-seconds: 5}
                - behavior: {fail: oom}
                """));
        Behavior behavior = node.pod("web", "'annotations':{'myriad.io/run-seconds':'9'}", CONTAINERS, "").spec()
                .behavior();
        assertThat(behavior.exitCode()).isEqualTo(3);
        assertThat(behavior.runSeconds()).isEqualTo(9);
        assertThat(behavior.fault()).isEqualTo(Behavior.Fault.NONE);
    }

    /** Only these versions of an image can be pulled. */
    @ParameterizedTest
    @CsvSource({"app:1, NONE", "app:2, IMAGE_PULL", "web, NONE"})
    void aRuleMayExceptWhatTheNextOneSays(String image, Behavior.Fault fault) {
        TestNode node = new TestNode(rules("""
                rules:
                - {images: ["app:1", "app:1.*"], behavior: {}}
                - {images: ["app:*"], behavior: {fail: image-pull}}
                """));
        assertThat(node.pod("web", "", "'containers':[{'name':'c','image':'" + image + "'}]", "").spec().behavior()
                .fault()).isEqualTo(fault);
    }

    /** The rule's annotations are written to the pod, where they can be read and changed. */
    @Test
    void aNewPodGetsTheAnnotationsWithItsFirstStatus() {
        TestNode node = new TestNode(rules("rules: [{behavior: {fail: readiness, cpu: 2}}]"));
        node.see("", CONTAINERS, "");
        assertThat(node.api.podPatches.getFirst().path("metadata").path("annotations").toString())
                .isEqualTo("{\"myriad.io/fail\":\"readiness\",\"myriad.io/cpu\":\"2\"}");
        node.pass(200);
        assertThat(node.container().path("ready").asBoolean()).isFalse();
        String running = "'phase':'Running','startTime':'2026-01-01T00:00:00Z','podIP':'10.128.0.2','containerStatuses':"
                + "[{'name':'c','state':{'running':{'startedAt':'2026-01-01T00:00:00Z'}}}]";
        node.see("", CONTAINERS, running); // somebody has removed the annotations
        assertThat(node.container().path("ready").asBoolean()).isTrue();
        assertThat(node.api.podPatches.getLast().path("metadata").has("annotations")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "rule: []|rule: unknown field, expected apiVersion, kind, rules",
            "rules: {}|rules: must be a list",
            "rules: [{namespace: [a], behavior: {fail: oom}}]|rules[0].namespace: unknown field",
            "rules: [{namespaces: a, behavior: {fail: oom}}]|rules[0].namespaces: must be a list of texts",
            "rules: [{labelSelector: {app: web}, behavior: {fail: oom}}]|rules[0].labelSelector.app: unknown field",
            "rules: [{behavior: {fail: oom}}, {images: [a]}]|rules[1].behavior: must say what the pods do",
            "rules: [{behavior: {fail: boom}}]|rules[0].behavior.fail: \"boom\" is none of",
            "rules: [{behavior: {exitCode: 1}}]|rules[0].behavior.exitCode: is not known",
            "rules: [{behavior: {exit-code: 256}}]|rules[0].behavior.exit-code: \"256\" is not a number from 0 to 255",
            "rules: [{behavior: {log: [a]}}]|rules[0].behavior.log: must be a string, a number or a boolean"})
    void namesTheFieldThatIsWrong(String rules, String message) {
        assertThatThrownBy(() -> rules(rules)).isInstanceOf(IllegalArgumentException.class)
                .message().startsWith(message);
    }
}
