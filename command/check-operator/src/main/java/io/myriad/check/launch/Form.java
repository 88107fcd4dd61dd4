package io.myriad.check.launch;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A file of {@code NAME=VALUE} pairs in the encoding of a URL query, which the test library can write without a JSON library. */
final class Form {
    private final Map<String, List<String>> values = new LinkedHashMap<>();

    static Form read(Path file) throws IOException {
        Form form = new Form();
        Pattern.compile("&").splitAsStream(Files.readString(file)).map(pair -> pair.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> form.with(parts[0], URLDecoder.decode(parts[1], UTF_8)));
        return form;
    }

    void write(Path file) throws IOException {
        TextFile.replace(file, values.entrySet().stream()
                .flatMap(entry -> entry.getValue().stream()
                        .map(value -> entry.getKey() + "=" + URLEncoder.encode(value, UTF_8)))
                .collect(Collectors.joining("&")));
    }

    Form with(String name, Object value) {
        return withAll(name, List.of(value));
    }

    Form withAll(String name, Collection<?> more) {
        more.forEach(value -> values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value.toString()));
        return this;
    }

    List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    String text(String name, String defaultValue) {
        return all(name).isEmpty() ? defaultValue : all(name).getLast();
    }
}
