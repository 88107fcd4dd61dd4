package io.myriad.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;
import io.myriad.flags.InvalidFlagException;

/**
 * etcd's {@code --config-file}: YAML with a key for each flag; TLS flags are in two sections. If it is set, flags and
 * environment variables are ignored.
 */
final class ConfigFile {

    /** The prefix that turns the keys of a section into flag names. */
    private static final Map<String, String> SECTIONS = Map.of("client-transport-security", "",
            "peer-transport-security",
            "peer-");

    private ConfigFile() {}

    /** Returns the equivalent flags; throws with a message for the user if the file is invalid. */
    static String[] flags(Path file) {
        JsonNode document;
        try {
            document = YamlReader.read(TextFile.readUtf8(file), null).object();
        } catch (IOException e) {
            throw new InvalidFlagException("--config-file: " + e.getMessage());
        } catch (StatusException | IllegalArgumentException e) {
            throw new InvalidFlagException("--config-file: " + file + " is not valid YAML: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
        List<String> flags = new ArrayList<>();
        document.forEachEntry((key, value) -> {
            String prefix = SECTIONS.get(key);
            if (prefix == null) {
                add(flags, key, value);
            } else if (!value.isNull()) {
                section(file, value).forEachEntry((part, given) -> add(flags, flag(prefix, part), given));
            }
        });
        if (flags.stream().anyMatch(flag -> flag.indexOf(0) >= 0)) {
            throw new InvalidFlagException("--config-file: " + file + ": a value contains a NUL character");
        }
        return flags.toArray(new String[0]);
    }

    private static String flag(String prefix, String part) {
        return part.startsWith("allowed-") ? (prefix.isEmpty() ? "client-" : prefix) + "cert-" + part : prefix + part;
    }

    private static JsonNode section(Path file, JsonNode value) {
        if (value.isObject()) {
            return value;
        }
        throw new InvalidFlagException("--config-file: " + file + ": expected a mapping, got " + text(value));
    }

    /** Keys with an empty value keep their default, as in etcd's sample file. */
    private static void add(List<String> flags, String flag, JsonNode value) {
        if (value.isArray()) {
            flags.add("--" + flag + "=" + String.join(",", value.valueStream().map(ConfigFile::text).toList()));
        } else if (!value.isNull() && !text(value).isEmpty()) {
            flags.add("--" + flag + "=" + text(value));
        }
    }

    private static String text(JsonNode value) {
        return value.isString() ? value.asString() : value.toString();
    }
}
