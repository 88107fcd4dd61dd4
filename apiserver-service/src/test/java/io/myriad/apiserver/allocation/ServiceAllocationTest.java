package io.myriad.apiserver.allocation;

import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonReader;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class ServiceAllocationTest {
    /** Headless services need none. */
    private static final class NoAddresses implements AddressAllocator {
        @Override
        public String allocate(String family, String namespace, String service) {
            throw new AssertionError("no address was asked for");
        }

        @Override
        public String findFree(String family) {
            throw new AssertionError("no address was asked for");
        }

        @Override
        public Reservation reserve(String address, String namespace, String service) {
            throw new AssertionError("no address was asked for");
        }

        @Override
        public void release(String address) {}

        @Override
        public Reservation probe(String address) {
            throw new AssertionError("no address was asked for");
        }
    }

    private final ServiceAllocation allocation = new ServiceAllocation(new NoAddresses(),
            new PortBitmap(new InMemoryKeyValueStore(new Random(1)), "/ranges/servicenodeports", 30_000, 32_767,
                    new Random(1)));

    /** A service's node ports, as they are after a write. */
    private List<Integer> nodePorts(String old, String ports) {
        ObjectNode service = service(ports);
        allocation.beforeWrite(service, old.isEmpty() ? null : service(old), false).decided(true);
        return service.path("spec").path("ports").valueStream().map(port -> port.path("nodePort").intValue()).toList();
    }

    private static ObjectNode service(String ports) {
        return JsonReader
                .read(("{\"metadata\":{\"name\":\"dns\"},\"spec\":{\"type\":\"NodePort\",\"clusterIP\":\"None\","
                        + "\"ports\":[" + ports + "]}}").getBytes(UTF_8),
                        Schema.builtin().type("io.k8s.api.core.v1.Service"))
                .object();
    }

    @Test
    void protocolsShareTheNodePortOfANewService() {
        List<Integer> given = nodePorts("",
                "{\"port\":53,\"protocol\":\"UDP\"},{\"port\":53,\"protocol\":\"TCP\"},{\"port\":9153}");
        assertThat(given.get(0)).isEqualTo(given.get(1)).isNotEqualTo(given.get(2));

        assertThat(nodePorts("", "{\"port\":80,\"protocol\":\"UDP\"},{\"port\":80,\"nodePort\":30080}"))
                .containsExactly(30_080, 30_080);
    }

    @Test
    void aPortThatIsAddedLaterHasItsOwn() {
        List<Integer> given = nodePorts("{\"port\":53,\"nodePort\":30053}",
                "{\"port\":53,\"nodePort\":30053},{\"port\":53,\"protocol\":\"UDP\"}");
        assertThat(given.get(0)).isEqualTo(30_053).isNotEqualTo(given.get(1));
    }
}
