package io.myriad.whatif.copy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ManifestsTest {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}";

    private static List<String> read(String file, String text) {
        List<Manifests.Manifest> all = new ArrayList<>();
        Manifests.read(file, text, all);
        return all.stream().map(Manifests.Manifest::toString).toList();
    }

    @Test
    void knowsTheLineOfEachObject() {
        assertThat(read("a.yaml",
                "# maps\n" + MAP.formatted("one") + "\n---\n---\nkind: List\nitems:\n- " + MAP.formatted("two")))
                .containsExactly("a.yaml:2: ConfigMap one", "a.yaml:7: ConfigMap two");
        assertThat(read("a.json",
                "{\n\t\"apiVersion\": \"v1\", \"kind\": \"Secret\",\n\t\"metadata\": {\"name\": \"s\"}\n}"))
                .containsExactly("a.json:1: Secret s");
    }

    @Test
    void readsJoinedFilesAndRenderedCharts() {
        String json = "{\"apiVersion\": \"v1\", \"kind\": \"Secret\", \"metadata\": {\"name\": \"s\"}}";

        assertThat(read("-", json + "\n" + json + json)).containsExactly("-:1: Secret s", "-:2: Secret s",
                "-:2: Secret s");
        assertThat(read("a.yaml",
                "# Source: shop/templates/one.yaml\n" + MAP.formatted("one") + "\n---\n\uFEFF" + MAP.formatted("two")))
                .containsExactly("a.yaml:2 (shop/templates/one.yaml): ConfigMap one", "a.yaml:4: ConfigMap two");
    }

    @Test
    void readsSubdirectoriesUnlessTheyNeedRendering(@TempDir Path directory) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("web")).resolve("map.yaml"), MAP.formatted("one"));
        Files.writeString(Files.createDirectory(directory.resolve(".github")).resolve("ci.yaml"), "on: push");
        assertThat(Manifests.read(List.of(directory)).all()).extracting(Manifests.Manifest::name)
                .containsExactly("one");

        Files.writeString(directory.resolve("web/kustomization.yaml"), "resources: [map.yaml]");
        assertThatThrownBy(() -> Manifests.read(List.of(directory))).hasMessageContaining("kubectl kustomize");
    }

    @Test
    void errorsNameFileAndLine() {
        assertThatThrownBy(() -> read("a.yaml", MAP.formatted("one") + "\n---\nkind: Pod\n"))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("a.yaml:3: the document has no apiVersion");
        assertThatThrownBy(() -> read("a.yaml", "a: 1\nb: 2\n c: 3\n")).isInstanceOf(UserError.class)
                .hasMessageStartingWith("a.yaml:3: ");
    }
}
