package io.myriad.controller;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The command binds the roles of the controllers when it creates a cluster. */
class ControllerRolesTest {
    private static final Path BOOTSTRAP_OBJECTS = Path.of(System.getProperty("basedir", "."))
            .resolve("../libs/local-cluster/src/main/resources/io/myriad/local/cluster/bootstrap-objects.jsonl");
    private static final String USER = "system:kube-controller-manager";

    @Test
    void exactlyTheRolesOfTheControllersAreBound() throws IOException {
        Set<String> bound = Files.readAllLines(BOOTSTRAP_OBJECTS).stream()
                .map(line -> JsonMapper.shared().readTree(line).path("object"))
                .filter(object -> object.path("subjects").path(0).path("name").asString("").equals(USER))
                .map(ControllerRolesTest::role).collect(Collectors.toSet());
        // The API server itself binds the role that has the user's name.
        bound.add(USER);

        assertThat(bound).isEqualTo(
                Controllers.ALL.stream().map(ControllerDescriptor::role).collect(Collectors.toSet()));
    }

    private static String role(JsonNode binding) {
        return binding.path("roleRef").path("name").asString("");
    }
}
