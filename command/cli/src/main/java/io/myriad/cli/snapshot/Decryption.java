package io.myriad.cli.snapshot;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import com.google.common.primitives.Bytes;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.local.cluster.EncryptionKeys;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Proves that API servers can read a snapshot. Their code does that, in a process of its own. */
record Decryption(SnapshotFile snapshot, SourceOptions options, Session session) {
    private static final String MAIN_CLASS = "io.myriad.allinone.DecryptionCheck";
    private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(UTF_8);

    /** Returns the keys that the user and the snapshot bring along, as far as the command can manage them. */
    EncryptionKeys offeredKeys() throws IOException {
        List<EncryptionKeys.Key> keys = new ArrayList<>();
        if (options.encryptionKeys().isPresent()) {
            Path file = options.encryptionKeys().get();
            keys.addAll(EncryptionKeys.read(file).orElseThrow(() -> new UserError(SourceOptions.ENCRYPTION_KEYS + ": "
                    + file + " covers more than Secrets, or names a plugin; give it to the API servers' --"
                    + ExtraFlags.ENCRYPTION + " instead")).keys());
        }
        for (Path file : Stream.concat(Stream.of(snapshot.keys().encryptionConfiguration()).filter(Files::exists),
                snapshot.settings().extraFlags().of(ServiceKind.APISERVER.key()).stream()
                        .filter(flag -> flag.name().equals(ExtraFlags.ENCRYPTION) && flag.namesInput())
                        .map(flag -> Path.of(flag.value())))
                .toList()) {
            EncryptionKeys.read(file).ifPresent(found -> keys.addAll(found.keys()));
        }
        return new EncryptionKeys(keys);
    }

    /** Checks the snapshot against keys that the command manages. */
    void require(EncryptionKeys keys, String prefix) throws IOException, InterruptedException {
        if (session.progress().step("Verifying the snapshot", this::hasEncryptedValues)) {
            require(keys.text().getBytes(UTF_8), prefix);
        }
    }

    private boolean hasEncryptedValues(Progress.Step step) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        byte[][] tail = {new byte[0]};
        snapshot.readData(step, (_, chunk) -> {
            byte[] window = Bytes.concat(tail[0], chunk);
            found.set(found.get() || Bytes.indexOf(window, ENCRYPTED) >= 0);
            tail[0] = Arrays.copyOfRange(window, Math.max(0, window.length - ENCRYPTED.length), window.length);
        });
        return found.get();
    }

    /**
     * Checks the snapshot against an encryption configuration.
     *
     * @throws UserError if an object cannot be decrypted, unless the user accepts that
     */
    void require(byte[] configuration, String prefix) throws IOException, InterruptedException {
        List<String> findings = session.progress().step("Decrypting the snapshot's objects", step -> {
            try (ScratchDirectory scratch = ScratchDirectory.create()) {
                Path data = scratch.path().resolve(SnapshotFile.DATA);
                try (OutputStream out = Files.newOutputStream(data)) {
                    snapshot.readData(step, (_, chunk) -> out.write(chunk));
                }
                return check(data, prefix, Files.write(scratch.path().resolve("encryption.yaml"), configuration));
            }
        });
        List<String> unreadable = findings.stream().filter(line -> line.startsWith("unreadable ")).toList();
        long unproven = findings.stream().filter(line -> line.startsWith("kms ")).count();
        if (!unreadable.isEmpty() && !options.ignoresUnreadable()) {
            throw new UserError("nothing was changed, because the keys do not decrypt " + unreadable.size()
                    + " of the snapshot's objects, such as " + unreadable.getFirst().substring("unreadable ".length())
                    + ". Name the exported keys with " + SourceOptions.ENCRYPTION_KEYS + ", or add them to your own --"
                    + ExtraFlags.ENCRYPTION + "; " + SourceOptions.IGNORE_UNREADABLE + " goes on without them");
        }
        if (unproven > 0) {
            session.progress().line("Warning: " + unproven + " objects need a KMS plugin. It is configured, but"
                    + " whether it still has their keys is unknown.");
        }
    }

    private List<String> check(Path data, String prefix, Path configuration) throws IOException, InterruptedException {
        JavaCommand java = session.java().get();
        List<String> command = new ArrayList<>(java.start(java.smallProcessFlags()));
        command.addAll(List.of(MAIN_CLASS, data.toString(), prefix, configuration.toString()));
        Process check = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (BufferedReader output = check.inputReader(UTF_8)) {
            List<String> lines = output.lines().toList();
            if (check.waitFor() != 0) {
                throw new UserError("nothing was changed, because the snapshot cannot be checked: "
                        + (lines.isEmpty() ? "exit code " + check.exitValue() : lines.getLast()));
            }
            return lines;
        } finally {
            check.destroyForcibly();
        }
    }
}
