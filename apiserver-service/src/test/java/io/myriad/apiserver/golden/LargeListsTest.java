package io.myriad.apiserver.golden;

import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.zip.GZIPInputStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.output.PrettyJson;
import io.myriad.api.codec.output.YamlText;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Lists that are sent in pieces, as none may be in memory as a whole, are the same in all forms. */
@ExtendWith(SharedServer.class)
class LargeListsTest {
    private static final String MAPS = "/api/v1/namespaces/large/configmaps";
    private static final Map<String, String> JSON = Map.of("Content-Type", "application/json");

    @Test
    void listsHaveTheSameContentInAllForms(GoldenServer server) throws Exception {
        server.client().send("POST", "/api/v1/namespaces", JSON, "{\"metadata\":{\"name\":\"large\"}}".getBytes(UTF_8));
        for (int i = 0; i < 3; i++) {
            String map = "{\"metadata\":{\"name\":\"large-" + i + "\"},\"data\":{\"a\":\"{[\\\""
                    + "x".repeat(90_000)
                    + "\"}}";
            assertThat(server.client().send("POST", MAPS, JSON, map.getBytes(UTF_8)).code()).isEqualTo(201);
        }
        // The server's own writes advance the resource version of a list between requests.
        String version = JsonReader.read(server.client().send("GET", MAPS, Map.of(), null).body(), null).object()
                .path("metadata").path("resourceVersion").asString();
        String list = MAPS + "?resourceVersionMatch=Exact&resourceVersion=" + version;
        byte[] compact = server.client().send("GET", list, Map.of(), null).body();

        assertThat(compact).hasSizeGreaterThan(270_000);
        assertThat(server.client().send("GET", list + "&pretty=true", Map.of(), null).body())
                .isEqualTo(PrettyJson.indent(compact));
        assertThat(server.client().send("GET", list, Map.of("Accept", "application/yaml"), null).body())
                .isEqualTo(YamlText.write(JsonReader.read(compact, null).object()));
        String protobuf = "application/vnd.kubernetes.protobuf";
        byte[] stored = server.client().send("GET", list, Map.of("Accept", protobuf), null).body();
        byte[] packed = server.client()
                .send("GET", list, Map.of("Accept", protobuf, "Accept-Encoding", "gzip"), null).body();
        assertThat(stored).hasSizeGreaterThan(270_000);
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes()).isEqualTo(stored);
        String table = "application/%s;as=Table;v=v1;g=meta.k8s.io";
        String rows = list + "&includeObject=Object";
        compact = server.client().send("GET", rows, Map.of("Accept", table.formatted("json")), null).body();
        assertThat(compact).hasSizeGreaterThan(270_000);
        byte[] yaml = server.client().send("GET", rows, Map.of("Accept", table.formatted("yaml")), null).body();
        assertThat(withoutAges(yaml))
                .isEqualTo(withoutAges(YamlText.write(JsonReader.read(compact, null).object())));
    }

    private static String withoutAges(byte[] table) {
        return new String(table, UTF_8).replaceAll("(?m)^  - \\d+s$", "  - age");
    }
}
