package io.myriad.throwaway;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ManifestReaderTest {
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}}";

    private static List<String> read(String file, String text) {
        return Documents.parse(file, text).stream().map(Manifest::description).toList();
    }

    private static List<Manifest> read(Path path, Path scratch) throws Exception {
        return new ManifestReader(Helm.offline(Map.of(), scratch), "default", KubernetesVersion.LATEST)
                .read(List.of(path));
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
    void readsSubdirectoriesButNoHiddenOnes(@TempDir Path directory, @TempDir Path scratch) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("web")).resolve("map.yaml"), MAP.formatted("one"));
        Files.writeString(Files.createDirectory(directory.resolve(".github")).resolve("ci.yaml"), "on: push");
        Files.writeString(directory.resolve(".myriad-accept.yaml"), "findings: []");

        assertThat(read(directory, scratch)).extracting(Manifest::name).containsExactly("one");
        assertThatThrownBy(() -> read(scratch, scratch)).hasMessageContaining("has no objects");
    }

    @Test
    void directoriesOfEnvironmentsAreNotMixed(@TempDir Path directory, @TempDir Path scratch) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("prod")).resolve("map.yaml"), MAP.formatted("one"));
        Files.writeString(Files.createDirectory(directory.resolve("test")).resolve("map.yaml"), MAP.formatted("one"));

        assertThatThrownBy(() -> read(directory, scratch)).hasMessageContaining("both define ConfigMap one");
    }

    @Test
    void aSubdirectoryNamedDefaultHidesItsSiblingsOnlyForKubebuilder(@TempDir Path project) throws Exception {
        Path overlay = Files.createDirectories(project.resolve("config/default"));
        Files.writeString(overlay.resolve("kustomization.yaml"), "resources: [map.yaml]");

        assertThat(ManifestReader.entryPoint(overlay.getParent())).isEqualTo(overlay.getParent());
        Files.writeString(project.resolve("PROJECT"), "version: '3'");
        assertThat(ManifestReader.entryPoint(overlay.getParent())).isEqualTo(overlay);
    }

    @Test
    void anInvisibleCharacterInAKeyIsNamed() {
        assertThatThrownBy(() -> read("a.yaml", "apiVersion: v1\nkind\u00a0: Pod\nmetadata: {name: a}\n"))
                .hasMessageContaining("U+00A0 (NO-BREAK SPACE)");
    }

    @Test
    void aLinkThatLeadsBackIsAnError(@TempDir Path directory, @TempDir Path scratch) throws Exception {
        Files.createSymbolicLink(directory.resolve("loop"), directory);

        assertThatThrownBy(() -> read(directory, scratch)).hasMessageContaining("remove the link");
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
