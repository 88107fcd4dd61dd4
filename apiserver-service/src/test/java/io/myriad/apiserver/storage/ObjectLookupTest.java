package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

import static org.assertj.core.api.Assertions.assertThat;

final class ObjectLookupTest {
    @Test
    void eachVersionIsDecodedOnceForItsSummary() {
        List<Long> decoded = new ArrayList<>();
        Function<CachedObject, ObjectNode> decoder = object -> {
            decoded.add(object.resourceVersion());
            return JsonNodes.FACTORY.objectNode().put("version", object.resourceVersion());
        };
        ObjectLookup.Summaries<Long> summaries = new ObjectLookup.Summaries<>(pod -> pod.path("version").asLong());
        for (long version = 1; version <= 2; version++) {
            CachedObject pod = new CachedObject("a", "pod", new byte[0], version);
            for (int read = 0; read < 3; read++) {
                assertThat(summaries.of(pod, decoder)).isEqualTo(version);
            }
        }
        assertThat(decoded).containsExactly(1L, 2L);
    }
}
