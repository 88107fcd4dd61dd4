package io.myriad.apiserver.allocation;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.cache.Storages;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.registry.BuiltinCatalog;
import io.myriad.apiserver.registry.CatalogLookup;
import io.myriad.apiserver.registry.Registry;
import io.myriad.apiserver.registry.RegistryWriter;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.SchemaOwnership;
import io.myriad.apiserver.registry.StorageProvider;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
/** Two servers repair one store, with a clock that the test advances. */
final class AllocationRepairTest {
    private static final GroupVersionResource EVENTS = new GroupVersionResource("", "v1", "events");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String ADDRESS = "10.0.0.50";
    private static final int PORT = 30_080;

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final InstantSource clock = InstantSource.system();
    private final Storages storages = new Storages(Schema.builtin(), new StorageKeys("/registry/"), store, Map.of(),
            _ -> Map.of(), new SimpleMeterRegistry());
    private final ResourceCatalog catalog = new BuiltinCatalog(Features.LATEST, Map.of(), (resource, _) -> {
        if (!Set.of("services", "ipaddresses", "servicecidrs", "events").contains(resource.name().resource())) {
            return null;
        }
        StoredKind stored = storages.storedKind(resource);
        return new StorageProvider.Stored(storages.builtin(resource), stored.kind(), stored.encoding());
    }, new Strategies(clock, Duration.ofHours(1), Features.LATEST)::of).build();
    private final ObjectLookup lookup = new CatalogLookup(catalog::state);
    /** Has no hooks, so it stores Services without allocating anything. */
    private final RegistryWriter writer = new RegistryWriter(catalog::state, new Registry(Features.LATEST,
            new AdmissionChain(List.of()), new SchemaOwnership(catalog::state, clock),
            new AuthorizerChain(List::of, Features.LATEST), clock, new Random(1)));
    private final AddressObjects addresses = new AddressObjects(AddressRange.parseAll("10.0.0.0/16"), lookup, writer,
            new Random(1));
    private final PortBitmap ports = ports(30_000, 32_767);
    private final AtomicLong nanos = new AtomicLong();
    private final List<AllocationRepair> servers = Stream
            .generate(() -> new AllocationRepair(catalog.state(), addresses, ports, writer, TIMEOUT, clock, nanos::get))
            .limit(2).toList();

    @BeforeEach
    void start() {
        storages.start();
    }

    @AfterEach
    void stop() {
        storages.close();
    }

    @Test
    void whatAServiceUsesIsAllocatedAgainAndKept() {
        storeService("web", ADDRESS, PORT);
        repairAfter(Duration.ZERO);
        assertAllocated(true);
        repairAfter(Duration.ofHours(1));
        assertAllocated(true);
        assertThat(warnings()).containsExactlyInAnyOrder("web ClusterIPNotAllocated", "web PortNotAllocated");
        assertThat(servers.getFirst().warnings()).as("the value of the metric").isEqualTo(2);
    }

    @Test
    void anAllocationWithoutAServiceIsFreedOnlyAfterTheRequestTimeout() {
        allocate();
        repairAfter(Duration.ofHours(1));
        ports.reserve(PORT + 1);
        repairAfter(TIMEOUT);
        assertAllocated(true);
        repairAfter(Duration.ofSeconds(1));
        assertAllocated(false);
        assertThat(ports.isTaken(PORT + 1)).isTrue();
        assertThat(warnings()).containsExactly(ADDRESS + " IPAddressNotAllocated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSameAllocationOfALaterRequestIsKept(boolean compacted) {
        allocate();
        repairAfter(Duration.ZERO);
        addresses.release(ADDRESS);
        ports.release(PORT);
        allocate();
        if (compacted) {
            store.compact(store.revisions().revision());
        }
        repairAfter(TIMEOUT.plusSeconds(1));
        assertAllocated(true);
        repairAfter(TIMEOUT.plusSeconds(1));
        assertAllocated(false);
    }

    @Test
    void aLeakedAddressThatARetryReusesIsKept() {
        allocate();
        repairAfter(Duration.ZERO);
        assertThat(addresses.reserve(ADDRESS, "default", "web")).isEqualTo(AddressAllocator.Reservation.HELD);
        repairAfter(TIMEOUT.plusSeconds(1));
        assertThat(lookup.current(AddressObjects.ADDRESSES, "", ADDRESS)).isNotNull();
    }

    @Test
    void anAddressOfAnotherManagerIsKept() {
        ObjectNode foreign = AddressObjects.manifest(ADDRESS, "default", "web");
        foreign.withObjectProperty("metadata").remove("labels");
        writer.create(AddressObjects.ADDRESSES, "", foreign);
        repairAfter(Duration.ZERO);
        repairAfter(Duration.ofHours(1));
        assertThat(lookup.current(AddressObjects.ADDRESSES, "", ADDRESS)).isNotNull();
    }

    @Test
    void duplicatesGetAWarningAndTheSurvivorGetsTheAddress() {
        allocate();
        storeService("web", ADDRESS, PORT);
        storeService("web-2", ADDRESS, PORT);
        storeService("outside", "10.1.0.1", 20_080);
        repairAfter(Duration.ZERO);
        assertThat(warnings()).containsOnlyOnce("web-2 ClusterIPAlreadyAllocated", "web-2 PortAlreadyAllocated",
                "outside ClusterIPOutOfRange", "outside PortOutOfRange");

        writer.delete(AddressObjects.SERVICES, "default", "web");
        repairAfter(Duration.ZERO);
        assertThat(lookup.current(AddressObjects.ADDRESSES, "", ADDRESS).at("/spec/parentRef/name").asString())
                .isEqualTo("web-2");
    }

    @Test
    void serversWithDifferentRangesAgreeOnThePorts() {
        PortBitmap wider = ports(20_000, 32_767);
        assertThat(ports.reserve(PORT)).isTrue();
        assertThat(wider.reserve(PORT)).isFalse();
        assertThat(wider.reserve(20_080)).isTrue();
        ports.release(PORT);
        assertThat(wider.reserve(20_080)).isFalse();
        assertThat(wider.reserve(PORT)).isTrue();
    }

    @Test
    void theStaticBandIsUsedLast() {
        assertThat(IntStream.range(0, 2_682).map(_ -> ports.allocate()).min()).hasValue(30_086);
        assertThat(IntStream.range(0, 86).map(_ -> ports.allocate()).max()).hasValue(30_085);
        assertThatThrownBy(ports::allocate).hasMessageContaining("range is full");
    }

    private PortBitmap ports(int first, int last) {
        return new PortBitmap(store, "/registry/ranges/servicenodeports", first, last, new Random(1));
    }

    private void allocate() {
        addresses.reserve(ADDRESS, "default", "web");
        ports.reserve(PORT);
    }

    private void storeService(String name, String address, int port) {
        writer.create(AddressObjects.SERVICES, "default", (ObjectNode) JsonMapper.shared().readTree("""
                {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "%s"},
                 "spec": {"type": "NodePort", "clusterIP": "%s", "ports": [{"port": 80, "nodePort": %d}]}}"""
                .formatted(name, address, port)));
    }

    private void repairAfter(Duration time) {
        nanos.addAndGet(time.toNanos());
        servers.forEach(AllocationRepair::run);
    }

    private void assertAllocated(boolean expected) {
        assertThat(addresses.probe(ADDRESS) == AddressAllocator.Reservation.TAKEN).as("address").isEqualTo(expected);
        assertThat(ports.isTaken(PORT)).as("port").isEqualTo(expected);
    }

    private Collection<String> warnings() {
        return new Summaries<>(catalog.state().served(EVENTS),
                event -> event.at("/involvedObject/name").asString() + " " + event.path("reason").asString()).list();
    }
}
