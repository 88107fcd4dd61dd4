package io.myriad.api.schema;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The descriptions of types and fields for OpenAPI documents. Read on demand and not cached. Immutable and
 * thread-safe.
 */
public final class Descriptions {
    private static final String TEXT = "descriptions.txt";
    private static final String ALL_KINDS = "*";
    static final String PARAMETERS = "parameters";
    /** Type name suffixes whose descriptions are shared by all types with that suffix. */
    private static final List<String> SUFFIXES = List.of("Condition", "List");
    private static final String SEPARATOR = ": ";

    private final Map<String, String> sentences;

    private Descriptions(Map<String, String> sentences) {
        this.sentences = sentences;
    }

    /** Loads the descriptions from the classpath. */
    public static Descriptions read() {
        try (InputStream in = Descriptions.class.getResourceAsStream(TEXT)) {
            if (in == null) {
                throw new IllegalStateException("the text " + TEXT + " is missing from the class path");
            }
            return parse(new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)).lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Descriptions parse(List<String> lines) {
        Map<String, String> sentences = new HashMap<>();
        String type = "";
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            int end = line.indexOf(SEPARATOR);
            String name = end < 0 ? line : line.substring(0, end);
            boolean field = name.startsWith(" ");
            if (!field) {
                type = name;
            }
            String key = field ? type + "/" + name.substring(1) : type;
            String sentence = end < 0 ? "" : line.substring(end + SEPARATOR.length());
            if (field && sentence.isEmpty() || sentences.put(key, sentence) != null) {
                throw new IllegalStateException(TEXT + ": no sentence for " + key + ", or two");
            }
        }
        return new Descriptions(sentences);
    }

    /** Returns the description of a type, or an empty string. */
    public String type(String type) {
        return sentences.getOrDefault(type, "");
    }

    /** Returns the description of a field, or an empty string. */
    public String field(ObjectType type, String field) {
        String own = sentences.get(type.name() + "/" + field);
        if (own != null) {
            return own;
        }
        for (String ending : SUFFIXES) {
            String common = sentences.get(ALL_KINDS + ending + "/" + field);
            if (common != null && type.name().endsWith(ending)) {
                return common;
            }
        }
        return type.typeMeta() ? ofAllKinds(field) : "";
    }

    /** Returns the description of a field that all kinds have, such as {@code apiVersion}. */
    public String ofAllKinds(String field) {
        return sentences.getOrDefault(ALL_KINDS + "/" + field, "");
    }

    /** Returns the description of a path or query parameter, or an empty string. */
    public String parameter(String name) {
        return sentences.getOrDefault(PARAMETERS + "/" + name, "");
    }

    /** Returns the keys of all descriptions, in the form {@code TYPE} or {@code TYPE/FIELD}. */
    Set<String> names() {
        return Set.copyOf(sentences.keySet());
    }
}
