package io.myriad.allinone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.state.EtcdKeyValues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

final class DecryptionCheckTest {
    private static final String SECRET = "/registry/secrets/default/";
    private static final byte[] OBJECT = "k8s\0an object of more than one block".getBytes(UTF_8);

    @TempDir
    Path directory;

    private static byte[] key(int number) {
        return Hashing.sha256().hashInt(number).asBytes();
    }

    /** Encrypts as upstream's provider aescbc does. */
    private static byte[] encrypted(String keyName, byte[] key) throws GeneralSecurityException {
        byte[] vector = new byte[16];
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(vector));
        return Bytes.concat(("k8s:enc:aescbc:v1:" + keyName + ":").getBytes(UTF_8), vector, cipher.doFinal(OBJECT));
    }

    private List<String> findings(Map<String, byte[]> values, String furtherProviders) throws IOException {
        Path snapshot = directory.resolve("store.db");
        EtcdKeyValues.write(snapshot, new TreeMap<>(values));
        Path configuration = Files.writeString(directory.resolve("encryption.yaml"), """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers: [{aescbc: {keys: [{name: one, secret: "%s"}]}}%s]
                """.formatted(Base64.getEncoder().encodeToString(key(0)), furtherProviders));
        List<String> findings = new ArrayList<>();
        DecryptionCheck.run(snapshot, "/registry", configuration, findings::add);
        return findings;
    }

    @Test
    void namesTheObjectsWhoseKeyIsMissing() throws Exception {
        assertThat(findings(Map.of(SECRET + "known", encrypted("one", key(0)), SECRET + "plain", OBJECT,
                SECRET + "retired", encrypted("two", key(1)), "/registry/configmaps/default/plain", OBJECT,
                "/registry/configmaps/default/encrypted", encrypted("one", key(0))), ", {identity: {}}"))
                .containsExactly("unreadable /registry/configmaps/default/encrypted",
                        "unreadable " + SECRET + "retired");
    }

    @Test
    void plainTextNeedsTheProviderIdentity() throws Exception {
        assertThat(findings(Map.of(SECRET + "plain", OBJECT), "")).containsExactly("unreadable " + SECRET + "plain");
    }

    /** Among this many keys, some yield valid padding by chance. */
    @Test
    void anotherKeyWithTheSameNameIsNeverAccepted() throws Exception {
        Map<String, byte[]> values = new HashMap<>();
        for (int number = 1; number <= 2_000; number++) {
            values.put(SECRET + number, encrypted("one", key(number)));
        }
        assertThat(findings(values, "")).hasSameSizeAs(values.keySet());
    }
}
