package io.myriad.control.client;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Where a component finds the API.
 *
 * @param kubeconfig a file that says it; null: as a pod is told
 * @param servers API servers to use instead of the kubeconfig's
 */
public record ClientConnection(@Nullable Path kubeconfig, List<URI> servers) {
    /**
     * What the kubeconfig or the pod says.
     *
     * @throws IOException when a file cannot be read
     * @throws IllegalArgumentException when its content is wrong, or there is neither
     */
    public KubeConfig config() throws IOException {
        return kubeconfig == null ? KubeConfig.inCluster(System.getenv()) : KubeConfig.read(kubeconfig);
    }
}
