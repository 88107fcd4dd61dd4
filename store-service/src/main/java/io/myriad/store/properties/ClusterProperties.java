package io.myriad.store.properties;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.oneOf;

/** The cluster that the member creates or joins. */
@ConfigurationProperties("myriad.store")
public record ClusterProperties(
        List<URI> initialAdvertisePeerUrls,
        String initialCluster,
        String initialClusterState,
        String initialClusterToken,
        boolean forceNewCluster,
        @Nullable Path initialSnapshot,
        boolean rejoinWhenEmpty) {
    public ClusterProperties {
        initialClusterState = oneOf("--initial-cluster-state", initialClusterState, "new", "existing");
    }
}
