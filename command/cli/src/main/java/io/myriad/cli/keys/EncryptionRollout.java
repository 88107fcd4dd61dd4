package io.myriad.cli.keys;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import com.google.common.hash.Hashing;

import io.myriad.cli.installation.Installation;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.EncryptionKeys;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Changes the keys for encryption at rest of a running installation, on all API servers. */
public record EncryptionRollout(Installation installation, Pki pki, Progress progress, Duration limit) {
    private static final String METRIC = "apiserver_encryption_config_controller_last_config_info";

    /** Returns the installation's keys. */
    public EncryptionKeys current() throws IOException {
        return EncryptionKeys.read(pki.encryptionConfiguration()).orElseThrow(() -> new UserError(
                "encryption.yaml of " + installation.description() + " has been edited to cover more than Secrets;"
                        + " give such a file to --" + ExtraFlags.ENCRYPTION + " instead"));
    }

    /** Returns when every API server has loaded these keys. */
    public void apply(String title, EncryptionKeys keys) throws IOException, InterruptedException {
        keys.write(pki.encryptionConfiguration());
        installation.publishKeys(pki, List.of(pki.encryptionConfiguration()), limit);
        String hash = "hash=\"sha256:" + Hashing.sha256().hashString(keys.text(), UTF_8) + "\"";
        progress.step(title, step -> {
            Polling.until("not all API servers have loaded the keys", limit, () -> {
                installation.refresh();
                for (Installation.Instance server : installation.instances(ServiceKind.APISERVER)) {
                    step.detail("(" + server.name() + ")");
                    if (new String(installation.actuator(server, "prometheus", "text/plain"), UTF_8).lines()
                            .noneMatch(line -> line.startsWith(METRIC) && line.contains(hash))) {
                        throw new IOException(server.name() + " has other keys");
                    }
                }
                return true;
            });
            return "";
        });
    }
}
