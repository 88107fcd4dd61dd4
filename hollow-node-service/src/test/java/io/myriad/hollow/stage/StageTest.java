package io.myriad.hollow.stage;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.codec.yaml.YamlReader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class StageTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static final BiConsumer<Stage, RuntimeException> UNEXPECTED = (stage, error) -> {
        throw error;
    };

    private static Stage stage(String name, String spec) {
        return StageReader.read(YamlReader.read(("""
                apiVersion: kwok.x-k8s.io/v1alpha1
                kind: Stage
                metadata: {name: %s}
                spec:
                  resourceRef: {apiGroup: v1, kind: Pod}
                """.formatted(name) + spec.indent(2)).getBytes(StandardCharsets.UTF_8)));
    }

    private static JsonNode pod(String metadata, String status) {
        return JsonMapper.shared().readTree(("{'metadata':{" + metadata + "},'spec':{'nodeName':'node-1','containers':["
                + "{'name':'c','image':'app'}]},'status':{" + status + "}}").replace('\'', '"'));
    }

    @Test
    void selectsObjectsByLabelsAnnotationsAndExpressions() {
        Stage stage = stage("fail", """
                selector:
                  matchLabels: {app: web}
                  matchAnnotations: {mode: chaos}
                  matchExpressions:
                  - {key: .status.phase, operator: In, values: [Running]}
                  - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
                """);
        String metadata = "'labels':{'app':'web'},'annotations':{'mode':'chaos'}";

        assertThat(stage.selects().test(pod(metadata, "'phase':'Running'"))).isTrue();
        assertThat(stage.selects().test(pod(metadata, "'phase':'Pending'"))).isFalse();
        assertThat(stage.selects().test(pod("'labels':{'app':'web'}", "'phase':'Running'"))).isFalse();
        assertThat(stage.selects().test(pod(metadata + ",'deletionTimestamp':'x'", "'phase':'Running'"))).isFalse();
        assertThat(stage("none", "weight: 1").selects().test(pod(metadata, ""))).isFalse();
    }

    @Test
    void choosesByWeightWhichObjectsMayHaveOfTheirOwn() {
        Stage usual = stage("usual", "selector: {}\nweight: 1");
        Stage rare = stage("rare", "selector: {}\nweightFrom: {expressionFrom: '.metadata.annotations.weight'}");
        Stages stages = new Stages(List.of(rare, usual), 1, new Random(1));

        assertThat(stages.next(pod("", ""), UNEXPECTED)).isSameAs(usual);
        assertThat(stages.next(pod("'annotations':{'weight':'100000000'}", ""), UNEXPECTED)).isSameAs(rare);
        assertThat(new Stages(List.of(), 1, new Random(1)).next(pod("", ""), UNEXPECTED)).isNull();
    }

    @Test
    void waitsForADelayThatObjectsMayHaveOfTheirOwn() {
        Stage stage = stage("slow", """
                delay:
                  durationMilliseconds: 1000
                  durationFrom: {jq: {expression: .metadata.annotations.delay}}
                  jitterDurationMilliseconds: 3000
                """);
        Stages stages = new Stages(List.of(stage), 1, new Random(1));

        assertThat(stages.delay(stage, pod("", ""), NOW)).isBetween(1_000L, 3_000L);
        assertThat(stages.delay(stage, pod("'annotations':{'delay':'2500ms'}", ""), NOW)).isBetween(2_500L, 3_000L);
        assertThat(stages.delay(stage, pod("'annotations':{'delay':'1m'}", ""), NOW)).isEqualTo(3_000);
        assertThat(stages.delay(stage, pod("'annotations':{'delay':'2026-01-01T00:00:02Z'}", ""), NOW))
                .isBetween(2_000L, 3_000L);
    }

    @Test
    void takesItsStepsInOrder() {
        Stage stage = stage("end", """
                next:
                  delete: true
                  event: {type: Warning, reason: Failed, message: gone}
                  finalizers: {add: [{value: a/b}]}
                  statusTemplate: |
                    phase: Failed
                    containerStatuses:
                    {{ range .spec.containers }}
                    - name: {{ .name | Quote }}
                    {{ end }}
                  patches:
                  - {type: json, root: metadata, template: '[{op: add, path: /labels/x, value: "1"}]'}
                """);
        assertThat(stage.steps()).hasSize(4);
        assertThat(stage.steps().getFirst()).isEqualTo(new Stage.RecordEvent(true, "Failed", "gone"));
        assertThat(((Stage.Patch) stage.steps().get(2)).body(pod("", ""), StageFunctions.NAMES))
                .hasToString("[{\"op\":\"add\",\"path\":\"/metadata/labels/x\",\"value\":\"1\"}]");
        assertThat(stage.steps().getLast()).isEqualTo(new Stage.Delete());
    }

    @Test
    void aStatusTemplatePatchesTheStatus() {
        Stage stage = stage("run", "next: {statusTemplate: 'phase: {{ or .status.phase \"Running\" }}'}");
        Stage.Patch patch = (Stage.Patch) stage.steps().getFirst();

        assertThat(patch.subresource()).isEqualTo("status");
        assertThat(patch.body(pod("", ""), StageFunctions.NAMES))
                .hasToString("{\"status\":{\"phase\":\"Running\"}}");
    }

    @Test
    void celSelectsAndSetsDelays() {
        Stage stage = stage("cel", """
                selector: {matchExpressions: [{cel: {expression: "self.status.phase in ['Pending']"}}]}
                delay: {durationFrom: {cel: {expression: "duration(string(size(self.spec.containers) * 3) + 's')"}}}
                """);
        assertThat(stage.selects().test(pod("", "'phase':'Pending'"))).isTrue();
        assertThat(stage.selects().test(pod("", "'phase':'Running'"))).isFalse();
        assertThat(stage.selects().test(pod("", ""))).isFalse();
        assertThat(new Stages(List.of(stage), 1, new Random(1)).delay(stage, pod("", ""), NOW)).isEqualTo(3_000);
    }

    @Test
    void templatesHaveSprigFunctions() {
        Stage stage = stage("sprig", """
                next:
                  statusTemplate: |
                    podIP: {{ printf "10.0.%d.%d" (mod .index 256) (mod (add "255" 3) 256) }}
                    reason: {{ .spec.nodeName | hasPrefix "node" | ternary "a" "b" | upper | quote }}
                """);
        assertThat(((Stage.Patch) stage.steps().getFirst()).body(pod("", ""), StageFunctions.NAMES))
                .hasToString("{\"status\":{\"podIP\":\"10.0.0.2\",\"reason\":\"A\"}}");
    }

    @Test
    void changesFinalizers() {
        JsonNode pod = pod("'finalizers':['a/b','c/d']", "");
        assertThat(new Stage.Finalizers(List.of("e/f", "c/d"), List.of("a/b"), false).patch(pod))
                .hasToString("{\"metadata\":{\"finalizers\":[\"c/d\",\"e/f\"]}}");
        assertThat(new Stage.Finalizers(List.of(), List.of(), true).patch(pod))
                .hasToString("{\"metadata\":{\"finalizers\":[]}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "next: {statusTemplate: '{{ env }}'}|spec.next.statusTemplate: function \"env\"",
            "next: {statusPatchAs: {name: a}, statusTemplate: a}|spec.next.statusPatchAs.name: unknown field",
            "selector: {matchExpressions: [{cel: {expression: a}}]}|spec.selector.matchExpressions[0].cel.expression: compilation failed",
            "selector: {matchExpressions: [{key: .a, operator: Has}]}|spec.selector.matchExpressions[0].operator: must be",
            "weightFrom: {expressionFrom: input}|spec.weightFrom: jq expression \"input\" is not supported",
            "steps: [{delete: true, event: {}}, {apply: {type: json}}]|spec.steps[1].apply.type: must be apply"})
    void namesWhatHasNoEffect(String spec, String problem) {
        assertThatThrownBy(() -> stage("s", spec)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Stage s: " + problem);
    }
}
