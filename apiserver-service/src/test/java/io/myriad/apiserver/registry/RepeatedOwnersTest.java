package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonReader;
import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

/** Owners that are sent twice are stored once, with a warning. Patches are looked at after admission only, as upstream does. */
class RepeatedOwnersTest {
    private static final String OWNER = "{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"name\": \"n\", \"uid\": \"1-2\"}";
    private static final String OWNERS = "\"ownerReferences\": [" + OWNER + ", " + OWNER + "]";

    private final RegistryInMemory memory = new RegistryInMemory(Set.of("configmaps"), new AdmissionChain(List.of()),
            () -> Instant.EPOCH);
    private final ServedResource resource = memory.resource("", "v1", "configmaps");
    private final List<String> warnings = new ArrayList<>();

    private WriteRequest request(String name) {
        return new WriteRequest(new User("somebody", "", List.of(), Map.of()), "", "default", name, "", "test", false,
                FieldValidation.IGNORE, warnings::add);
    }

    private ObjectNode object() {
        return JsonReader.read(("{\"metadata\": {\"name\": \"a\", " + OWNERS + "}}").getBytes(StandardCharsets.UTF_8),
                resource.type()).object();
    }

    private String warning() {
        assertThat(warnings).hasSize(1);
        return warnings.removeFirst();
    }

    @Test
    void theWarningSaysWhenTheyWereFound() {
        String found = ".metadata.ownerReferences contains duplicate entries; ";
        memory.registry.create(resource, object(), request(""));
        assertThat(warning()).startsWith(found).endsWith("observed: 1-2");
        memory.registry.update(resource, Strategy.Target.MAIN, object(), request("a"));
        assertThat(warning()).startsWith(found);
        memory.registry.patch(resource, Strategy.Target.MAIN, PatchType.MERGE,
                ("{\"metadata\": {" + OWNERS + "}}").getBytes(StandardCharsets.UTF_8), false, request("a"));
        assertThat(warning())
                .startsWith(".metadata.ownerReferences contains duplicate entries after mutating admission happens; ");
    }
}
