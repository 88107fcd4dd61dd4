package io.myriad.apiserver.kind.validation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;
import io.myriad.api.difference.Difference;
import io.myriad.api.value.Quantity;

/**
 * A value under validation, with its path and the list that collects errors. Checks of a missing value pass, except
 * for {@link #required}, so that a rule reads as one chain: {@code
 * check.at("name").required().named(Names::dns1123Label)}. After the first error about a value the rest of its chain
 * is skipped, because upstream reports one error for each mistake.
 */
public final class Check {
    private final List<FieldError> errors;
    /** The enclosing value; null for the root object. */
    private final @Nullable Check parent;
    /** The last path element: a field name, or a map key or list index, which paths show in brackets. */
    private final Object step;
    private final boolean bracketed;
    private final JsonNode value;
    private boolean failed;

    private Check(List<FieldError> errors, @Nullable Check parent, Object step, boolean bracketed, JsonNode value) {
        this.errors = errors;
        this.parent = parent;
        this.step = step;
        this.bracketed = bracketed;
        this.value = value;
    }

    /** The whole object; paths start without a dot. */
    public static Check of(JsonNode object, List<FieldError> errors) {
        return new Check(errors, null, "", false, object);
    }

    /** The value of a field. */
    public Check at(String field) {
        return new Check(errors, this, field, false, value.path(field));
    }

    /** Returns a check of a nested field. */
    Check at(String first, String second) {
        return at(first).at(second);
    }

    /** The value of a map's key. */
    public Check key(String key) {
        return new Check(errors, this, key, true, value.path(key));
    }

    /** An element of a list. */
    public Check item(int index) {
        return new Check(errors, this, index, true, value.path(index));
    }

    /** Every element of a list, in order. */
    public void items(Consumer<Check> rule) {
        for (int i = 0; i < value.size(); i++) {
            rule.accept(item(i));
        }
    }

    /** Every element of a list that is not too long; the elements of a longer one are not looked at. */
    public void items(int max, Consumer<Check> rule) {
        if (tooMany(max).passed()) {
            items(rule);
        }
    }

    /** Every entry of a map, in order; the check's path ends in the key in brackets. */
    public void entries(java.util.function.BiConsumer<String, Check> rule) {
        entries(Integer.MAX_VALUE, rule);
    }

    /** The same, with the middle of keys that are longer than {@code shown} left out of the path. */
    public void entries(int shown, java.util.function.BiConsumer<String, Check> rule) {
        for (String key : value.propertyNames()) {
            rule.accept(key, new Check(errors, this, abbreviated(key, shown), true, value.path(key)));
        }
    }

    private static String abbreviated(String key, int shown) {
        int kept = shown - 3;
        return key.length() <= shown
                ? key
                : key.substring(0, (kept + 1) / 2) + "..." + key.substring(key.length() - kept / 2);
    }

    /** Whether there is a value: not absent, not null. */
    public boolean present() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Whether there is nothing but what Go gives to fields that are not sent: empty texts, 0, false. */
    public boolean zero() {
        return empty() || value.isNumber() && number() == 0 || value.isBoolean() && !isTrue()
                || value.isObject() && value.propertyNames().stream().allMatch(field -> at(field).zero());
    }

    /** Whether there is nothing, or only an empty text, list or map. */
    public boolean empty() {
        return !present() || value.isString() && value.stringValue().isEmpty()
                || value.isContainer() && value.isEmpty();
    }

    public JsonNode value() {
        return value;
    }

    /** The path of the value, put together when there is something to say about it. */
    public String path() {
        if (parent == null) {
            return "";
        }
        String around = parent.path();
        return bracketed ? around + "[" + step + "]" : around.isEmpty() ? step.toString() : around + "." + step;
    }

    /** The text, or empty. */
    public String text() {
        return value.stringValue("");
    }

    /** The whole number, or 0. */
    public long number() {
        return value.longValue(0);
    }

    public boolean isTrue() { return value.booleanValue(false); }

    public boolean is(String text) {
        return text().equals(text);
    }

    public int size() {
        return value.size();
    }

    /** There must be something. */
    public Check required() {
        return required("");
    }

    public Check required(String detail) {
        if (empty()) {
            add(FieldError.required(path(), detail));
        }
        return this;
    }

    /** One of these texts, when there is any. */
    public Check oneOf(String... supported) {
        return oneOf(List.of(supported));
    }

    public Check oneOf(Collection<String> supported) {
        if (!empty() && !supported.contains(text())) {
            add(FieldError.notSupported(path(), text(), supported));
        }
        return this;
    }

    /** One of these texts, for fields that upstream keeps as pointers: an empty text is one too. */
    public Check oneOfWhenPresent(String... supported) {
        return present() ? oneOfAlways(supported) : this;
    }

    /** One of these texts, and there must be one. Upstream says of a missing one that it is not supported. */
    public Check oneOfAlways(String... supported) {
        if (!List.of(supported).contains(text())) {
            add(FieldError.notSupported(path(), text(), List.of(supported)));
        }
        return this;
    }

    /** A rule of {@code io.myriad.api.value.Names}, for texts that are not empty. */
    public Check named(Function<String, List<String>> rule) {
        return empty() ? this : matches(rule);
    }

    /** As {@link #named}, for empty texts too. */
    public Check matches(Function<String, List<String>> rule) {
        if (present() && !failed) {
            for (String message : rule.apply(text())) {
                errors.add(FieldError.invalid(path(), text(), message));
                failed = true;
            }
        }
        return this;
    }

    /** The same place, where no text is an empty one: for fields that upstream keeps as plain values. */
    public Check plain() {
        return present() ? this : on(StringNode.valueOf(""));
    }

    /** At least this number. */
    public Check min(long min) {
        if (present() && value.isNumber() && number() < min) {
            invalid("must be greater than or equal to " + min);
        }
        return this;
    }

    /** Between these numbers, both included. */
    public Check range(long min, long max) {
        if (present() && value.isNumber() && (number() < min || number() > max)) {
            invalid("must be between " + min + " and " + max + ", inclusive");
        }
        return this;
    }

    public Check maxLength(int length) {
        if (present() && text().length() > length) {
            add(FieldError.tooLong(path(), length));
        }
        return this;
    }

    /** A quantity that is not negative. */
    public Check quantity() {
        Quantity quantity = parsed();
        if (quantity != null && quantity.signum() < 0) {
            invalid("must be greater than or equal to 0");
        }
        return this;
    }

    /** The quantity, or null when there is none. The codecs have refused texts that are none. */
    public @Nullable Quantity parsed() {
        return present() ? quantity(value) : null;
    }

    public static Quantity quantity(JsonNode value) {
        return Quantity.parse(value.isString() ? value.stringValue() : value.toString());
    }

    /** The same as in the old object. */
    public Check unchanged(JsonNode old) {
        return unchanged(old, "field is immutable");
    }

    public Check unchanged(JsonNode old, String detail) {
        if (differs(old)) {
            add(FieldError.invalid(path(), value.isString()
                    ? value.stringValue()
                    : present()
                            ? value
                            : old.isString() ? "" : NullNode.getInstance(),
                    detail));
        }
        return this;
    }

    /** The same of a value that errors show as upstream's type of this name. */
    public Check unchanged(String type, JsonNode old) {
        if (differs(old)) {
            add(FieldError.invalid(path(), Difference.shown(type, value), "field is immutable"));
        }
        return this;
    }

    private boolean differs(JsonNode old) {
        return !(emptyValue(value) && emptyValue(old)) && !old.equals(value);
    }

    /** Whether a value is absent or would be omitted on serialization. An empty object counts as present. */
    private static boolean emptyValue(JsonNode value) {
        return value.isMissingNode() || value.isNull() || value.isArray() && value.isEmpty()
                || value.isString() && value.stringValue().isEmpty();
    }

    /** No two elements with the same key; keys that are null do not count. The error is at the element's {@code field}. */
    public Check unique(String field, Function<JsonNode, @Nullable String> keyOf) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < value.size(); i++) {
            String key = keyOf.apply(value.path(i));
            if (key != null && !seen.add(key)) {
                errors.add(FieldError.duplicate(item(i).path() + (field.isEmpty() ? "" : "." + field), key));
            }
        }
        return this;
    }

    /** No two elements with the same text in a field; empty texts do not count. */
    public Check uniqueBy(String field) {
        return unique(field, element -> {
            String text = element.path(field).stringValue("");
            return text.isEmpty() ? null : text;
        });
    }

    /** Exactly one of these fields; {@code none} and {@code several} say what is wrong otherwise. */
    public Check exactlyOne(List<String> fields, Consumer<Check> none) {
        List<String> found = new ArrayList<>();
        for (String field : fields) {
            if (value.hasNonNull(field)) {
                found.add(field);
            }
        }
        if (found.isEmpty()) {
            none.accept(this);
        }
        for (int i = 1; i < found.size(); i++) {
            at(found.get(i)).forbidden("may not specify more than 1 of " + String.join(", ", fields));
        }
        return this;
    }

    /** This place's path over another value: where upstream's errors name a place that holds something else. */
    public Check on(JsonNode other) {
        return new Check(errors, parent, step, bracketed, other);
    }

    /** The same place without what was found there: for several errors about one place. */
    public Check fresh() {
        return new Check(errors, parent, step, bracketed, value);
    }

    /** Reports a key or value of the map at this place, which upstream names by the map alone, for each rule. */
    public Check invalidKey(String shown, String detail) {
        failed = false;
        return add(FieldError.invalid(path(), shown, detail));
    }

    /** Reports all problems of a text as one error. */
    public Check joined(Function<String, List<String>> rule, String separator) {
        List<String> problems = empty() ? List.of() : rule.apply(text());
        return problems.isEmpty() ? this : invalid(String.join(separator, problems));
    }

    public Check invalid(String detail) {
        Object shown = !present() ? "" : value.isString() ? value.stringValue() : value;
        return add(FieldError.invalid(path(), shown, detail));
    }

    public Check forbidden(String detail) {
        return add(FieldError.forbidden(path(), detail));
    }

    public Check duplicate() {
        return add(FieldError.duplicate(path(), text()));
    }

    public Check notFound() {
        return add(FieldError.notFound(path(), text()));
    }

    public Check tooMany(int max) {
        if (value.size() > max) {
            add(FieldError.tooMany(path(), value.size(), max));
        }
        return this;
    }

    /** Adds an error, unless this check has found one already. */
    public Check add(FieldError error) {
        if (!failed) {
            failed = true;
            errors.add(error);
        }
        return this;
    }

    /** Whether this check has found nothing so far. */
    public boolean passed() {
        return !failed;
    }

    /** How many errors there are in the whole object. */
    public int errorCount() {
        return errors.size();
    }
}
