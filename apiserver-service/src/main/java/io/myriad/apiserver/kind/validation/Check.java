package io.myriad.apiserver.kind.validation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;
import io.myriad.api.difference.Difference;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;

/**
 * A value under validation, with its path and the list that collects errors. Checks of a missing value pass, except
 * for {@link #required}, so that a rule reads as one chain: {@code
 * check.at("name").required().named(Names::dns1123Label)}. After the first error about a value the rest of its chain
 * is skipped, because upstream reports one error for each mistake.
 */
public final class Check {
    /** What all checks of an object share. {@code old} is the stored object, or a missing node on a create. */
    private record Context(List<FieldError> errors, Features features, JsonNode old) {}

    private final Context context;
    /** The enclosing value; null for the root object. */
    private final @Nullable Check parent;
    /** The last path element: a field name, or a map key or list index, which paths show in brackets. */
    private final Object step;
    private final boolean bracketed;
    private final JsonNode value;
    private boolean failed;

    private Check(Context context, @Nullable Check parent, Object step, boolean bracketed,
            JsonNode value) {
        this.context = context;
        this.parent = parent;
        this.step = step;
        this.bracketed = bracketed;
        this.value = value;
    }

    /** Returns a check of the root object, whose path is empty. */
    public static Check of(JsonNode object, List<FieldError> errors, Features features) {
        return ofUpdate(object, MissingNode.getInstance(), errors, features);
    }

    /** Returns a check of a root object that replaces a stored one. */
    public static Check ofUpdate(JsonNode object, JsonNode old, List<FieldError> errors, Features features) {
        return new Check(new Context(errors, features, old), null, "", false, object);
    }

    /** Returns a check of a value whose rules are the same in all versions. */
    public static Check of(JsonNode value, List<FieldError> errors) {
        return of(value, errors, Features.LATEST);
    }

    public Features features() {
        return context.features;
    }

    /** Whether a feature is enabled in the server that validates. */
    public boolean has(Feature feature) {
        return context.features.isEnabled(feature);
    }

    /** Returns a check of a field. */
    public Check at(String field) {
        return new Check(context, this, field, false, value.path(field));
    }

    /** Returns a check of a nested field. */
    Check at(String first, String second) {
        return at(first).at(second);
    }

    /** Returns a check of a map entry. */
    public Check key(String key) {
        return new Check(context, this, key, true, value.path(key));
    }

    /** Returns a check of a list element. */
    public Check item(int index) {
        return new Check(context, this, index, true, value.path(index));
    }

    /** Applies a rule to every element of a list, in order. */
    public void items(Consumer<Check> rule) {
        for (int i = 0; i < value.size(); i++) {
            rule.accept(item(i));
        }
    }

    /** Reports a list with more than {@code max} elements; otherwise applies a rule to every element. */
    public void items(int max, Consumer<Check> rule) {
        if (tooMany(max).passed()) {
            items(rule);
        }
    }

    /** Applies a rule to every entry of a map, in order. Each path ends with the key in brackets. */
    public void entries(BiConsumer<String, Check> rule) {
        entries(Integer.MAX_VALUE, rule);
    }

    /** Applies a rule to every entry of a map, abbreviating keys longer than {@code shown} in the paths. */
    public void entries(int shown, BiConsumer<String, Check> rule) {
        for (String key : value.propertyNames()) {
            rule.accept(key, new Check(context, this, abbreviated(key, shown), true, value.path(key)));
        }
    }

    private static String abbreviated(String key, int shown) {
        int kept = shown - 3;
        return key.length() <= shown
                ? key
                : key.substring(0, (kept + 1) / 2) + "..." + key.substring(key.length() - kept / 2);
    }

    /** Whether the value is present and not null. */
    public boolean present() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Whether the value is Go's zero value: absent, empty, 0, false, or a struct of zero values. */
    public boolean zero() {
        return empty() || value.isNumber() && number() == 0 || value.isBoolean() && !isTrue()
                || value.isObject() && value.propertyNames().stream().allMatch(field -> at(field).zero());
    }

    /** Whether the value is absent or an empty string, list or map. */
    public boolean empty() {
        return !present() || value.isString() && value.stringValue().isEmpty()
                || value.isContainer() && value.isEmpty();
    }

    public JsonNode value() {
        return value;
    }

    /** Returns the value at this path in the stored object, for rules that accept what it already has (ratcheting). */
    public JsonNode old() {
        if (parent == null) {
            return context.old;
        }
        return step instanceof Integer index ? parent.old().path(index) : parent.old().path(step.toString());
    }

    /** Returns the field path, which is built only when an error needs it. */
    public String path() {
        if (parent == null) {
            return "";
        }
        String around = parent.path();
        return bracketed ? around + "[" + step + "]" : around.isEmpty() ? step.toString() : around + "." + step;
    }

    /** Returns the string value, or empty. */
    public String text() {
        return value.stringValue("");
    }

    /** Returns the integer value, or 0. */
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

    /** Requires a non-empty value. */
    public Check required() {
        return required("");
    }

    public Check required(String detail) {
        if (empty()) {
            add(FieldError.required(path(), detail));
        }
        return this;
    }

    /** Requires one of these strings, unless the value is empty. */
    public Check oneOf(String... supported) {
        return oneOf(List.of(supported));
    }

    public Check oneOf(Collection<String> supported) {
        if (!empty() && !supported.contains(text())) {
            add(FieldError.notSupported(path(), text(), supported));
        }
        return this;
    }

    /** Requires one of these strings if the field is present, even if empty. For upstream's pointer fields. */
    public Check oneOfWhenPresent(String... supported) {
        return present() ? oneOfAlways(supported) : this;
    }

    /** Requires one of these strings. As upstream, a missing value is reported as unsupported. */
    public Check oneOfAlways(String... supported) {
        if (!List.of(supported).contains(text())) {
            add(FieldError.notSupported(path(), text(), List.of(supported)));
        }
        return this;
    }

    /** Applies a rule of {@code io.myriad.api.value.Names}, unless the value is empty. */
    public Check named(Function<String, List<String>> rule) {
        return empty() ? this : matches(rule);
    }

    /** Like {@link #named}, but also validates an empty string. */
    public Check matches(Function<String, List<String>> rule) {
        if (present() && !failed) {
            for (String message : rule.apply(text())) {
                context.errors.add(FieldError.invalid(path(), text(), message));
                failed = true;
            }
        }
        return this;
    }

    /** Returns a check that treats an absent value as an empty string. For upstream's non-pointer fields. */
    public Check plain() {
        return present() ? this : on(StringNode.valueOf(""));
    }

    /** Requires a number of at least {@code min}. */
    public Check min(long min) {
        if (present() && value.isNumber() && number() < min) {
            invalid("must be greater than or equal to " + min);
        }
        return this;
    }

    /** Requires a number between {@code min} and {@code max}, inclusive. */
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

    /** Requires a non-negative quantity. */
    public Check quantity() {
        Quantity quantity = parsed();
        if (quantity != null && quantity.signum() < 0) {
            invalid("must be greater than or equal to 0");
        }
        return this;
    }

    /** Returns the quantity, or null if it is absent. The codecs have already rejected malformed quantities. */
    public @Nullable Quantity parsed() {
        return present() ? quantity(value) : null;
    }

    public static Quantity quantity(JsonNode value) {
        return Quantity.parse(value.isString() ? value.stringValue() : value.toString());
    }

    /** Requires that an immutable field equals its old value. */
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

    /**
     * Requires that an immutable field equals its old value. The error formats it as upstream's Go type {@code type}.
     */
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

    /** Requires unique keys among the elements, ignoring null keys. Duplicates are reported at {@code field}. */
    public Check unique(String field, Function<JsonNode, @Nullable String> keyOf) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < value.size(); i++) {
            String key = keyOf.apply(value.path(i));
            if (key != null && !seen.add(key)) {
                context.errors.add(FieldError.duplicate(item(i).path() + (field.isEmpty() ? "" : "." + field), key));
            }
        }
        return this;
    }

    /** Requires unique values of a string field among the elements, ignoring empty ones. */
    public Check uniqueBy(String field) {
        return unique(field, element -> {
            String text = element.path(field).stringValue("");
            return text.isEmpty() ? null : text;
        });
    }

    /** Requires exactly one of these fields; {@code none} reports the error if none is set. */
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

    /** Returns a check of another value under this path, for upstream errors whose path is not the value's real one. */
    public Check on(JsonNode other) {
        return new Check(context, parent, step, bracketed, other);
    }

    /** Returns a check of the same value that has not failed yet, to report several errors for one field. */
    public Check fresh() {
        return new Check(context, parent, step, bracketed, value);
    }

    /**
     * Reports an invalid key or value of this map under the map's own path, as upstream does, even after other errors.
     */
    public Check invalidKey(String shown, String detail) {
        failed = false;
        return add(FieldError.invalid(path(), shown, detail));
    }

    /** Applies a rule and joins all its messages into one error. */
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

    /** Adds an error, unless this check has already failed. */
    public Check add(FieldError error) {
        if (!failed) {
            failed = true;
            context.errors.add(error);
        }
        return this;
    }

    /** Whether this check has reported no error so far. */
    public boolean passed() {
        return !failed;
    }

    /** Returns the number of errors reported for the whole object so far. */
    public int errorCount() {
        return context.errors.size();
    }
}
