package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * How a component connects to the API server.
 *
 * @param kubeconfig the kubeconfig file, or null for the in-cluster configuration
 * @param servers the API servers to use instead of the kubeconfig's
 */
public record ClientConnection(@Nullable Path kubeconfig, List<URI> servers) {
    /**
     * Loads the kubeconfig or the in-cluster configuration. Its credentials follow later changes of the files.
     *
     * @throws IOException if a file cannot be read
     * @throws IllegalArgumentException if it is invalid, or neither is available
     */
    public KubeConfig config() throws IOException {
        return kubeconfig == null
                ? KubeConfig.inCluster(System.getenv())
                : KubeConfig.follow(kubeconfig, System::nanoTime);
    }
}
