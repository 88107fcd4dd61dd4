package io.myriad.test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

/** Access to a cluster as one user, with a default namespace. Thread-safe. */
public sealed class ClusterAccess permits ClusterScope {
    final ServerProcess server;
    final Cleanup cleanup;
    private final String kubeconfig;
    private @Nullable Path file;

    ClusterAccess(ServerProcess server, Cleanup cleanup, String kubeconfig) {
        this.server = server;
        this.cleanup = cleanup;
        this.kubeconfig = kubeconfig;
    }

    /** Returns a self-contained kubeconfig as YAML. */
    public final String kubeconfig() {
        return kubeconfig;
    }

    /** Returns a file with the {@link #kubeconfig}. Only its owner can read it, and it is deleted with the cluster. */
    public final synchronized Path kubeconfigFile() {
        if (file == null) {
            try {
                file = Files.writeString(Files.createTempFile(server.directory(), "kubeconfig-", ".yaml"), kubeconfig);
            } catch (IOException e) {
                throw WorkDirectory.unusable("cannot write a kubeconfig to " + server.directory(), e);
            }
        }
        return file;
    }

    /**
     * Creates a client, which is closed with the namespace or cluster that it came from.
     *
     * @param type fabric8's {@code KubernetesClient}, or {@code ApiClient} of the official Java client
     * @throws IllegalArgumentException for other types; create those from the {@link #kubeconfig}
     */
    public final <T> T createClient(Class<T> type) {
        return type.cast(Clients.create(type, kubeconfig, cleanup));
    }
}
