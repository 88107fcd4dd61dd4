package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A mapping in a kubeconfig file: the whole document, a cluster, a context, a user or a credential plugin.
 *
 * @param file the file that contains it; relative paths are resolved against its directory
 */
record KubeConfigEntry(Path file, JsonNode values) {
    private static final Pattern LINE = Pattern.compile("line \\d+");

    /** Reads a document; throws {@link IllegalArgumentException} if it is not a kubeconfig. */
    static KubeConfigEntry read(Path file) throws IOException {
        return parse(file, TextFile.read(file));
    }

    /** Parses JSON or YAML. As in client-go, the last of duplicate keys wins. */
    static KubeConfigEntry parse(Path file, String text) {
        if (text.lines().map(String::strip)
                .allMatch(line -> line.isEmpty() || line.startsWith("#") || line.equals("---"))) {
            return new KubeConfigEntry(file, MissingNode.getInstance());
        }
        try {
            return new KubeConfigEntry(file, tree(text.getBytes(UTF_8)));
        } catch (StatusException e) {
            Matcher line = LINE.matcher(e.status().message()); // The rest of the message may quote a secret.
            throw new IllegalArgumentException(
                    file + (line.find() ? ": not YAML: error in " + line.group() : ": not a kubeconfig"));
        }
    }

    /** JSON may be indented with tabs, which YAML forbids. */
    private static JsonNode tree(byte[] text) {
        try {
            return JsonReader.read(text, null).object();
        } catch (StatusException notJson) {
            return YamlReader.read(text, null).object();
        }
    }

    /** Returns the named {@code cluster}, {@code context}, {@code user} or {@code extension} in this entry. */
    Optional<KubeConfigEntry> named(String part, String name) {
        return list(part + "s").stream().filter(entry -> entry.text("name").equals(name)).findFirst()
                .map(entry -> entry.child(part));
    }

    KubeConfigEntry child(String key) {
        return new KubeConfigEntry(file, values.path(key));
    }

    List<KubeConfigEntry> list(String key) {
        return values.path(key).valueStream().map(value -> new KubeConfigEntry(file, value)).toList();
    }

    List<String> texts(String key) {
        return values.path(key).valueStream().map(value -> value.asString("")).toList();
    }

    /** Returns the value of a key, or the empty string. */
    String text(String key) {
        return values.path(key).asString("");
    }

    String required(String key) {
        if (text(key).isEmpty()) {
            throw invalid("no " + key);
        }
        return text(key);
    }

    boolean flag(String key) {
        return values.path(key).booleanValue(false);
    }

    /** Whether a key has a value that is not empty. */
    boolean isSet(String key) {
        return !values.path(key).isEmpty() || !text(key).isEmpty();
    }

    /** Returns the inline data of {@code KEY-data}, or else the content of the file that {@code KEY} names. */
    byte @Nullable [] data(String key) throws IOException {
        if (isSet(key + "-data")) {
            try {
                return Base64.getMimeDecoder().decode(text(key + "-data"));
            } catch (IllegalArgumentException e) {
                throw invalid(key + "-data is not base64");
            }
        }
        return isSet(key) ? TextFile.readAscii(resolve(text(key))).getBytes(UTF_8) : null;
    }

    /** Returns a text as the value of an HTTP header, with one character for each byte of its UTF-8 encoding. */
    String headerValue(String description, String text) {
        String value = text.strip();
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw invalid(description + " contains a line break or another control character");
        }
        return new String(value.getBytes(UTF_8), ISO_8859_1);
    }

    KubeConfigEntry without(Collection<String> keys) {
        return values instanceof ObjectNode object ? new KubeConfigEntry(file, object.deepCopy().remove(keys)) : this;
    }

    Path resolve(String path) {
        return file.toAbsolutePath().resolveSibling(path).normalize();
    }

    IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(file + ": " + problem);
    }

    /** Omits the values, which include secrets. */
    @Override
    public String toString() {
        return file + ": " + values.propertyNames();
    }
}
