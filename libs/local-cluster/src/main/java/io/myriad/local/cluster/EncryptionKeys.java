package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.certificates.Pem;
import io.myriad.files.TextFile;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

/**
 * The keys for encryption at rest that the command manages, as an {@code EncryptionConfiguration} for Secrets.
 *
 * @param keys the first encrypts, and all decrypt; {@link #IDENTITY} is always among them, for older backups
 */
public record EncryptionKeys(List<Key> keys) {
    /** The provider that leaves values in plain text. */
    public static final Key IDENTITY = new Key("identity", "", "");
    /** The keys of a cluster without encryption. */
    public static final EncryptionKeys NONE = new EncryptionKeys(List.of(IDENTITY));
    /** Keeps the file far below the size limit of a Secret. */
    private static final int MAX_KEYS = 1_000;
    private static final int KEY_BYTES = 32;
    private static final Set<String> PROVIDERS = Set.of("secretbox", "aescbc", "aesgcm");

    /**
     * One key of a provider.
     *
     * @param secret in base64
     */
    public record Key(String provider, String name, String secret) {
        /** Generates a key of {@code secretbox}, which is authenticated and has no limit on its number of writes. */
        public static Key generate(RandomGenerator random, Instant now) {
            byte[] secret = new byte[KEY_BYTES];
            random.nextBytes(secret);
            // The suffix keeps the keys of different clusters apart.
            String name = LocalDate.ofInstant(now, ZoneOffset.UTC) + "-" + HexFormat.of().toHexDigits(random.nextInt());
            return new Key("secretbox", name, Base64.getEncoder().encodeToString(secret));
        }

        /** Returns the prefix of the values that it has encrypted. */
        public String prefix() {
            return "k8s:enc:" + provider + ":v1:" + name + ":";
        }

        /** Shows only the name, so that the secret is never logged. */
        @Override
        public String toString() {
            return "Key[" + name + "]";
        }
    }

    public EncryptionKeys {
        keys = Stream.concat(keys.stream(), Stream.of(IDENTITY)).distinct().toList();
        if (keys.size() > MAX_KEYS) {
            throw new UserError("there are more than " + MAX_KEYS + " encryption keys; remove from encryption.yaml"
                    + " the keys that no backup needs");
        }
    }

    /** Returns the keys of a file; empty if it covers other resources than Secrets, or names a KMS plugin. */
    public static Optional<EncryptionKeys> read(Path file) throws IOException {
        JsonNode entries;
        try {
            entries = YamlReader.read(TextFile.readUtf8(file)).path("resources");
        } catch (StatusException e) {
            throw new IOException(file + " is not valid YAML", e);
        }
        if (entries.isEmpty()) {
            throw new IOException(file + " is not an EncryptionConfiguration");
        }
        if (entries.size() != 1 || !entries.path(0).path("resources").toString().equals("[\"secrets\"]")) {
            return Optional.empty();
        }
        List<Key> keys = new ArrayList<>();
        for (Map.Entry<String, JsonNode> provider : entries.path(0).path("providers").valueStream()
                .flatMap(JsonNode::propertyStream).toList()) {
            if (provider.getKey().equals(IDENTITY.provider)) {
                keys.add(IDENTITY);
            } else if (PROVIDERS.contains(provider.getKey())) {
                provider.getValue().path("keys").forEach(key -> keys.add(new Key(provider.getKey(),
                        key.path("name").asString(""), key.path("secret").asString("").replaceAll("\\s", ""))));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new EncryptionKeys(keys));
    }

    /** Whether new values are encrypted. */
    public boolean encrypts() {
        return !keys.getFirst().equals(IDENTITY);
    }

    /** Returns a copy that also decrypts with further keys. */
    public EncryptionKeys decryptingWith(List<Key> further) {
        return new EncryptionKeys(Stream.concat(keys.stream(), further.stream()).toList());
    }

    /** Returns a copy that encrypts with a key. All API servers must be able to decrypt with it by then. */
    public EncryptionKeys encryptingWith(Key key) {
        return new EncryptionKeys(Stream.concat(Stream.of(key), keys.stream()).toList());
    }

    /** Returns the file's text. */
    public String text() {
        return """
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers:
                """ + keys.stream().map(key -> key.equals(IDENTITY)
                ? "  - identity: {}\n"
                : "  - " + key.provider + ": {keys: [{name: " + Json.of(key.name) + ", secret: " + Json.of(key.secret)
                        + "}]}\n")
                .collect(Collectors.joining());
    }

    /** Writes a file that only its owner can read. */
    public void write(Path file) throws IOException {
        Pem.writeSecret(file, text());
    }
}
