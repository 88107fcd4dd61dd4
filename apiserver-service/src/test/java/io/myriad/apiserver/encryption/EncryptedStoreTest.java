package io.myriad.apiserver.encryption;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.config.ConfigNode;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EncryptedStoreTest {
    private static final KmsPlugins PLUGINS = new KmsPlugins();
    private static final String KEY = "/registry/secrets/ns/s";
    private static final String FIRST = "{name: one, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}";
    private static final String SECOND = "{name: two, secret: ZmVkY2JhOTg3NjU0MzIxMGZlZGNiYTk4NzY1NDMyMTA=}";

    private final InMemoryKeyValueStore plain = new InMemoryKeyValueStore(new Random(1));
    private EncryptionConfiguration configuration = providers("identity: {}");
    private final EncryptedStore store = new EncryptedStore(plain,
            new StorageKeys("/registry/").resources(Schema.builtin()), () -> configuration);

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static EncryptionConfiguration configuration(String resources, String... providers) {
        return EncryptionConfiguration.of(ConfigNode.of(YamlReader.read(bytes("""
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources: [{resources: [%s], providers: [{%s}]}]
                """.formatted(resources, String.join("}, {", providers))))), PLUGINS);
    }

    private static EncryptionConfiguration providers(String... providers) {
        return configuration("secrets", providers);
    }

    private String stored() {
        return new String(plain.get(KEY).value(), StandardCharsets.ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc", "aesgcm", "secretbox"})
    void theStoreSeesNothingOfAValue(String kind) {
        configuration = providers(kind + ": {keys: [" + FIRST + "]}");
        long revision = store.create(KEY, bytes("hidden"), 0);
        assertThat(stored()).startsWith("k8s:enc:" + kind + ":v1:one:").doesNotContain("hidden");
        assertThat(store.get(KEY).value()).isEqualTo(bytes("hidden"));
        assertThat(store.get(KEY).revision()).isEqualTo(revision);
        store.create("/registry/configmaps/ns/c", bytes("shown"), 0);
        assertThat(plain.get("/registry/configmaps/ns/c").value()).isEqualTo(bytes("shown"));
    }

    @Test
    void keysAreReplacedOneAfterTheOther() {
        store.create(KEY, bytes("v"), 0);
        assertThat(store.getUnlessOutdated(KEY)).isNotNull();
        configuration = providers("aescbc: {keys: [" + FIRST + "]}", "identity: {}");
        assertThat(store.get(KEY).value()).isEqualTo(bytes("v"));
        assertThat(store.getUnlessOutdated(KEY)).isNull();
        store.replace(KEY, store.get(KEY).revision(), bytes("v"), 0);
        assertThat(store.getUnlessOutdated(KEY)).isNotNull();
        configuration = providers("aescbc: {keys: [" + SECOND + ", " + FIRST + "]}");
        assertThat(store.getUnlessOutdated(KEY)).isNull();
        store.replace(KEY, store.get(KEY).revision(), bytes("v"), 0);
        assertThat(stored()).startsWith("k8s:enc:aescbc:v1:two:");
        configuration = providers("aescbc: {keys: [" + FIRST + "]}");
        assertThat(store.get(KEY).decryptionError()).contains("no matching key");
    }

    @Test
    void aValueThatWasMovedIsNotRead() {
        configuration = providers("aesgcm: {keys: [" + FIRST + "]}");
        store.create(KEY, bytes("v"), 0);
        plain.create("/registry/secrets/ns/other", plain.get(KEY).value(), 0);
        assertThat(store.get("/registry/secrets/ns/other").decryptionError()).isNotNull();
    }

    @Test
    void wildcardsReachGroupsAndCustomResources() {
        String aes = "aesgcm: {keys: [" + FIRST + "]}";
        List<String> keys = List.of(KEY, "/registry/deployments/ns/d", "/registry/example.com/rockets/ns/r",
                "/registry/ranges/servicenodeports");
        record Case(String resources, List<Boolean> encrypted) {}
        for (Case one : List.of(new Case("'*.*'", List.of(true, true, true, false)),
                new Case("'*.'", List.of(true, false, false, false)),
                new Case("'*.apps', rockets.example.com", List.of(false, true, true, false)))) {
            configuration = configuration(one.resources, aes);
            for (int i = 0; i < keys.size(); i++) {
                String key = keys.get(i) + one.resources.length();
                store.create(key, bytes("v"), 0);
                assertThat(plain.get(key).value().length > 1).as(one.resources + " " + key)
                        .isEqualTo(one.encrypted.get(i));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'*'", "Secrets", "secrets, secrets", "secrets, '*.'", "events.events.k8s.io", "'pods.*'",
            "apiserveripinfo"})
    void resourcesThatMakeNoSenseAreRefused(String resources) {
        assertThatThrownBy(() -> configuration(resources, "identity: {}")).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("resources[0].resources");
    }

    @ParameterizedTest
    @ValueSource(strings = {"aescbc: {keys: [{name: k, secret: c2hvcnQ=}]}", "aescbc: {keys: []}", "kms: {name: k}",
            "kms: {apiVersion: v2, name: 'k:', endpoint: 'unix:///s'}",
            "kms: {apiVersion: v2, name: k, endpoint: 'http:///s'}",
            "kms: {apiVersion: v2, name: k, endpoint: 'unix:///s', timeout: 0s}",
            "aescbc: {keys: [{name: k, secret: '###'}]}", "identity: {}, aescbc: {keys: []}", "other: {}"})
    void providersThatMakeNoSenseAreRefusedWithoutTheirKeys(String provider) {
        assertThatThrownBy(() -> providers(provider)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("resources[0].providers[0]").hasMessageNotContaining("c2hvcnQ");
    }

    /** The example that NaCl's own tests have. */
    @Test
    void secretboxesAreThoseOfNacl() throws Exception {
        HexFormat hex = HexFormat.of();
        byte[] key = hex.parseHex("1b27556473e985d462cd51197a9a46c76009549eac6474f206c4ee0844f68389");
        byte[] box = hex.parseHex("69696ee955b62b73cd62bda875fc73d68219e0036b7a0b37"
                + "f3ffc7703f9400e52a7dfb4b3d3305d98e993b9f48681273c29650ba32fc76ce48332ea7164d96a4476fb8c531a1186a"
                + "c0dfc17c98dce87b4da7f011ec48c97271d2c20f9b928fe2270d6fb863d51738b48eeee314a7cc8ab932164548e526ae"
                + "90224368517acfeabd6bb3732bc0e9da99832b61ca01b6de56244a9e88d5f9b37973f622a43d14a6599b1f654cb45a74"
                + "e355a5");
        byte[] message = new Secretbox(key, new SecureRandom()).decrypt(box, 0, new byte[0]);
        assertThat(hex.formatHex(message)).startsWith("be075fc53c81f2d5cf141316ebeb0c7b5228c52a4c62cbd4").hasSize(262);
    }
}
