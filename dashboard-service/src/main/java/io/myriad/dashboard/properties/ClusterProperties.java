package io.myriad.dashboard.properties;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import io.myriad.flags.InvalidFlagException;

/** The cluster that is shown, and what the page may change in it. */
@ConfigurationProperties("myriad.dashboard")
public record ClusterProperties(
        @Nullable Path kubeconfig,
        String context,
        List<URI> servers,
        String clusterName,
        List<String> actuators,
        String actuatorServerName,
        @Nullable Path actuatorTokenFile,
        boolean actions,
        @Nullable Path myriadHome,
        @Nullable Path scaleScript) {
    public ClusterProperties {
        if (!context.isEmpty() && kubeconfig == null) {
            throw new InvalidFlagException("--context requires --kubeconfig");
        }
        if (myriadHome != null && clusterName.isEmpty()) {
            throw new InvalidFlagException("--myriad-home requires --cluster-name");
        }
        if (myriadHome != null && scaleScript != null) {
            throw new InvalidFlagException("--myriad-home and --scale-script cannot be combined");
        }
    }
}
