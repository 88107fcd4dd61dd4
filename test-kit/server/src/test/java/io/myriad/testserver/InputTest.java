package io.myriad.testserver;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.throwaway.ClusterOptions;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Namespaces;
import io.myriad.throwaway.SourceFile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class InputTest {
    @Test
    void readsTheManifestsOfADirectoryInAJar(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("my operator.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("b.yml", "a.yaml", "kustomization.yaml", "README.md")) {
                zip.putNextEntry(new ZipEntry("deploy/" + name));
                zip.write(("kind: List\r\nitems: [{apiVersion: v1, kind: Secret, metadata: {name: " + name
                        + "}}]\r\n---\r\n")
                        .getBytes(StandardCharsets.UTF_16));
            }
        }
        assertThat(Manifest.parse(SourceFile.read(List.of("jar:" + jar.toUri() + "!/deploy")))).map(Manifest::name)
                .containsExactly("a.yaml", "b.yml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas: 3", "a: [", "- 1"})
    void namesAnInvalidFile(String text) {
        assertThatThrownBy(() -> Manifest.parse(List.of(new SourceFile("values.yaml", text))))
                .hasMessageEndingWith("correct values.yaml");
    }

    @ParameterizedTest
    @CsvSource({"createsADeployment, creates-a-deployment-", "_scales up!, scales-up-", "'', test-"})
    void derivesNamespaceNames(String text, String expected) {
        assertThat(Namespaces.generateName(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"nodes=0, false", "nodes=1, true", "nodes=1&controllers=job, false",
            "nodes=0&controllers=serviceaccount, true",
            "nodes=0&controllers=*&controllers=-serviceaccount-controller, false"})
    void knowsWhetherNamespacesGetAServiceAccount(String query, boolean expected) throws IOException {
        assertThat(ClusterOptions.parse(QueryParameters.parse(query)).createsServiceAccounts()).isEqualTo(expected);
    }
}
