package io.myriad.api.version;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.api.schema.Field;
import io.myriad.api.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;

/** A gate that can be switched either changes something, or is documented not to. */
class SwitchableGatesTest {
    private static final Path WITHOUT_EFFECT = Path.of("src/test/resources/gates-without-effect.txt");

    @Test
    void theGatesThatNoCodeOrFieldDependsOnAreListed() throws IOException {
        Set<String> used = Stream.concat(Stream.of(Feature.values()).map(Feature::gate),
                Schema.builtin().types().stream().flatMap(type -> type.fields().stream()).map(Field::gate))
                .collect(Collectors.toSet());
        List<String> listed = Files.readAllLines(WITHOUT_EFFECT).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();

        assertThat(GateTable.names().stream().filter(GateTable::differs).filter(gate -> !used.contains(gate)))
                .containsExactlyInAnyOrderElementsOf(listed);
    }
}
