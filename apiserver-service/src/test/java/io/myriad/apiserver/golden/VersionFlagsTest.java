package io.myriad.apiserver.golden;

import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** The flags for the version, its gates and its APIs reach a server's tables, metrics and APIServices. */
class VersionFlagsTest {
    private static final String CLASSES = "/apis/storage.k8s.io/v1/storageclasses";
    private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices/";

    @ParameterizedTest
    @CsvSource({"1.34, a (default)", "1.37, a"})
    void takeEffect(String version, String singleClass) throws Exception {
        try (GoldenServer server = GoldenServer.start("10.0.0.0/16", "--emulated-version=" + version,
                "--feature-gates=WatchListClient=true",
                "--runtime-config=resource.k8s.io/v1beta2=true,batch/v1=false")) {
            GoldenClient client = server.client();
            client.send("POST", CLASSES, Map.of("Content-Type", "application/json"), """
                    {"metadata": {"name": "a", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}},
                     "provisioner": "example.com/a"}""".getBytes(UTF_8));

            assertThat(firstCell(client, CLASSES)).isEqualTo("a (default)");
            assertThat(firstCell(client, CLASSES + "/a")).isEqualTo(singleClass);
            assertThat(new String(client.send("GET", "/metrics", Map.of(), null).body(), UTF_8))
                    .contains("kubernetes_feature_enabled{name=\"WatchListClient\",stage=\"BETA\"} 0");
            assertThat(client.send("GET", API_SERVICES + "v1beta2.resource.k8s.io", Map.of(), null).code())
                    .isEqualTo(200);
            assertThat(client.send("GET", API_SERVICES + "v1beta1.resource.k8s.io", Map.of(), null).code())
                    .isEqualTo(404);
            assertThat(client.send("GET", API_SERVICES + "v1.batch", Map.of(), null).code()).isEqualTo(404);
        }
    }

    private static String firstCell(GoldenClient client, String path) throws Exception {
        return JsonMapper.shared()
                .readTree(
                        client.send("GET", path, Map.of("Accept", "application/json;as=Table;g=meta.k8s.io;v=v1"), null)
                                .body())
                .at("/rows/0/cells/0").asString();
    }
}
