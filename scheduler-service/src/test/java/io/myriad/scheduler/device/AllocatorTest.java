package io.myriad.scheduler.device;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.value.Quantity;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.PodReader;
import io.myriad.scheduler.model.Resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Compares with what upstream's allocator answers to the same claims, slices and classes. {@code
 * tests/upstream/record/allocations} records them.
 */
class AllocatorTest {
    private static final long MINUTE_NANOS = 60_000_000_000L;

    static Stream<Named<JsonNode>> cases() throws IOException {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(Objects.requireNonNull(
                AllocatorTest.class.getResourceAsStream("allocations.jsonl")), StandardCharsets.UTF_8))) {
            return lines.lines().map(line -> JsonMapper.shared().readTree(line))
                    .map(one -> Named.of(one.path("name").asString(), one)).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void allocatesAsUpstream(JsonNode given) {
        Slices slices = new Slices();
        given.path("slices").forEach(slice -> slices.set(slice.path("metadata").path("name").asString(),
                DeviceSlice.read(slice)));
        Map<String, DeviceClass> classes = new HashMap<>();
        given.path("classes").forEach(one -> classes.put(DeviceClass.read(one).name(), DeviceClass.read(one)));
        Usage usage = new Usage();
        given.path("used").forEach(id -> usage.add(usedBy(id.asString(), false, Map.of())));
        given.path("shared").forEachEntry(
                (id, consumed) -> usage.add(usedBy(id, true, Quantities.read(consumed, false))));
        Allocator allocator = new Allocator(given.path("claims").valueStream().map(DeviceClaim::read).toList(), slices,
                classes, usage, List.of(), new Selectors(), System::nanoTime, new Random(1));
        JsonNode node = given.path("node");
        String error = "";
        List<ObjectNode> found = null;
        try {
            found = allocator.allocate(new Node(node.path("name").asString(), PodReader.strings(node.path("labels")),
                    List.of(), false, new Resources(0, 0, 0, Map.of()), 0, List.of(), Set.of()), MINUTE_NANOS);
        } catch (AllocationException failure) {
            error = failure.getMessage();
        }
        assertThat(error).isEqualTo(given.path("error").asString(""));
        assertThat(found == null ? List.of() : found.stream().map(AllocationTexts::of).toList())
                .isEqualTo(given.path("results").valueStream().map(AllocationTexts::of).toList());
    }

    @Test
    void aDistinctAttributeCannotBeAllocatedWithoutItsFeature() {
        DeviceClaim claim = DeviceClaim.read(JsonMapper.shared().readTree("""
                {"metadata": {"namespace": "default", "name": "a"},
                 "spec": {"devices": {"constraints": [{"distinctAttribute": "example.com/a"}]}}}"""), false);
        Allocator allocator = new Allocator(List.of(claim), new Slices(), Map.of(), new Usage(), List.of(),
                new Selectors(), System::nanoTime, new Random(1));
        Node node = new Node("n", Map.of(), List.of(), false, new Resources(0, 0, 0, Map.of()), 0, List.of(), Set.of());

        assertThatThrownBy(() -> allocator.allocate(node, MINUTE_NANOS))
                .hasMessage("claim default/a, constraint #0: empty constraint (unsupported constraint type?)");
    }

    private static Allocation usedBy(String id, boolean shared, Map<String, Quantity> consumed) {
        String[] parts = id.split("/");
        return new Allocation(List.of(new Allocation.Result("", new DeviceId(parts[0], parts[1], parts[2]), false,
                shared, consumed, List.of(), List.of())), NodeRequirement.NONE, 0);
    }
}
