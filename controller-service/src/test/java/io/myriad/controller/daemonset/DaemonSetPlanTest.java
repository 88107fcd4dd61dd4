package io.myriad.controller.daemonset;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.PodSample;
import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What is done on which nodes. A node is written as its name, {@code !} when its taint keeps new pods away, {@code !!} when
 * it drives pods out, and its pods in the order of their age: {@code n} of the newest template, {@code o} of an older one;
 * a capital letter is available; {@code -} follows one that is being deleted, {@code x} one that has failed, {@code s} one
 * that has succeeded.
 */
class DaemonSetPlanTest {
    private static final Instant NOW = Samples.START.plusSeconds(1000);

    private static Node node(String name, String taint) {
        ObjectNode node = Samples
                .json("{'apiVersion':'v1','kind':'Node','metadata':{'name':'" + name + "'},'spec':{}}");
        if (!taint.isEmpty()) {
            node.withObject("spec").putArray("taints").addObject().put("key", "t").put("effect",
                    taint.equals("!") ? "NoSchedule" : "NoExecute");
        }
        return Samples.node(node);
    }

    private static List<Pod> pods(String node, String text) {
        List<Pod> pods = new ArrayList<>();
        for (String one : text.split("(?=[nNoO])")) {
            if (one.isEmpty()) {
                continue;
            }
            PodSample pod = new PodSample(node + pods.size()).created(pods.size()).on(node).label(DaemonPods.HASH,
                    one.toLowerCase(Locale.ROOT).startsWith("n") ? "new" : "old");
            if (Character.isUpperCase(one.charAt(0))) {
                pod.ready(0);
            }
            if (one.contains("-")) {
                pod.deleting();
            }
            if (one.contains("x") || one.contains("s")) {
                pod.phase(one.contains("x") ? "Failed" : "Succeeded");
            }
            pods.add(pod.build());
        }
        return pods;
    }

    private static String plan(String update, String situation, boolean mayReplaceFailed) {
        List<Node> nodes = new ArrayList<>();
        List<Pod> pods = new ArrayList<>();
        for (String text : situation.split(" ")) {
            String[] parts = text.split(":", -1);
            String name = parts[0].replace("!", "");
            if (!parts[0].startsWith("?")) {
                nodes.add(node(name, parts[0].substring(name.length())));
            }
            pods.addAll(pods(name, parts[1]));
        }
        DaemonSetView set = DaemonSetView
                .of(Samples.json("{'metadata':{},'spec':{'updateStrategy':{" + update + "}}}"));
        DaemonSetPlan plan = DaemonSetPlan.of(new DaemonSetPlan.Input(set, Placement.of(Samples.json("{}")), "new",
                nodes, DaemonSetPlan.byNode(pods), NOW), node -> mayReplaceFailed);
        List<String> done = new ArrayList<>();
        plan.create().stream().sorted().forEach(node -> done.add("+" + node));
        plan.delete().stream().map(pod -> pod.meta().name()).sorted().forEach(pod -> done.add("-" + pod));
        return String.join(" ", done);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            // nodes and their pods | created and deleted
            "a: b:N c:     | +a +c",
            "a!: b!!:      | ''",
            "a!:N b!!:N    | -b0",
            "a:N-          | ''",
            "a:NN          | -a1",
            "a:nNO         | -a1 -a2",
            "a:nx b:ns     | -a0 -b0",
            "a:nx-         | +a",
            "a:N b:N       | ''"})
    void eachNodeThatFitsHasOnePod(String situation, String done) {
        assertThat(plan("'type':'OnDelete'", situation, true)).isEqualTo(done);
    }

    @Test
    void aPodThatFailsAgainAndAgainWaits() {
        assertThat(plan("'type':'OnDelete'", "a:nx b:ns", false)).isEqualTo("-b0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "a:O b:O c:O  | 1   | -a0",
            "a:O b:O c:n  | 1   | ''",
            "a:O b:O c:o  | 1   | -c0",
            "a:O b:o c:o  | 1   | -b0 -c0",
            "a:O b:O c:O- | 1   | ''",
            "a:O b:O c:O  | 67% | -a0 -b0 -c0",
            "a:O b:O c:O  | 34% | -a0 -b0",
            "a:N b:N c:O  | 1   | -c0",
            "a:N b:N c:N  | 1   | ''"})
    void outdatedPodsAreReplacedWithinTheLimit(String situation, String limit, String done) {
        String value = limit.endsWith("%") ? "'" + limit + "'" : limit;
        String planned = plan("'type':'RollingUpdate','rollingUpdate':{'maxUnavailable':" + value + "}", situation,
                true);
        // Which of equal ones come first is not said.
        assertThat(planned.split(" ")).hasSameSizeAs(done.split(" "));
        if (!situation.equals("a:O b:O c:O")) {
            assertThat(planned).isEqualTo(done);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "a:O          | +a",
            "a:o          | +a",
            "a:On         | ''",
            "a:ON         | -a0",
            "a:on         | -a0",
            "a:onn        | -a0 -a2",
            "a:O b:On     | ''",
            "a:o b:On     | +a",
            "a!:O b:N     | -a0",
            "a!:O b:n     | ''",
            "a:O-         | +a"})
    void aSecondPodComesBeforeTheFirstGoes(String situation, String done) {
        assertThat(plan("'type':'RollingUpdate','rollingUpdate':{'maxSurge':1,'maxUnavailable':0}", situation, true))
                .isEqualTo(done);
    }

    @Test
    void podsForNodesThatAreGoneAreDeleted() {
        Pod pod = Samples.pod(DaemonPods.on(new PodSample("p").tree(), "gone"));
        assertThat(pod.targetNode()).isEqualTo("gone");
        DaemonSetPlan plan = DaemonSetPlan.of(new DaemonSetPlan.Input(DaemonSetView.of(Samples.json("{}")),
                Placement.of(Samples.json("{}")), "new", List.of(), DaemonSetPlan.byNode(List.of(pod)), NOW),
                node -> true);
        assertThat(plan.delete()).containsExactly(pod);
    }
}
