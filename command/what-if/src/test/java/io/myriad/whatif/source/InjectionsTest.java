package io.myriad.whatif.source;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Workload;
import io.myriad.api.quota.PodResources;
import io.myriad.whatif.Fixture;

import static org.assertj.core.api.Assertions.assertThat;

final class InjectionsTest {
    private static final Workload WEB = new Workload("Deployment", "shop", "web");

    private static ObjectNode replacement(String runningPod, String template) {
        Source source = new Fixture().nodes("a1").deployment("web", 1, "tolerations: [{key: declared}]", "a1")
                .edit("Pod", "web", runningPod).source();
        ObjectNode pod = Fixture.yaml(template);
        new Injections(source).applyTo(WEB, pod);
        return pod;
    }

    @Test
    void aReplacementIsAsLargeAsTheRunningPod() {
        ObjectNode pod = replacement(
                """
                        {spec: {initContainers: [{name: proxy, image: proxy, restartPolicy: Always, resources: {requests: {cpu: 500m}},
                            volumeMounts: [{name: certificates, mountPath: /tls}]}],
                          containers: [{name: app, image: app, resources: {requests: {cpu: 2}}}]}}""",
                Fixture.template("web", 1, ""));

        assertThat(PodResources.requests(pod.path("spec")).get("cpu").milliValue()).isEqualTo(2_500);
        assertThat(pod.path("spec").path("initContainers").get(0).has("volumeMounts")).isFalse();
    }

    @Test
    void aChangedTemplateWins() {
        ObjectNode pod = replacement("{spec: {containers: [{name: app, image: app, resources: {requests: {cpu: 3}}}]}}",
                Fixture.template("web", 2, ""));

        assertThat(PodResources.requests(pod.path("spec")).get("cpu").milliValue()).isEqualTo(2_000);
        assertThat(pod.path("spec").has("tolerations")).as("the removed toleration").isFalse();
    }

    @Test
    void constraintsAndLabelsAreKeptButNotThoseOfTheNode() {
        ObjectNode pod = replacement("""
                {metadata: {labels: {mesh: member, topology.kubernetes.io/zone: a}},
                 spec: {nodeSelector: {team: shop}, tolerations: [{key: declared}, {key: injected}]}}""",
                Fixture.template("web", 1, "tolerations: [{key: declared}]"));

        assertThat(pod.path("spec").path("tolerations").findValuesAsString("key")).containsExactly("declared",
                "injected");
        assertThat(pod.path("spec").path("nodeSelector").propertyNames()).containsExactly("team");
        assertThat(pod.path("metadata").path("labels").propertyNames()).containsExactly("app", "mesh");
    }
}
