package io.myriad.hollow;

import java.nio.charset.StandardCharsets;
import java.util.List;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectBytes;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.hollow.model.PodViewReader;
import io.myriad.interpreter.limit.LimitException;
import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/** Files with behavior rules or stages. What is accepted is also applied to a pod. */
class BehaviorFileFuzzTest extends FuzzTarget {
    private static final byte[] POD = """
            {"metadata": {"name": "web", "namespace": "shop", "labels": {"app": "web"},
              "ownerReferences": [{"kind": "Job", "name": "web-29472480"}]},
             "spec": {"containers": [{"name": "c", "image": "docker.io/shop/payment:2.1"}]}}"""
            .getBytes(StandardCharsets.UTF_8);

    @Override
    protected void accept(byte[] input) {
        BehaviorFile file;
        try {
            file = BehaviorFile.of(YamlReader.readAll(input));
        } catch (StatusException | IllegalArgumentException invalid) {
            return;
        }
        assertThat(new PodViewReader(file.rules()).read(ObjectBytes.of(POD)).problem()).isEmpty();
        try {
            file.stages().forEach(stage -> stage.selects().test(JsonMapper.shared().readTree(POD)));
        } catch (LimitException stopped) {
            assertThat(stopped.getMessage()).isNotBlank();
        }
    }

    @Override
    protected List<String> examples() {
        String rules = "apiVersion: config.myriad.io/v1alpha1\nkind: Behavior\nrules:\n";
        return List.of(rules + """
                - namespaces: [shop, "test-*"]
                  images: ["*/payment:2.*"]
                  ownerKinds: [CronJob]
                  labelSelector: {matchLabels: {app: web}, matchExpressions: [{key: a, operator: NotIn, values: [b]}]}
                  behavior: {fail: oom, run-seconds: 60, cpu: 100m..500m/10m, memory: 1Gi, log: text, container: c}
                """, rules + "- {images: ['" + "*a".repeat(500) + "?'], behavior: {}}", """
                apiVersion: kwok.x-k8s.io/v1alpha1
                kind: Stage
                metadata: {name: run}
                spec:
                  resourceRef: {apiGroup: v1, kind: Pod}
                  selector:
                    matchLabels: {app: web}
                    matchExpressions: [{key: '.metadata.labels."app"', operator: In, values: [web]}]
                  weight: 2
                  weightFrom: {expressionFrom: .metadata.annotations.weight}
                  delay: {durationMilliseconds: 2, jitterDurationFrom: {jq: {expression: .a}}}
                  next:
                    event: {type: Normal, reason: Started, message: text}
                    finalizers: {add: [{value: a/b}], empty: true}
                    statusTemplate: "podIP: {{ PodIP }}"
                ---
                apiVersion: kwok.x-k8s.io/v1alpha1
                kind: Stage
                spec:
                  resourceRef: {kind: Node}
                  immediateNextStage: true
                  steps: [{patch: {type: json, root: spec, subresource: status, template: "[]"}}, {delete: true}]
                """);
    }
}
