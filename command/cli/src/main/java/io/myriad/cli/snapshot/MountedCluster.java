package io.myriad.cli.snapshot;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import io.myriad.cli.installation.ClusterAccess;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.local.settings.ConfigFile;

/**
 * A cluster as the backup container of Compose or of the chart sees it, which has its keys in a volume.
 *
 * @param instances the store members and API servers, named by their URLs, and the flags that a clone needs
 */
record MountedCluster(String description, Pki keys, List<Instance> instances) implements ClusterAccess {
    @Override
    public InetSocketAddress address(Instance instance) {
        URI url = URI.create(instance.name());
        return InetSocketAddress.createUnresolved(url.getHost(), url.getPort());
    }

    @Override
    public Pki pki(Path scratch) {
        return keys;
    }

    @Override
    public ConfigFile exportSettings(ClusterDirectory target) {
        return basicSettings();
    }
}
