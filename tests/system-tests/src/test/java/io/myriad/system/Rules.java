package io.myriad.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The Prometheus rules of this checkout, and their unit tests. */
final class Rules {
    private Rules() {}

    static Path file() {
        return MyriadCommand.checkout().resolve("observability").resolve("rules.yml");
    }

    static Path testFile() {
        return file().resolveSibling("alerts.test.yml");
    }

    static JsonNode read(Path file) throws IOException {
        Object document = new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(file));
        return JsonMapper.shared().valueToTree(document);
    }

    static List<JsonNode> alerts() throws IOException {
        return read(file()).path("groups").valueStream().flatMap(group -> group.path("rules").valueStream())
                .filter(rule -> rule.has("alert")).toList();
    }

    /** The expressions of alerts and recording rules. */
    static List<Query> queries() throws IOException {
        return read(file()).path("groups").valueStream()
                .flatMap(group -> group.path("rules").valueStream()
                        .map(rule -> new Query(group.path("name").asString(),
                                rule.path(rule.has("alert") ? "alert" : "record").asString(),
                                rule.path("expr").asString(), "")))
                .toList();
    }
}
