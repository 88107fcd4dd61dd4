package io.myriad.hollow.model;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.testing.Encodings;
import io.myriad.api.testing.ReaderComparison;

import static org.assertj.core.api.Assertions.assertThat;

class PodViewReaderTest {
    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");

    private final PodViewReader reader = new PodViewReader(BehaviorRules.NONE);

    private PodView read(String json) {
        return reader.read(Encodings.of(POD, (ObjectNode) JsonMapper.shared().readTree(json.replace('\'', '"')))
                .protobuf());
    }

    @Test
    void findsTheSameInProtobufAsInJson() {
        ReaderComparison.check(POD, Long.getLong("myriad.seed", System.nanoTime()), reader::read);
    }

    @Test
    void podsOfOneControllerShareASpec() {
        String pod = """
                {'metadata':{'name':'%1$s','namespace':'ns','uid':'%1$s'},'spec':{'nodeName':'n-%1$s','containers':[
                  {'name':'c','image':'nginx','volumeMounts':[{'name':'kube-api-access-%1$s','mountPath':'/t'}]}],
                 'volumes':[{'name':'kube-api-access-%1$s','projected':{}}]},'status':{'podIP':'10.0.0.%1$s'}}""";
        PodView one = read(pod.formatted("1"));
        PodView two = read(pod.formatted("2"));
        assertThat(one.spec()).isSameAs(two.spec());
        assertThat(two.tokenVolume()).isEqualTo("2");
        assertThat(two.address()).isEqualTo("10.0.0.2");
    }

}
