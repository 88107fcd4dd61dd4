package io.myriad.importer.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.control.client.ApiObject;
import io.myriad.importer.copy.Notes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DumpTest {
    static final String YAML = """
            apiVersion: v1
            items:
            - metadata: {name: a}
            - metadata: {name: b}
            kind: NodeList
            ==== START logs for container app of pod default/web ====
            {"broken": [
            no line break==== END logs for container app of pod default/web ====
            ---
            {apiVersion: v1, kind: Namespace, metadata: {name: c}}
            """;
    static final String JSON = """
            {"kind": "NodeList", "apiVersion": "v1",
            "items": [
            {"metadata": {"name": "a"}},
            {"metadata": {"name": "b"}}
            ]}
            ==== START logs for container app of pod default/web ====
            {"broken": [
            ==== END logs for container app of pod default/web ====
            {"kind": "PodList", "apiVersion": "v1", "items": null}
            [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "c"}}]
            """;

    private static List<String> read(byte[] bytes) throws IOException {
        List<String> found = new ArrayList<>();
        Dump.read("dump", () -> new SeekableInMemoryByteChannel(bytes),
                (object, place) -> found.add(ApiObject.of(object) + " at " + place), new Notes());
        return found;
    }

    @ParameterizedTest
    @ValueSource(strings = {YAML, JSON})
    void readsClusterInfoDumpsHoweverTheyWereSaved(String text) throws IOException {
        String windows = "\uFEFF" + text.replace("\n", "\r\n");
        for (byte[] bytes : List.of(text.getBytes(UTF_8), Bundles.gzip(text.getBytes(UTF_8)), windows.getBytes(UTF_8),
                windows.getBytes(StandardCharsets.UTF_16LE), windows.getBytes(StandardCharsets.UTF_16BE))) {
            assertThat(read(bytes)).containsExactly("Node a at dump:3", "Node b at dump:4", "Namespace c at dump:10");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {YAML, JSON})
    void refusesAListThatEndsAnywhereInItsItems(String text) {
        for (int end = text.indexOf("metadata"); end < text.indexOf("\n====") - 1; end++) {
            byte[] truncated = text.substring(0, end).getBytes(UTF_8);
            assertThatThrownBy(() -> read(truncated)).hasMessageMatching("dump:\\d: .*truncated.*");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"data\":\n confidential}", "a: b\ndata: *confidential"})
    void errorsDoNotQuoteTheInput(String text) {
        assertThatThrownBy(() -> read(text.getBytes(UTF_8))).hasMessageStartingWith("dump:2:")
                .hasMessageNotContaining("confidential");
    }
}
