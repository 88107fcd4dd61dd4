package io.myriad.cli.rotate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.cli.installation.StoreClient;
import io.myriad.cli.keys.EncryptionRollout;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.client.Concurrently;
import io.myriad.local.cluster.EncryptionKeys;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;

/**
 * {@code encrypt}: encrypts all Secrets with a new key. It keeps no state: after an interruption, the next run adds
 * another key, and all earlier ones stay readable.
 */
public final class EncryptCommand {
    private static final String EXPORT = "--export";
    private static final ApiPath SECRETS = ApiPath.of(Resources.SECRETS);

    private EncryptCommand() {}

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(EncryptCommand::run, "Encrypt all Secrets at rest with a new key. The first run enables"
                        + " encryption, and each further one rotates the key."))
                .addOption(OptionSpec.builder(EXPORT).type(Path.class).paramLabel("FILE").required(true)
                        .description("the file for the new key and all earlier ones, which a restore elsewhere needs")
                        .build())
                .addOption(InstallationOptions.waitOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path export = Arguments.writableFile(EXPORT, Arguments.file(arguments, EXPORT).orElseThrow());
        Progress progress = session.progress();
        InstallationOptions.changeUpgraded(arguments, session, (installation, pki, limit) -> {
            if (!installation.managesEncryption()) {
                throw new UserError("the API servers of " + installation.description() + " have their own --"
                        + ExtraFlags.ENCRYPTION + "; rotate the keys in that file, as docs/configuration.md describes");
            }
            EncryptionRollout rollout = new EncryptionRollout(installation, pki, progress, limit);
            EncryptionKeys before = rollout.current();
            EncryptionKeys.Key key = EncryptionKeys.Key.generate(session.random(), session.clock().instant());
            // The export comes first, so that no value ever depends on a key that the user lacks.
            export(before.encryptingWith(key), export);
            rollout.apply("Adding the new key to all API servers", before.decryptingWith(List.of(key)));
            rollout.apply("Encrypting with the new key", before.encryptingWith(key));
            rewrite(installation, pki, progress);
            requireRewritten(installation, pki, key);
            progress.line("All Secrets are encrypted with key " + key.name() + ". The keys are in " + export + ".\n"
                    + "Store that file apart from the backups: they lack the keys, and are unreadable without them.");
        });
    }

    /** The keys of an existing file are kept, since they may be the only copy. */
    private static void export(EncryptionKeys keys, Path file) throws IOException {
        EncryptionKeys existing = Files.exists(file) && Files.size(file) > 0
                ? EncryptionKeys.read(file).orElseThrow(
                        () -> new UserError(EXPORT + ": " + file + " has another configuration; name a new file"))
                : EncryptionKeys.NONE;
        keys.decryptingWith(existing.keys()).write(file);
    }

    private static void rewrite(Installation installation, Pki pki, Progress progress)
            throws IOException, InterruptedException {
        try (ApiClient client = installation.client(pki)) {
            List<ApiPath> secrets = Lists.all(client, SECRETS, Selection.METADATA,
                    secret -> SECRETS.in(secret.namespace()).named(secret.name()));
            progress.step("Rewriting " + secrets.size() + " Secrets", _ -> {
                Concurrently.forEach(secrets, secret -> rewrite(client, secret));
                return "";
            });
        }
    }

    /** An update without changes is stored if the object was written with another key. */
    private static void rewrite(ApiClient client, ApiPath secret) {
        try {
            client.patch(secret, PatchType.MERGE, JsonNodes.FACTORY.objectNode());
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw new UserError("cannot rewrite Secret " + secret.namespace() + "/" + secret.name() + ": "
                        + e.getMessage() + "; repeat the command when that is resolved", e);
            }
        }
    }

    /** Reads the stored values, unless the store is an external etcd. */
    private static void requireRewritten(Installation installation, Pki pki, EncryptionKeys.Key key)
            throws IOException, InterruptedException {
        for (Installation.Instance member : installation.instances(ServiceKind.STORE).stream().limit(1).toList()) {
            try (StoreClient store = StoreClient.connect(installation, member, pki)) {
                List<String> left = store.keysWithout(installation.storePrefix() + "/secrets/", key.prefix());
                if (!left.isEmpty()) {
                    throw new UserError(left.size() + " Secrets are not encrypted with the new key, such as "
                            + left.getFirst() + "; repeat the command");
                }
            }
        }
    }
}
