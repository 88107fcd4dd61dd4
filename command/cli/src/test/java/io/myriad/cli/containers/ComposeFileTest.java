package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.local.cluster.ServiceKind;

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
    void prometheusHasAJobForEveryService() throws IOException {
        JsonNode jobs = read("observability/prometheus.yml").path("scrape_configs");
        assertThat(jobs.findValuesAsString("job_name"))
                .containsExactlyElementsOf(Stream.of(ServiceKind.values()).map(ServiceKind::key).toList());
        assertThat(jobs.findValuesAsString("metrics_path")).hasSize(5).containsOnly("/actuator/prometheus");
    }

    static JsonNode read(String file) throws IOException {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(1000);
        Object document = new Yaml(options).load(Files.readString(ROOT.resolve(file)));
        return JsonMapper.shared().valueToTree(document);
    }
}
