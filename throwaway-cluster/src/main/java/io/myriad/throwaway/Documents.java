package io.myriad.throwaway;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.DocumentVisitor;
import io.myriad.api.codec.document.JsonDocuments;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.terminal.UserError;

/** Parses the YAML or JSON documents of one text. */
final class Documents implements DocumentVisitor {
    private static final String HELM_SOURCE = "# Source: ";
    private static final Pattern LINE = Pattern.compile("line (\\d+): ");

    private final String file;
    private final boolean rendered;
    /** The template that Helm names before a rendered document, by the line from which on it applies. */
    private final NavigableMap<Integer, String> templates = new TreeMap<>(Map.of(0, ""));
    private final List<Map.Entry<Integer, JsonNode>> items = new ArrayList<>();
    private final List<Manifest> manifests = new ArrayList<>();

    private Documents(String file, String text, boolean rendered) {
        this.rendered = rendered;
        this.file = file;
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.startsWith(HELM_SOURCE)) {
                templates.put(number, line.substring(HELM_SOURCE.length()).strip());
            } else if (line.startsWith("---")) {
                templates.put(number, "");
            }
        }
    }

    /**
     * Returns the objects of a text, and those of its lists.
     *
     * @throws UserError with the file and the line, if it has anything else
     */
    static List<Manifest> parse(String file, String text) {
        return parse(file, text, false);
    }

    /** Like {@link #parse(String, String)}, for the output of Helm, which accepts duplicate keys. */
    static List<Manifest> parseRendered(String name, String text) {
        return parse(name, text, true);
    }

    private static List<Manifest> parse(String file, String joined, boolean rendered) {
        // Files that were joined keep their byte order marks.
        String text = joined.replace("\n\uFEFF", "\n");
        Documents documents = new Documents(file, text, rendered);
        try {
            if (JsonDocuments.isJson(text) && !text.contains("\n---")) {
                JsonDocuments.read(new StringReader(text), documents);
            } else {
                YamlReader.stream(new StringReader(text), documents);
            }
        } catch (JacksonException e) {
            throw new UserError(file + ":" + (e.getLocation() == null ? 1 : e.getLocation().getLineNr())
                    + ": truncated or invalid JSON; correct " + file, e);
        } catch (StatusException e) {
            String message = e.status().message();
            Matcher line = LINE.matcher(message);
            throw new UserError(
                    file + (line.find() ? ":" + line.group(1) + ": " + message.substring(line.end()) : ": " + message)
                            + "; correct " + file,
                    e);
        }
        return documents.manifests;
    }

    @Override
    public boolean refusesDuplicateKeys() {
        return !rendered;
    }

    @Override
    public void item(JsonNode item, int line) {
        items.add(Map.entry(line, item));
    }

    @Override
    public void document(JsonNode document, int line) {
        items.forEach(item -> document.withArrayProperty("items").add(item.getValue()));
        if (isList(document) && !items.isEmpty()) {
            items.forEach(item -> add(item.getValue(), item.getKey()));
        } else {
            add(document, line);
        }
        items.clear();
    }

    private static boolean isList(JsonNode document) {
        return document.has("items") && document.path("kind").stringValue("").endsWith("List");
    }

    private void add(JsonNode document, int line) {
        Place place = new Place(file, line, Objects.requireNonNull(templates.floorEntry(line)).getValue());
        if (isList(document)) {
            document.path("items").forEach(item -> add(item, line));
        } else if (document.path("apiVersion").isString() && document.path("kind").isString()
                && document.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove(List.of("resourceVersion", "managedFields", "uid"));
            manifests.add(new Manifest(place, document.asObject()));
        } else if (!rendered) { // Helm itself judges such a document when it deploys the chart.
            throw new UserError(place + ": the document has no apiVersion, kind or metadata" + invisible(document)
                    + "; correct " + file);
        }
    }

    /** Names a character that looks like a space, or like nothing, in a key. */
    private static String invisible(JsonNode document) {
        return (document.isString() ? document.asString() : String.join("", document.propertyNames())).codePoints()
                .filter(point -> point != ' '
                        && (Character.isSpaceChar(point) || Character.getType(point) == Character.FORMAT))
                .mapToObj(point -> ", but a key with the character U+%04X (%s)".formatted(point,
                        Character.getName(point)))
                .findFirst().orElse("");
    }
}
