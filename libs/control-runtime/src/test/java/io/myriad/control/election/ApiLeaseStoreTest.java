package io.myriad.control.election;

import java.time.Instant;
import java.util.Map;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class ApiLeaseStoreTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678901Z");

    private static LeaseRecord record(String holder, Map<String, Long> written) {
        return new LeaseRecord(holder, 15, NOW, NOW, 3, written, "8");
    }

    private static ObjectNode lease() {
        return (ObjectNode) JsonMapper.shared().readTree(
                "{\"metadata\": {\"resourceVersion\": \"8\", \"annotations\": {\"a\": \"b\"}}, \"spec\": {\"strategy\": \"x\"}}");
    }

    @Test
    void aReleasedLeaseSaysWhatItsHolderWrote() {
        LeaseRecord released = record("", Map.of("pods", 12L, "replicasets.apps", 7L));
        ObjectNode lease = ApiLeaseStore.fill(lease(), released);
        assertThat(ApiLeaseStore.read(lease)).isEqualTo(released);

        LeaseRecord taken = record("next", Map.of());
        assertThat(ApiLeaseStore.read(ApiLeaseStore.fill(lease, taken))).isEqualTo(taken);
        assertThat(lease.path("metadata").path("annotations").toString()).isEqualTo("{\"a\":\"b\"}");
        assertThat(lease.path("spec").path("strategy").asString()).isEqualTo("x");
    }

    @Test
    void whatSomebodyElseWroteThereIsIgnored() {
        ObjectNode lease = ApiLeaseStore.fill(lease(), record("", Map.of("pods", 12L)));
        lease.withObject("metadata").withObject("annotations").put("myriad.io/written", "{");
        assertThat(ApiLeaseStore.read(lease).written()).isEmpty();
    }
}
