package io.myriad.local.client;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class NodeOutagesTest {
    private static final List<NodeOutages.Node> NODES = List.of(
            new NodeOutages.Node("b", Map.of("myriad.io/simulated", "true", "zone", "east"), Map.of()),
            new NodeOutages.Node("a", Map.of("zone", "east", "gpu", ""), Map.of("kwok.x-k8s.io/node", "fake")),
            new NodeOutages.Node("c", Map.of("myriad.io/simulated", "true", "zone", "west"), Map.of()),
            new NodeOutages.Node("real", Map.of("zone", "west"), Map.of()));

    private static List<String> select(String... selectors) {
        return NodeOutages.select(List.of(selectors), NODES).stream().map(NodeOutages.Node::name).toList();
    }

    @Test
    void selectsByNameAndByLabels() {
        assertThat(select("c")).containsExactly("c");
        assertThat(select("zone=east")).containsExactly("a", "b");
        assertThat(select("gpu")).containsExactly("a");
        assertThat(select("c", "zone in (east)", "b")).containsExactly("a", "b", "c");
        assertThat(select("zone=west,myriad.io/simulated=true")).containsExactly("c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zone=north | no node has the name or the labels 'zone=north'
            d          | no node has the name or the labels 'd'
            zone=west  | only simulated nodes have outages, not real
            real       | only simulated nodes have outages, not real
            zone in (  | is neither the name of a node nor a label selector
            ''         | the selector is empty""")
    void oneBadSelectorRefusesAll(String selector, String message) {
        assertThatThrownBy(() -> select("b", selector)).isInstanceOf(UserError.class).hasMessageContaining(message);
    }
}
