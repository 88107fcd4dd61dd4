package io.myriad.importer.source;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.YamlReader;
import io.myriad.cli.error.UserError;
import io.myriad.files.FileErrors;
import io.myriad.importer.copy.Notes;

/** Reads a file or a directory tree of YAML and JSON documents. */
public final class Dump {
    private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(json|jsonl|yaml|yml)(\\.gz)?");
    private static final Pattern YAML_LINE = Pattern.compile("line (\\d+): ");
    /** Reads one value of a stream at a time. */
    private static final JsonMapper JSON = JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private Dump() {}

    /**
     * Reads all objects.
     *
     * @throws UserError with file and line, if a file is truncated or cannot be parsed
     */
    public static void read(Path path, ObjectSink sink, Notes notes) throws IOException {
        for (Path file : files(path)) {
            String name = String.valueOf(file.getFileName());
            if (file.equals(path) || (EXTENSION.matcher(name).matches() && !name.startsWith("."))) {
                try (InputStream in = Files.newInputStream(file)) {
                    read(file.toString(), in, sink, notes);
                }
            } else {
                notes.leftOut("files that are neither YAML nor JSON", file.toString());
            }
        }
    }

    static void read(String file, InputStream in, ObjectSink sink, Notes notes) {
        DumpText text = new DumpText(file, in);
        DumpDocuments documents = new DumpDocuments(file, sink, notes);
        // The parsers' own messages quote the input, which may be a Secret's value.
        try {
            if (text.isJson()) {
                readJson(text, documents);
            } else {
                YamlReader.stream(text, documents);
            }
        } catch (JacksonException e) {
            throw invalid(file + ":" + (e.getLocation() == null ? text.line() : e.getLocation().getLineNr()), "JSON");
        } catch (StatusException e) {
            Matcher line = YAML_LINE.matcher(e.status().message());
            throw invalid(file + ":" + (line.find() ? line.group(1) : text.line()), "YAML");
        }
    }

    private static List<Path> files(Path path) throws IOException {
        try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(FileErrors.describe(Objects.requireNonNull(e.getCause())), e);
        }
    }

    private static UserError invalid(String place, String format) {
        return new UserError(
                place + ": truncated or invalid " + format + "; correct the file, or create the dump again");
    }

    private static void readJson(Reader text, DocumentVisitor visitor) {
        try (JsonParser parser = JSON.createParser(text)) {
            while (parser.nextToken() != null) {
                int line = parser.currentTokenLocation().getLineNr();
                visitor.document(
                        parser.isExpectedStartObjectToken() ? readObject(parser, visitor) : JSON.readTree(parser),
                        line);
            }
        }
    }

    private static ObjectNode readObject(JsonParser parser, DocumentVisitor visitor) {
        ObjectNode document = JSON.createObjectNode();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            if (parser.nextToken() == JsonToken.START_ARRAY && name.equals("items")) {
                document.putArray(name);
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    int line = parser.currentTokenLocation().getLineNr();
                    visitor.item(JSON.readTree(parser), line);
                }
            } else {
                document.set(name, JSON.readTree(parser));
            }
        }
        return document;
    }
}
