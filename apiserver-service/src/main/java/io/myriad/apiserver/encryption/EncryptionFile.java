package io.myriad.apiserver.encryption;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

import com.google.common.hash.Hashing;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.config.ConfigFile;
import io.myriad.apiserver.config.ReloadMetrics;
import io.myriad.certificates.Reloaded;
import io.myriad.files.TextFile;
import io.myriad.metrics.GaugeFamily;

/** The file of {@code --encryption-provider-config}. A metric shows the hash of the version that is in effect. */
public final class EncryptionFile implements Supplier<EncryptionConfiguration>, AutoCloseable {
    private final Path file;
    private final KmsPlugins plugins = new KmsPlugins();
    private final ReloadMetrics reloads;
    private final GaugeFamily info;
    private volatile EncryptionConfiguration current;
    private @Nullable Reloaded<?> follower;

    /** Reads the file. */
    public EncryptionFile(Path file, ReloadMetrics reloads, MeterRegistry registry) throws IOException {
        this.file = file;
        this.reloads = reloads;
        // Micrometer keeps the suffix _info only if the meter's name has dots.
        this.info = new GaugeFamily(registry,
                "apiserver_encryption_config_controller_last_config_info".replace('_', '.'));
        this.current = load();
    }

    /** Reloads the file whenever it changes. */
    public void follow() throws IOException {
        follower = reloads.watch(file, this::load);
    }

    /** The hash is published last: once all servers show it, a command may rely on their having its keys. */
    private EncryptionConfiguration load() throws IOException {
        byte[] content = TextFile.readUtf8(file);
        EncryptionConfiguration loaded = ConfigFile.decode(file.toString(), content,
                document -> EncryptionConfiguration.of(document, plugins));
        current = loaded;
        info.set(Map.of(reloads.identity().and("hash", "sha256:" + Hashing.sha256().hashBytes(content)), 1));
        return loaded;
    }

    @Override
    public EncryptionConfiguration get() {
        return current;
    }

    @Override
    public void close() {
        if (follower != null) {
            follower.close();
        }
        plugins.close();
    }
}
