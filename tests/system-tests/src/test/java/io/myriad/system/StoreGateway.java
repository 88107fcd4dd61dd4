package io.myriad.system;

import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
/** Writes to the store of a cluster directly, through the JSON gateway of its first member. */
final class StoreGateway {
    private StoreGateway() {}

    static void put(TestCluster cluster, String key, String value) throws Exception {
        call(cluster, "put", Map.of("key", encode(key), "value", encode(value)));
    }

    static void delete(TestCluster cluster, String key) throws Exception {
        call(cluster, "deleterange", Map.of("key", encode(key)));
    }

    private static void call(TestCluster cluster, String method, Map<String, String> request) throws Exception {
        Path pki = cluster.directory().resolve("pki");
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + cluster.status().at("/services/0/ports/client").intValue())
                .withCaCertFile(pki.resolve("etcd/ca.crt").toString())
                .withClientCertFile(pki.resolve("apiserver-etcd-client.crt").toString())
                .withClientKeyFile(pki.resolve("apiserver-etcd-client.key").toString()).withClientKeyAlgo("EC").build();
        try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
            assertThat(client.raw("/v3/kv/" + method, "POST", request)).contains("revision");
        }
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
