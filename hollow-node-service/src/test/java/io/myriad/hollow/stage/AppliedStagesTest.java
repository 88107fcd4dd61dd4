package io.myriad.hollow.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class AppliedStagesTest {
    private final List<String> problems = new ArrayList<>();
    private final AppliedStages applied = new AppliedStages((stage, problem) -> problems.add(problem));

    private static ObjectNode stage(String name, String template) {
        return (ObjectNode) JsonMapper.shared().readTree("""
                {"metadata": {"name": "%s", "uid": "%s"},
                 "spec": {"resourceRef": {"kind": "Pod"}, "next": {"statusTemplate": "%s"}}}""".formatted(name, name,
                template));
    }

    @Test
    void anInvalidStageIsReportedOnceAndLeavesTheOthers() {
        List<ObjectNode> objects = List.of(stage("bad", "{{ env }}"), stage("good", "phase: Running"));
        assertThat(applied.update(objects)).extracting(Stage::name).containsExactly("good");
        applied.update(objects);
        assertThat(problems).containsExactly("Stage bad: spec.next.statusTemplate: function \"env\" is not supported");
        assertThat(applied.update(List.of(stage("bad", "phase: Failed")))).extracting(Stage::name)
                .containsExactly("bad");
    }

    @Test
    void onlyAChangeOfTheSpecChangesAStage() {
        List<Stage> before = applied.update(List.of(stage("a", "phase: Running")));
        ObjectNode labelled = stage("a", "phase: Running");
        labelled.withObject("/metadata/labels").put("team", "storage");
        assertThat(applied.update(List.of(labelled))).isEqualTo(before);
        assertThat(applied.update(List.of(stage("a", "phase: Failed")))).isNotEqualTo(before);
    }

    @Test
    void stagesBeyondTheLimitAreReported() {
        assertThat(applied.update(
                IntStream.rangeClosed(0, AppliedStages.STAGES_MAX).mapToObj(i -> stage("s" + i, "")).toList()))
                .hasSize(AppliedStages.STAGES_MAX);
        assertThat(problems).singleElement().asString().contains("more than 256 stages");
    }
}
