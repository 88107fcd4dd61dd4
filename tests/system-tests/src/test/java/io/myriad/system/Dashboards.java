package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The Grafana dashboards of this checkout. */
final class Dashboards {
    /** The most lines that a panel may draw. */
    static final int MAX_LINES = 10;

    private Dashboards() {}

    static Path directory() {
        return MyriadCommand.checkout().resolve("observability").resolve("dashboards");
    }

    /** The documents, in the order of their names. */
    static List<JsonNode> all() throws IOException {
        List<JsonNode> dashboards = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory())) {
            for (Path file : files.sorted().toList()) {
                dashboards.add(JsonMapper.shared().readTree(Files.readString(file)));
            }
        }
        return dashboards;
    }

    /** The panels of a dashboard, without its rows. */
    static List<JsonNode> panels(JsonNode dashboard) {
        return dashboard.path("panels").valueStream().filter(panel -> !panel.path("type").asString().equals("row"))
                .toList();
    }

    static List<Query> queries(JsonNode dashboard, JsonNode panel) {
        return panel.path("targets").valueStream()
                .map(target -> new Query(dashboard.path("title").asString(), panel.path("title").asString(),
                        target.path("expr").asString(), target.path("legendFormat").asString()))
                .toList();
    }

    /** The queries of all panels. */
    static List<Query> queries() throws IOException {
        return all().stream()
                .flatMap(dashboard -> panels(dashboard).stream().flatMap(panel -> queries(dashboard, panel).stream()))
                .toList();
    }
}
