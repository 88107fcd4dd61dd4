package io.myriad.apiserver.encryption;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import io.myriad.api.value.Url;
import io.myriad.apiserver.config.ConfigFile;
import io.myriad.apiserver.config.ConfigNode;

/**
 * Which resources are encrypted, and with which keys: an {@code EncryptionConfiguration} of
 * {@code apiserver.config.k8s.io/v1}. Immutable.
 */
public final class EncryptionConfiguration {
    private static final String ANY = "*";
    private static final List<String> TYPES = List.of("apiserver.config.k8s.io/v1 EncryptionConfiguration",
            "v1 EncryptionConfig");
    private static final Duration DEFAULT_KMS_TIMEOUT = Duration.ofSeconds(3);
    private static final List<String> PROVIDERS = List.of("aescbc", "aesgcm", "secretbox", "identity", "kms");
    private static final Set<Integer> AES_KEY_BYTES = Set.of(16, 24, 32);
    private static final Set<Integer> SECRETBOX_KEY_BYTES = Set.of(32);
    /** Upstream's non-REST storage resources, which cannot be named in the configuration. */
    private static final Set<String> NO_RESOURCES = Set.of("apiserveripinfo", "serviceipallocations",
            "servicenodeportallocations");

    private final Map<String, Providers> byResource;
    private final List<KmsCipher> kmsCiphers;

    private EncryptionConfiguration(Map<String, Providers> byResource, Collection<KmsCipher> kmsCiphers) {
        this.byResource = Map.copyOf(byResource);
        this.kmsCiphers = List.copyOf(kmsCiphers);
    }

    /**
     * Reads a configuration file.
     *
     * @param plugins connects to KMS plugins
     * @throws IOException if the file is unreadable or invalid; the message names the file and the field, never a key
     */
    public static EncryptionConfiguration read(Path file, KmsPlugins plugins) throws IOException {
        return ConfigFile.read(file, document -> of(document, plugins));
    }

    /** Decodes and validates a document. No plugin is called yet. */
    public static EncryptionConfiguration of(ConfigNode document, KmsPlugins plugins) {
        SecureRandom random = new SecureRandom();
        Map<String, List<Providers.Key>> keys = new LinkedHashMap<>();
        Set<String> pluginNames = new HashSet<>();
        List<KmsCipher> kmsCiphers = new ArrayList<>();
        for (ConfigNode item : document.document(TYPES, "resources").at("resources").requiredItems()) {
            ConfigNode.Fields entry = item.fields("resources", "providers");
            List<Providers.Key> own = keys(entry.at("providers"), random, given -> {
                ConfigNode.Fields kms = given.fields("apiVersion", "name", "cachesize", "endpoint", "timeout");
                String name = kms.at("name").uniqueText(pluginNames);
                kms.at("name").require(!name.contains(":"), "must not contain a colon: " + name);
                kmsCiphers.add(new KmsCipher(plugin(kms, plugins), random, System::nanoTime));
                return new Providers.Key("k8s:enc:kms:v2:" + name + ":", kmsCiphers.getLast());
            });
            for (String resource : resources(entry.at("resources"))) {
                // An earlier wildcard entry for the group or for all resources masks this one.
                boolean masked = keys.containsKey(ANY + "." + group(resource)) && !resource.startsWith(ANY)
                        || keys.containsKey("*.*") && !resource.equals("*.*");
                if (!masked) {
                    keys.computeIfAbsent(resource, first -> new ArrayList<>()).addAll(own);
                }
            }
        }
        Map<String, Providers> byResource = new LinkedHashMap<>();
        keys.forEach((resource, all) -> byResource.put(resource, new Providers(List.copyOf(all))));
        return new EncryptionConfiguration(byResource, kmsCiphers);
    }

    private static String group(String resource) {
        int dot = resource.indexOf('.');
        return dot < 0 ? "" : resource.substring(dot + 1);
    }

    private static Set<String> resources(ConfigNode names) {
        Set<String> resources = new LinkedHashSet<>();
        Map<String, Integer> groupSizes = new HashMap<>();
        for (ConfigNode item : names.requiredItems()) {
            // "secrets." is the resource "secrets" of the core group.
            String name = item.text().matches("[^.*]*\\.") ? item.text().replace(".", "") : item.text();
            String group = group(name);
            item.require(name.equals(name.toLowerCase(Locale.ROOT)), "must be lowercase: " + name);
            item.require(!name.equals(ANY), "use *.* for all resources or *. for the core group");
            item.require(!NO_RESOURCES.contains(name), "cannot be encrypted, it is not stored: " + name);
            item.require(!group.equals("events.k8s.io"), "events are stored in the core group; use events");
            item.require(!group.equals("extensions"), "group extensions was removed, use the resource's new group");
            item.require(!group.equals(ANY) || name.equals("*.*"),
                    "wildcard group requires a wildcard resource: " + name);
            item.require(resources.add(name), "duplicate resource " + name);
            groupSizes.merge(group, 1, Integer::sum);
        }
        for (String name : resources) {
            int covered = name.equals("*.*") ? resources.size() : groupSizes.getOrDefault(group(name), 1);
            names.require(!name.startsWith("*.") || covered == 1, name + " overlaps with other entries");
        }
        return resources;
    }

    private static List<Providers.Key> keys(ConfigNode providers, SecureRandom random,
            Function<ConfigNode, Providers.Key> kms) {
        List<Providers.Key> keys = new ArrayList<>();
        for (ConfigNode item : providers.requiredItems()) {
            ConfigNode.Fields provider = item.fields(PROVIDERS.toArray(String[]::new));
            List<String> kinds = PROVIDERS.stream().filter(kind -> provider.at(kind).isSet()).toList();
            item.require(kinds.size() == 1, "must set exactly one of aescbc, aesgcm, secretbox, kms and identity: {}");
            String kind = kinds.getFirst();
            ConfigNode given = provider.at(kind);
            switch (kind) {
                case "aescbc" -> add(keys, given, kind, AES_KEY_BYTES, key -> new AesCbc(key, random));
                case "aesgcm" -> add(keys, given, kind, AES_KEY_BYTES, key -> new AesGcm(key, random));
                case "secretbox" -> add(keys, given, kind, SECRETBOX_KEY_BYTES, key -> new Secretbox(key, random));
                case "identity" -> {
                    given.fields();
                    keys.add(new Providers.Key("", null));
                }
                default -> keys.add(kms.apply(given));
            }
        }
        return keys;
    }

    private static KmsPlugin plugin(ConfigNode.Fields kms, KmsPlugins plugins) {
        kms.at("apiVersion").require(kms.at("apiVersion").text().equals("v2"),
                "must be v2, v1 is deprecated and not supported");
        kms.at("cachesize").require(!kms.at("cachesize").isSet(), "is only allowed with v1");
        ConfigNode endpoint = kms.at("endpoint");
        Url url = Url.parse(endpoint.requiredText());
        String socket = url == null || !url.scheme().equals("unix") ? null : Url.unescape(url.path(), false);
        if (socket == null || socket.isEmpty()) {
            throw endpoint.invalid("must be a socket such as unix:///run/kms.sock or unix:///@kms: " + endpoint.text());
        }
        Duration timeout = kms.at("timeout").isSet() ? timeout(kms.at("timeout")) : DEFAULT_KMS_TIMEOUT;
        try {
            return plugins.at(socket.startsWith("/@") ? socket.substring(1) : socket, timeout);
        } catch (IllegalArgumentException e) {
            throw endpoint.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static Duration timeout(ConfigNode given) {
        given.require(given.duration().isPositive(), "must be positive");
        return given.duration();
    }

    private interface Maker {
        ValueCipher make(byte[] key);
    }

    private static void add(List<Providers.Key> keys, ConfigNode provider, String kind, Set<Integer> lengths,
            Maker maker) {
        for (ConfigNode item : provider.fields("keys").at("keys").requiredItems()) {
            ConfigNode.Fields given = item.fields("name", "secret");
            String name = given.at("name").requiredText();
            byte[] key = base64(given.at("secret"));
            given.at("secret").require(lengths.contains(key.length),
                    "is " + key.length + " bytes long, must be one of " + lengths.stream().sorted().toList());
            keys.add(new Providers.Key("k8s:enc:" + kind + ":v1:" + name + ":", maker.make(key)));
        }
    }

    /** Decodes a base64 secret, ignoring line breaks such as that of a YAML block scalar. */
    private static byte[] base64(ConfigNode secret) {
        String text = secret.requiredText().replace("\r", "").replace("\n", "");
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw secret.invalid("must be base64");
        }
    }

    /**
     * Decrypts a stored value.
     *
     * @param resource the group resource of its key
     * @throws GeneralSecurityException if no key decrypts it
     */
    public byte[] decrypt(String resource, String key, byte[] stored) throws GeneralSecurityException {
        return of(resource).read(stored, key);
    }

    /** Whether a stored value names a KMS plugin that is configured for its resource. */
    public boolean needsPlugin(String resource, byte[] stored) {
        return of(resource).keys().stream().anyMatch(key -> key.cipher() instanceof KmsCipher && key.wrote(stored));
    }

    /** Whether any provider is a KMS plugin. */
    public boolean hasPlugins() {
        return !kmsCiphers.isEmpty();
    }

    /** Whether all KMS plugins are healthy. */
    public boolean pluginsAreHealthy() {
        return kmsCiphers.stream().allMatch(KmsCipher::isHealthy);
    }

    /**
     * Returns the providers for a resource.
     *
     * @param resource the group resource, such as {@code deployments.apps}
     */
    Providers of(String resource) {
        Providers own = byResource.get(resource);
        if (own == null) {
            own = byResource.get("*." + group(resource));
        }
        return own != null ? own : byResource.getOrDefault("*.*", Providers.PLAIN);
    }
}
