package io.myriad.apiserver.properties;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.require;
import static io.myriad.flags.FlagValues.requireBoth;

/** The connection to the store, and encryption at rest. */
@ConfigurationProperties("myriad.apiserver")
public record StoreProperties(
        @Nullable Path encryptionProviderConfig,
        @Nullable Path managedEncryptionConfig,
        boolean encryptionProviderConfigAutomaticReload,
        @Nullable Path etcdCafile,
        @Nullable Path etcdCertfile,
        Duration etcdCompactionInterval,
        @Nullable Path etcdKeyfile,
        String etcdPrefix,
        List<String> etcdServers,
        List<String> etcdServersOverrides,
        Duration storageInitializationTimeout) {
    public StoreProperties {
        requireBoth("--etcd-certfile", etcdCertfile, "--etcd-keyfile", etcdKeyfile);
        require(!etcdServers.isEmpty(), "--etcd-servers", "must be specified");
    }
}
