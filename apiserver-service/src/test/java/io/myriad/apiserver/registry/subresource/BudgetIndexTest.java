package io.myriad.apiserver.registry.subresource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.JsonIndexer;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.testing.InMemoryStore;

import static org.assertj.core.api.Assertions.assertThat;

class BudgetIndexTest {
    private final ObjectStorage storage = new InMemoryStore().storage("poddisruptionbudgets.policy",
            new JsonIndexer(Schema.builtin().type("io.k8s.api.policy.v1.PodDisruptionBudget"), Map.of()));
    private int decoded;
    private final BudgetIndex index = new BudgetIndex(storage, stored -> {
        decoded++;
        return (ObjectNode) JsonMapper.shared().readTree(stored.bytes());
    });

    private static byte[] budget(String name, String app) {
        return ("{'metadata':{'name':'" + name + "'},'spec':{'selector':{'matchLabels':{'app':'" + app + "'}}}}")
                .replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private List<String> selecting(String app) {
        return index.selecting("ns", Map.of("app", app)).stream().map(CachedObject::name).toList();
    }

    @Test
    void seesEachWriteAtOnceAndDecodesOnlyWhatChanged() {
        storage.create("other", "a", budget("a", "web"), 0);
        CachedObject first = storage.create("ns", "a", budget("a", "web"), 0);
        assertThat(selecting("web")).containsExactly("a");
        CachedObject second = storage.create("ns", "b", budget("b", "web"), 0);
        assertThat(selecting("web")).containsExactlyInAnyOrder("a", "b");
        storage.replace(first, budget("a", "db"), 0);
        storage.remove(second);
        assertThat(selecting("web")).isEmpty();
        assertThat(selecting("db")).containsExactly("a");
        assertThat(decoded).isEqualTo(4);
    }
}
