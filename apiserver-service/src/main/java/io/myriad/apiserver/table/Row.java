package io.myriad.apiserver.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.selector.LabelSelector;

/** An object to be printed, with accessors that the cells of many kinds need. */
final class Row {
    static final String NONE = "<none>";
    static final String UNSET = "<unset>";

    private final ObjectView object;
    private final ObjectView metadata;
    private final Instant now;

    Row(ObjectView object, Instant now) {
        this.object = object;
        this.metadata = object.at("metadata");
        this.now = now;
    }

    Instant now() {
        return now;
    }

    String name() {
        return metadata.at("name").text();
    }

    /** Returns the value at a path, which may be absent. */
    ObjectView at(String... path) {
        ObjectView view = object;
        for (String name : path) {
            view = view.at(name);
        }
        return view;
    }

    /** Whether the value at a path is present and not null. */
    boolean has(String... path) {
        return at(path).isPresent();
    }

    /** Returns the string or formatted number at a path; empty if it is absent. */
    String text(String... path) {
        return at(path).text();
    }

    /** Returns the string at a path, or the default if it is absent or empty. */
    String textOr(String defaultValue, String... path) {
        String text = text(path);
        return text.isEmpty() ? defaultValue : text;
    }

    /** Returns the number at a path, 0 where there is none. */
    long integer(String... path) {
        return at(path).integer();
    }

    boolean flag(boolean defaultValue, String... path) {
        return at(path).flag(defaultValue);
    }

    /** Returns the formatted age of the object. */
    String age() {
        return Ages.since(metadata.at("creationTimestamp").text(), now);
    }

    /** Returns the formatted age of the timestamp at a path. */
    String since(String... path) {
        return Ages.since(text(path), now);
    }

    boolean isDeleted() { return metadata.at("deletionTimestamp").isPresent(); }

    /** Formats the string map at a path as {@code a=b,c=d}, sorted by key. */
    String labels(String... path) {
        Map<String, String> sorted = new TreeMap<>();
        at(path).entries((key, value) -> sorted.put(key, value.text()));
        StringBuilder text = new StringBuilder();
        sorted.forEach((key, value) -> text.append(text.isEmpty() ? "" : ",").append(key).append('=').append(value));
        return text.isEmpty() ? NONE : text.toString();
    }

    /** Formats the label selector at a path in selector syntax. */
    String selector(String... path) {
        try {
            String text = LabelSelector.of(at(path).tree()).toString();
            return text.isEmpty() ? NONE : text;
        } catch (StatusException e) {
            return "<error>";
        }
    }

    /** Maps each element of the list at a path to a string, and joins them with commas. */
    String join(Function<ObjectView, String> text, String... path) {
        List<String> texts = new ArrayList<>();
        at(path).forEach(element -> texts.add(text.apply(element)));
        return String.join(",", texts);
    }

    String containerNames(String... template) {
        return containers(template, "name");
    }

    String containerImages(String... template) {
        return containers(template, "image");
    }

    private String containers(String[] template, String field) {
        List<String> texts = new ArrayList<>();
        at(template).at("spec").at("containers").forEach(container -> texts.add(container.at(field).text()));
        return String.join(",", texts);
    }

    /** Returns the condition of a type, or null. */
    @Nullable
    ObjectView condition(String type) {
        return condition(at("status", "conditions"), type);
    }

    static @Nullable ObjectView condition(ObjectView conditions, String type) {
        for (ObjectView condition : conditions) {
            if (condition.at("type").text().equals(type)) {
                return condition;
            }
        }
        return null;
    }

    /** Whether the condition is present with status {@code True}. */
    boolean isTrue(String conditionType) {
        ObjectView condition = condition(conditionType);
        return condition != null && condition.at("status").text().equals("True");
    }

    /** Joins the first {@code shown} strings and appends the count of the remaining ones. */
    static String abbreviate(List<String> texts, int shown) {
        String text = String.join(",", texts.subList(0, Math.min(shown, texts.size())));
        return texts.size() > shown ? text + " + " + (texts.size() - shown) + " more..." : text;
    }
}
