package io.myriad.system;

import java.time.Duration;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Stages and annotated metrics, controlled with the real kubectl. */
@Tag("clients")
@ExtendWith(SharedCluster.Resolver.class)
class KubectlSimulationTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String STAGE = """
            {apiVersion: kwok.x-k8s.io/v1alpha1, kind: Stage, metadata: {name: simulation}, spec: {
              resourceRef: {kind: %s}, selector: {matchLabels: {staged: "yes"}, matchExpressions: [%s]},
              next: {statusTemplate: '%s'}}}
            """;

    private static Program kubectl;

    @BeforeAll
    static void namespace(SharedCluster shared) {
        kubectl = shared.kubectl("simulation");
    }

    @AfterEach
    void deleteStage() {
        kubectl.run("delete", "stage", "simulation", "--ignore-not-found");
    }

    private static void applyStage(String kind, String expression, String status) {
        kubectl.runWith(STAGE.formatted(kind, expression, status), "apply", "-f", "-");
    }

    private static void await(String object, String path, String expected) {
        Await.until(object + " has " + expected + " at " + path, PATIENCE,
                () -> kubectl.run("get", object, "-o", "jsonpath={" + path + "}").equals(expected));
    }

    @Test
    void aPodFollowsAStageUntilItIsDeleted() {
        String ready = ".status.conditions[?(@.type==\"Ready\")]";
        kubectl.run("run", "staged", "--image=x", "--labels=staged=yes");
        await("pod/staged", ready + ".status", "True");

        for (String reason : new String[]{"First", "Second"}) {
            applyStage("Pod", "{key: '.status.conditions[].reason', operator: NotIn, values: [" + reason + "]}",
                    "conditions: [{type: Ready, status: \"False\", reason: " + reason + "}]");
            await("pod/staged", ready + ".reason", reason);
        }
        kubectl.run("run", "unselected", "--image=x");
        await("pod/unselected", ready + ".status", "True");
        assertThat(kubectl.run("get", "pod/staged", "-o", "jsonpath={" + ready + ".status}")).isEqualTo("False");

        deleteStage();
        await("pod/staged", ready + ".status", "True");
        kubectl.run("delete", "pod", "staged", "unselected", "--timeout=60s");
    }

    @Test
    void aNodeFollowsAStageUntilItIsDeleted() {
        String reason = ".status.conditions[?(@.type==\"Ready\")].reason";
        kubectl.run("label", "node", "node-2", "staged=yes");
        try {
            applyStage("Node", "{key: '.status.conditions[].reason', operator: NotIn, values: [Staged]}",
                    "conditions: [{type: Ready, reason: Staged}]");
            await("node/node-2", reason, "Staged");
            deleteStage();
            await("node/node-2", reason, "KubeletReady");
        } finally {
            kubectl.run("label", "node", "node-2", "staged-");
        }
    }

    @Test
    void anInvalidStageGetsAnErrorOrAnEvent() {
        assertThat(kubectl.callWith(STAGE.formatted("Pod", "{key: .a, operator: Is}", ""), "apply", "-f", "-").err())
                .contains("spec.selector.matchExpressions[0].operator: Unsupported value");

        applyStage("Pod", "", "phase: {{ Unknown }}");
        Await.until("the stage has an event", PATIENCE, () -> kubectl.run("describe", "stage", "simulation")
                .contains("spec.next.statusTemplate: function \"Unknown\" is not supported"));
    }

    @Test
    void autoscalersFollowAnnotatedMetrics() {
        kubectl.run("annotate", "namespace", "simulation",
                "external.metrics.myriad.io/load={queue=a} 20; {queue=b} 70");
        for (String name : new String[]{"by-pods", "by-object", "by-external"}) {
            kubectl.run("create", "deployment", name, "--image=x");
            kubectl.run("rollout", "status", "deployment/" + name, "--timeout=90s");
        }
        kubectl.run("annotate", "pods", "--selector=app=by-pods", "custom.metrics.myriad.io/load=30");
        kubectl.run("annotate", "deployment", "by-object", "custom.metrics.myriad.io/load=40");
        try {
            autoscale("by-pods", "type: Pods, pods: {metric: {name: load}");
            autoscale("by-object", "type: Object, object: {metric: {name: load},"
                    + " describedObject: {apiVersion: apps/v1, kind: Deployment, name: by-object}");
            autoscale("by-external",
                    "type: External, external: {metric: {name: load, selector: {matchLabels: {queue: a}}}");

            await("deployment/by-pods", ".spec.replicas", "3");
            await("deployment/by-object", ".spec.replicas", "4");
            await("deployment/by-external", ".spec.replicas", "2");
        } finally {
            kubectl.run("delete", "hpa,deployments", "--all");
        }
    }

    /** @param source the metric up to its target, which is an average of 10 */
    private static void autoscale(String deployment, String source) {
        kubectl.runWith("""
                {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: %1$s}, spec: {
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %1$s}, maxReplicas: 9,
                  metrics: [{%2$s, target: {type: AverageValue, averageValue: "10"}}}]}}
                """.formatted(deployment, source), "apply", "-f", "-");
    }
}
