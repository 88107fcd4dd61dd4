package io.myriad.controller.daemonset;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.controller.model.Samples;

import static org.assertj.core.api.Assertions.assertThat;

class DaemonPodsTest {
    @Test
    void aPodIsForOneNodeWhateverItsTemplateRequires() {
        ObjectNode template = Samples
                .json("""
                        {'spec':{'affinity':{'podAffinity':{},'nodeAffinity':{'preferredDuringSchedulingIgnoredDuringExecution':[],
                         'requiredDuringSchedulingIgnoredDuringExecution':{'nodeSelectorTerms':[{'matchExpressions':[]}]}}}}}""");
        ObjectNode before = template.deepCopy();
        JsonNode affinity = DaemonPods.on(template, "a").path("spec").path("affinity");
        assertThat(affinity.path("nodeAffinity").path("requiredDuringSchedulingIgnoredDuringExecution")).isEqualTo(
                Samples.json(
                        "{'nodeSelectorTerms':[{'matchFields':[{'key':'metadata.name','operator':'In','values':['a']}]}]}"));
        assertThat(affinity.has("podAffinity")).isTrue();
        assertThat(template).isEqualTo(before);
    }

    @Test
    void podsTolerateWhatAilsNodes() {
        JsonNode spec = DaemonPods.spec(Samples.json("""
                {'hostNetwork':true,'tolerations':[
                 {'key':'node.kubernetes.io/not-ready','operator':'Exists','effect':'NoExecute','tolerationSeconds':5},
                 {'key':'mine','operator':'Exists'}]}"""));
        assertThat(spec.path("tolerations")).hasSize(8);
        assertThat(spec.path("tolerations").get(0).has("tolerationSeconds")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            // spec of the template | labels | taints | new pods | pods that are there
            "{}                       | {}        | []                                         | true  | true",
            "{'nodeName':'a'}         | {}        | []                                         | true  | true",
            "{'nodeName':'b'}         | {}        | []                                         | false | false",
            "{'nodeSelector':{'x':'y'}} | {}      | []                                         | false | false",
            "{'nodeSelector':{'x':'y'}} | {'x':'y'} | []                                       | true  | true",
            "{}                       | {}        | [{'key':'t','effect':'NoSchedule'}]        | false | true",
            "{}                       | {}        | [{'key':'t','effect':'NoExecute'}]         | false | false",
            "{}                       | {}        | [{'key':'t','effect':'PreferNoSchedule'}]  | true  | true",
            "{'tolerations':[{'key':'t','operator':'Exists'}]} | {} | [{'key':'t','effect':'NoExecute'}] | true | true",
            "{} | {} | [{'key':'node.kubernetes.io/unschedulable','effect':'NoSchedule'}]      | true  | true",
            "{} | {} | [{'key':'node.kubernetes.io/not-ready','effect':'NoSchedule'}]          | false | true",
            "{} | {} | [{'key':'node.kubernetes.io/unreachable','effect':'NoExecute'}]         | true  | true",
            "{} | {} | [{'key':'node.kubernetes.io/network-unavailable','effect':'NoSchedule'}] | false | true",
            "{'hostNetwork':true} | {} | [{'key':'node.kubernetes.io/network-unavailable','effect':'NoSchedule'}] | true | true"})
    void nodesFitOrNot(String spec, String labels, String taints, boolean wants, boolean keeps) {
        Placement placement = Placement.of(DaemonPods.spec(Samples.json(spec)));
        var node = Samples
                .node(Samples.json("{'apiVersion':'v1','kind':'Node','metadata':{'name':'a','labels':" + labels
                        + "},'spec':{'taints':" + taints + "}}"));
        assertThat(placement.shouldRun(node)).isEqualTo(wants);
        assertThat(placement.shouldContinueRunning(node)).isEqualTo(keeps);
    }
}
