package io.myriad.test;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.KubeConfig;

/** Creates Kubernetes clients. Each library is optional, and is loaded only by its nested class. */
final class Clients {
    private static final String FABRIC8 = "io.fabric8.kubernetes.client.KubernetesClient";
    private static final String OFFICIAL = "io.kubernetes.client.openapi.ApiClient";
    static final List<String> TYPES = List.of(FABRIC8, OFFICIAL);

    private Clients() {}

    static Object create(Class<?> type, String kubeconfig, Cleanup cleanup) {
        return switch (type.getName()) {
            case FABRIC8 -> Fabric8.create(kubeconfig, cleanup);
            case OFFICIAL -> Official.create(kubeconfig, cleanup);
            default -> throw new IllegalArgumentException(
                    type.getName() + " is not one of " + TYPES + "; create the client from kubeconfig()");
        };
    }

    private static final class Fabric8 {
        static Object create(String kubeconfig, Cleanup cleanup) {
            KubernetesClient client = new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig))
                    .build();
            cleanup.add(client::close);
            return client;
        }
    }

    private static final class Official {
        static Object create(String kubeconfig, Cleanup cleanup) {
            try {
                ApiClient client = ClientBuilder.kubeconfig(KubeConfig.loadKubeConfig(new StringReader(kubeconfig)))
                        .build();
                cleanup.add(() -> {
                    client.getHttpClient().dispatcher().cancelAll();
                    client.getHttpClient().connectionPool().evictAll();
                });
                return client;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
