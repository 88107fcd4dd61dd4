package io.myriad.whatif.repository;

import java.util.Set;
import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.tree.JsonNodes;
import io.myriad.throwaway.Manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Replaces variables as Flux does after a build.
 *
 * @param values the known variables
 * @param encrypted the variables whose values cannot be read, with their ciphertexts
 * @param complete whether there are no others
 */
record Substitution(SortedMap<String, String> values, SortedMap<String, String> encrypted, boolean complete) {
    private static final String PLACEHOLDER = "placeholder";
    private static final String SWITCH = "kustomize.toolkit.fluxcd.io/substitute";
    private static final Pattern VARIABLE = Pattern
            .compile("\\$\\$(?=\\{)|\\$\\{([A-Za-z_]\\w*+)(?::?[-=]([^}]*+)|([^}]++))?}");

    /**
     * Returns an object with its variables replaced.
     *
     * @param guessed receives the variables that have got a placeholder
     */
    Manifest apply(Manifest manifest, Set<String> guessed) {
        return Stream.of("labels", "annotations")
                .anyMatch(field -> manifest.metadata().path(field).path(SWITCH).stringValue("").equals("disabled"))
                        ? manifest
                        : new Manifest(manifest.place(), apply(manifest.object(), guessed).asObject());
    }

    private JsonNode apply(JsonNode node, Set<String> guessed) {
        if (node.isObject()) {
            ObjectNode result = JsonNodes.FACTORY.objectNode();
            node.forEachEntry((key, value) -> result.set(replace(key, guessed), apply(value, guessed)));
            return result;
        }
        if (node.isArray()) {
            return JsonNodes.FACTORY.arrayNode().addAll(node.valueStream().map(one -> apply(one, guessed)).toList());
        }
        if (!node.isString() || !node.asString().contains("${")) {
            return node;
        }
        String text = replace(node.asString(), guessed);
        return node.asString().startsWith("${") && !node.asString().matches("(?s).*(\n|: | #).*")
                ? scalar(text)
                : JsonNodes.FACTORY.stringNode(text);
    }

    /** Flux substitutes in YAML text, where Kustomize has left such a string without quotes. So its type may change. */
    private static JsonNode scalar(String text) {
        try {
            return YamlReader.read(("value: " + text).getBytes(UTF_8)).path("value");
        } catch (StatusException e) {
            return JsonNodes.FACTORY.stringNode(text);
        }
    }

    private String replace(String text, Set<String> guessed) {
        return VARIABLE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(value(match, guessed)));
    }

    private String value(MatchResult match, Set<String> guessed) {
        String name = match.group(1);
        if (name == null) {
            return "$";
        }
        String value = values.getOrDefault(name, "");
        String fallback = match.group(2);
        boolean isFunction = match.group(3) != null;
        if (encrypted.containsKey(name)
                || (values.containsKey(name) ? isFunction : !complete && fallback == null)) {
            guessed.add(name);
            return PLACEHOLDER;
        }
        return value.isEmpty() && fallback != null ? fallback : value;
    }
}
