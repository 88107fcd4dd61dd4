package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** What docker-compose.yml must be like for `docker compose up` to work in a fresh clone. */
final class ComposeFileTest {
    private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).resolve("../..").normalize();

    @Test
    void buildsEachImageOnceFromItsTargetAndPullsNone() throws IOException {
        List<JsonNode> own = read("docker-compose.yml").path("services").valueStream()
                .filter(service -> service.path("image").asString().contains("myriad}/")).toList();
        List<JsonNode> builders = own.stream().filter(service -> service.has("build")).toList();

        assertThat(own).allMatch(service -> service.path("pull_policy").asString().equals("never"));
        assertThat(builders).map(service -> service.path("image")).containsExactlyInAnyOrderElementsOf(
                own.stream().map(service -> service.path("image")).distinct().toList());
        for (JsonNode service : builders) {
            String target = service.at("/build/target").asString();
            assertThat(service.path("image").asString()).contains("/" + target + ":");
            assertThat(ROOT.resolve("docker/Dockerfile")).content().contains(" AS " + target + "\n");
        }
    }

    @Test
    void boundsTheLogOfEveryService() throws IOException {
        read("docker-compose.yml").path("services").forEachEntry(
                (name, service) -> assertThat(service.at("/logging/options").has("max-size")).as(name).isTrue());
    }

    @Test
    void prometheusScrapesTheActuatorOfEveryService() throws IOException {
        List<String> managed = new ArrayList<>();
        read("docker-compose.yml").path("services")
                .forEachEntry((name, service) -> service.path("command").valueStream()
                        .map(JsonNode::asString).filter(flag -> flag.startsWith("--management-port="))
                        .forEach(flag -> managed.add(name + ":" + flag.substring(flag.indexOf('=') + 1))));
        JsonNode jobs = read("observability/prometheus.yml").path("scrape_configs");

        assertThat(jobs.findValues("targets"))
                .flatMap(targets -> targets.valueStream().map(JsonNode::asString).toList())
                .hasSize(10).containsExactlyInAnyOrderElementsOf(managed);
        assertThat(jobs.findValuesAsString("metrics_path")).hasSize(5).containsOnly("/actuator/prometheus");
    }

    private static JsonNode read(String file) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(1000);
        Object document = new Yaml(options).load(Files.readString(ROOT.resolve(file)));
        return JsonMapper.shared().valueToTree(document);
    }
}
