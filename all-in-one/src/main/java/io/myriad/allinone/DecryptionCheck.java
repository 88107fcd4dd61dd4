package io.myriad.allinone;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Schema;
import io.myriad.apiserver.encryption.EncryptionConfiguration;
import io.myriad.apiserver.encryption.KmsPlugins;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.files.FileErrors;
import io.myriad.store.state.EtcdKeyValues;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Decrypts all objects of an etcd snapshot as an API server would. The arguments are the snapshot, the
 * {@code --etcd-prefix}, and an encryption configuration. It prints a line for each object that it has not decrypted:
 * {@code unreadable KEY}, or {@code kms KEY} if only a plugin, which is not called, can decrypt it.
 */
public final class DecryptionCheck {
    private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(UTF_8);
    /** A wrong key of {@code aescbc} yields valid padding once in 256 times, so the result must begin as an object does. */
    private static final List<byte[]> OBJECTS = List.of("k8s\0".getBytes(UTF_8), "{\"".getBytes(UTF_8));

    private DecryptionCheck() {}

    public static void main(String... arguments) {
        try {
            run(Path.of(arguments[0]), arguments[1], Path.of(arguments[2]), System.out::println);
        } catch (IOException e) {
            System.err.println(FileErrors.describe(e));
            System.exit(1);
        }
        System.exit(0);
    }

    static void run(Path snapshot, String prefix, Path configuration, Consumer<String> findings) throws IOException {
        Function<String, @Nullable String> resources = new StorageKeys(prefix + "/").resources(Schema.builtin());
        try (KmsPlugins plugins = new KmsPlugins()) {
            EncryptionConfiguration keys = EncryptionConfiguration.read(configuration, plugins);
            EtcdKeyValues.read(snapshot, (key, value) -> {
                String resource = resources.apply(key);
                if (resource == null) {
                    return;
                }
                if (keys.needsPlugin(resource, value)) {
                    findings.accept("kms " + key);
                } else if (!decrypts(keys, resource, key, value)) {
                    findings.accept("unreadable " + key);
                }
            });
        }
    }

    private static boolean decrypts(EncryptionConfiguration keys, String resource, String key, byte[] stored) {
        try {
            byte[] plain = keys.decrypt(resource, key, stored);
            return !startsWith(stored, ENCRYPTED) || OBJECTS.stream().anyMatch(start -> startsWith(plain, start));
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static boolean startsWith(byte[] bytes, byte[] start) {
        return Arrays.equals(bytes, 0, Math.min(bytes.length, start.length), start, 0, start.length);
    }
}
