package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

import com.marcnuri.helm.Helm;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Renders a copy of the chart in a directory, as the release "myriad". */
record RenderedChart(Path directory) {
    Path chart() throws IOException {
        Path copy = directory.resolve("myriad");
        return Files.exists(copy) ? copy : ChartTest.copyChart(copy);
    }

    /** Returns the objects by kind and name. Like Flux and Argo CD, it rejects duplicate keys. */
    Map<String, JsonNode> objects(String namespace, String values) throws IOException {
        LoaderOptions strict = new LoaderOptions();
        strict.setAllowDuplicateKeys(false);
        Map<String, JsonNode> objects = new TreeMap<>();
        for (Object document : new Yaml(strict).loadAll(
                new Helm(chart()).template().withName("myriad").withNamespace(namespace).set("image.verify", false)
                        .withValuesFile(Files.writeString(directory.resolve("values.yaml"), values)).call())) {
            if (document != null) {
                JsonNode object = JsonMapper.shared().valueToTree(document);
                objects.put(object.path("kind").asString() + " " + object.at("/metadata/name").asString(), object);
            }
        }
        return objects;
    }
}
