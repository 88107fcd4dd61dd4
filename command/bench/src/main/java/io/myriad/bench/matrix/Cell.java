package io.myriad.bench.matrix;

import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.bench.Fields;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Selection;

/** One kind of request: a verb, its object or path, an encoding, and the servers' configuration. */
public final class Cell {

    /** The verbs, each with the fields that it has besides the common ones. */
    enum Verb {
        CREATE(""),
        GET("path accept"),
        UPDATE("status"),
        JSON_PATCH("status"),
        MERGE_PATCH("status"),
        STRATEGIC_PATCH("status"),
        APPLY(""),
        DELETE(""),
        DELETECOLLECTION(""),
        LIST("limit labelSelector fieldSelector"),
        WATCH("");

        private final String fields;

        Verb(String fields) {
            this.fields = fields;
        }
    }

    /** The encodings of responses. Whole objects are sent as protobuf too, or else as JSON. */
    enum Format {
        JSON(ApiRequest.JSON),
        PROTOBUF(ApiRequest.PROTOBUF),
        TABLE(ApiRequest.TABLE);

        private final String accept;

        Format(String accept) {
            this.accept = accept;
        }
    }

    /** The switches of a cell. */
    enum Option {
        /** The write goes to the status subresource. */
        STATUS,
        /** The client accepts compressed responses. */
        GZIP,
        /** The client is a service account, instead of an administrator with a certificate. */
        TOKEN,
        AUDIT,
        WEBHOOK,
        POLICY
    }

    private static final int MAX_LIMIT = 100_000;

    private final Verb verb;
    private final Format format;
    private final Set<Option> options = EnumSet.noneOf(Option.class);
    private final Optional<Sample> sample;
    private final String path;
    private final String accept;
    private final int limit;
    private final Selection selection;

    private Cell(Verb verb, Fields fields, Map<String, Sample> samples) {
        this.verb = verb;
        format = fields.choice("format", Format.values(), "json");
        Stream.of(Option.values()).filter(option -> fields.flag(Fields.key(option))).forEach(options::add);
        sample = Optional.ofNullable(samples.get(fields.text("object", "")));
        path = fields.text("path", "");
        accept = fields.text("accept", format.accept);
        limit = fields.number("limit", 0, MAX_LIMIT);
        selection = new Selection(fields.text("labelSelector", ""), fields.text("fieldSelector", ""), false);
    }

    /** @param prefix the cell's place in the file, for errors */
    static Cell of(JsonNode tree, String prefix, Map<String, Sample> samples) {
        Verb verb = new Fields(tree, prefix, Set.copyOf(tree.propertyNames())).choice("verb", Verb.values(), "");
        Fields fields = new Fields(tree, prefix,
                Set.of(("verb object format gzip token audit webhook policy " + verb.fields).strip().split(" ", -1)));
        Cell cell = new Cell(verb, fields, samples);
        if (tree.has("path") ? !cell.path.startsWith("/") || tree.has("object") : cell.sample.isEmpty()) {
            throw fields.invalid("object",
                    "must be one of " + new TreeSet<>(samples.keySet()) + ", unless a get has a path such as /api");
        }
        if (cell.has(Option.STATUS) && cell.sample().statusChange().isEmpty()) {
            throw fields.invalid("status", "needs an object with a statusChange");
        }
        if ((cell.has(Option.WEBHOOK) || cell.has(Option.POLICY)) && (verb == Verb.GET || verb == Verb.LIST)) {
            throw fields.invalid("verb", "must write, since reads do not pass a webhook or policy");
        }
        return cell;
    }

    /** Returns a description such as {@code update lease, protobuf, token}. */
    String name() {
        Stream<String> request = Stream.of(
                Fields.key(verb) + " " + sample.map(Sample::name).orElse(path) + (has(Option.STATUS) ? "/status" : ""),
                selection.labelSelector(), selection.fieldSelector(), limit == 0 ? "" : "pages of " + limit,
                Fields.key(format));
        return Stream.concat(request, options.stream().filter(option -> option != Option.STATUS).map(Fields::key))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }

    Verb verb() {
        return verb;
    }

    Format format() {
        return format;
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    /** Returns the object of a cell that has no path. */
    Sample sample() {
        return sample.orElseThrow();
    }

    /** Returns the path to get; empty if the cell has an object. */
    String path() {
        return path;
    }

    String accept() {
        return accept;
    }

    /** Returns the size of a list's pages; 0 for one response. */
    int limit() {
        return limit;
    }

    Selection selection() {
        return selection;
    }
}
