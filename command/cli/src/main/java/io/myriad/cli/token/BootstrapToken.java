package io.myriad.cli.token;

import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A bootstrap token, with which a joining node and the API server authenticate each other before the node has a
 * certificate. It is stored as a Secret in kubeadm's format.
 *
 * @param id the public token ID, six characters
 * @param secret the token secret, sixteen characters
 * @param expiration its expiration time; empty if it never expires
 * @param usages its allowed usages
 * @param groups the extra groups that it authenticates as
 * @param description its description, or empty
 */
public record BootstrapToken(String id, String secret, Optional<Instant> expiration, List<String> usages,
        List<String> groups, String description) {
    static final String SECRET_TYPE = "bootstrap.kubernetes.io/token";
    private static final Pattern TOKEN = Pattern.compile("([a-z0-9]{6})(\\.[a-z0-9]{16})?");
    private static final String CHARACTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
    private static final int ID_LENGTH = 6;
    private static final int SECRET_LENGTH = 16;
    private static final String USAGE = "usage-bootstrap-";
    /** The group that the roles for joining nodes are bound to. */
    private static final String NODES = "system:bootstrappers:kubeadm:default-node-token";

    /** Generates a token for joining nodes. */
    static BootstrapToken forNodes(Optional<Instant> expiration, RandomGenerator random) {
        return new BootstrapToken(characters(random, ID_LENGTH), characters(random, SECRET_LENGTH), expiration,
                List.of("authentication", "signing"), List.of(NODES), "");
    }

    private static String characters(RandomGenerator random, int length) {
        return random.ints(length, 0, CHARACTERS.length()).mapToObj(index -> CHARACTERS.substring(index, index + 1))
                .collect(Collectors.joining());
    }

    /** Extracts the token ID from a full token or an ID; empty if the text is neither. */
    public static Optional<String> id(String text) {
        Matcher matcher = TOKEN.matcher(text);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Returns the full token, as used by {@code kubeadm join --token}. */
    public String token() {
        return id + "." + secret;
    }

    /** Returns the name of a token's Secret. */
    static String secretName(String id) {
        return "bootstrap-token-" + id;
    }

    /** Returns the Secret that stores this token. */
    Map<String, Object> toSecret() {
        Map<String, String> data = new LinkedHashMap<>();
        data.put("token-id", id);
        data.put("token-secret", secret);
        expiration.ifPresent(end -> data.put("expiration", end.toString()));
        usages.forEach(usage -> data.put(USAGE + usage, "true"));
        data.put("auth-extra-groups", String.join(",", groups));
        data.replaceAll((key, value) -> Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
        return Map.of("apiVersion", "v1", "kind", "Secret", "type", SECRET_TYPE, "metadata",
                Map.of("name", secretName(id), "namespace", "kube-system"), "data", data);
    }

    /** Reads a token from a Secret; empty if it holds none. */
    static Optional<BootstrapToken> ofSecret(JsonNode secret) {
        Map<String, String> data = new LinkedHashMap<>();
        secret.path("data").forEachEntry(
                (key, value) -> data.put(key, new String(Base64.getDecoder().decode(value.asString("")), UTF_8)));
        String expiration = data.getOrDefault("expiration", "");
        List<String> usages = data.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(USAGE) && entry.getValue().equals("true"))
                .map(entry -> entry.getKey().substring(USAGE.length())).sorted().toList();
        List<String> groups = Arrays.stream(data.getOrDefault("auth-extra-groups", "").split(","))
                .filter(group -> !group.isEmpty()).toList();
        BootstrapToken token = new BootstrapToken(data.getOrDefault("token-id", ""),
                data.getOrDefault("token-secret", ""),
                expiration.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(expiration)), usages, groups,
                data.getOrDefault("description", ""));
        return TOKEN.matcher(token.token()).matches() ? Optional.of(token) : Optional.empty();
    }
}
