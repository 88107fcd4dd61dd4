package io.myriad.local.client;

import org.junit.jupiter.api.Test;

import io.myriad.local.client.NodeCount.NodeSummary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

final class NodeCountTest {

    @Test
    void readsNamesAndReadiness() throws Exception {
        String table = """
                {"kind":"Table","columnDefinitions":[{"name":"Name","type":"string"},{"name":"Status","type":"string"}],"rows":[
                 {"cells":["node-0","Ready","<none>",5],"object":null},
                 {"cells":["node-1","NotReady,SchedulingDisabled"],"object":null},
                 {"cells":["node-2","Ready,SchedulingDisabled"],"object":null},
                 {"cells":["node-3","Unknown"],"object":null}]}
                """;

        assertThat(NodeCount.read(table.getBytes(UTF_8))).containsExactly(
                new NodeSummary("node-0", true), new NodeSummary("node-1", false), new NodeSummary("node-2", true),
                new NodeSummary("node-3", false));
    }

    @Test
    void readsAnEmptyTable() throws Exception {
        assertThat(NodeCount.read("{\"metadata\":{},\"rows\":[]}".getBytes(UTF_8)))
                .isEmpty();
    }
}
