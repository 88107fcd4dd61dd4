package io.myriad.check.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The variables of the operator's container, as a kubelet resolves them. */
public final class Variables {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");
    /** The limit of Linux for one argument or variable. */
    private static final int CHARACTERS_MAX = 128 << 10;

    private final OperatorPod pod;
    private final Map<String, String> overrides;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, String> reasons = new LinkedHashMap<>();

    /** Resolves the variables. One that is among the overrides gets that value, also where others refer to it. */
    public Variables(OperatorPod pod, Map<String, String> overrides) {
        this.pod = pod;
        this.overrides = overrides;
        pod.container().path("envFrom").forEach(this::addAll);
        pod.container().path("env").forEach(this::add);
    }

    private void addAll(JsonNode source) {
        boolean secret = source.hasNonNull("secretRef");
        String kind = secret ? OperatorPod.SECRET : OperatorPod.CONFIG_MAP;
        String name = source.path(secret ? "secretRef" : "configMapRef").path("name").stringValue("");
        pod.data(kind, name).ifPresentOrElse(
                data -> data.forEach((key, value) -> define(source.path("prefix").stringValue("") + key,
                        new String(value, UTF_8))),
                () -> reasons.put("those of " + kind + " " + name, "not in the manifests"));
    }

    private void add(JsonNode variable) {
        String name = variable.path("name").stringValue("");
        JsonNode source = variable.path("valueFrom");
        boolean secret = source.hasNonNull("secretKeyRef");
        if (source.isEmpty()) {
            define(name, expand(variable.path("value").stringValue("")));
        } else if (secret || source.hasNonNull("configMapKeyRef")) {
            String kind = secret ? OperatorPod.SECRET : OperatorPod.CONFIG_MAP;
            JsonNode reference = source.path(secret ? "secretKeyRef" : "configMapKeyRef");
            String object = reference.path("name").stringValue("");
            String key = reference.path("key").stringValue("");
            Optional<String> value = pod.data(kind, object).map(data -> data.get(key))
                    .map(bytes -> new String(bytes, UTF_8));
            boolean optional = reference.path("optional").asBoolean(false);
            if (value.isPresent() || !optional || !values.containsKey(name)) {
                defineOrLeaveOut(name, value, (optional ? "optional; " : "") + "the manifests have no " + kind + " "
                        + object + " with the key " + key);
            }
        } else {
            defineOrLeaveOut(name, pod.downwardValue(source), "only a pod on a node has its value");
        }
    }

    private void defineOrLeaveOut(String name, Optional<String> value, String reason) {
        value.or(() -> Optional.ofNullable(overrides.get(name))).ifPresentOrElse(found -> define(name, found),
                () -> leaveOut(name, reason));
    }

    private void define(String name, String value) {
        String used = overrides.getOrDefault(name, value);
        values.put(name, used);
        reasons.remove(name);
        if (used.contains("\0") || used.length() > CHARACTERS_MAX) {
            leaveOut(name, "its value is binary or too long");
        } else if (!used.equals(value)) {
            reasons.put(name, "replaced by your environment or by the check");
        }
    }

    /** Removes a variable. */
    public void leaveOut(String name, String reason) {
        values.remove(name);
        reasons.put(name, reason);
    }

    /** Replaces each {@code $(NAME)} of a defined variable, and each {@code $$} by a dollar sign. */
    public String expand(String text) {
        StringBuilder expanded = new StringBuilder();
        Matcher found = REFERENCE.matcher(text);
        while (found.find()) {
            found.appendReplacement(expanded, Matcher
                    .quoteReplacement(
                            found.group(1) == null ? "$" : values.getOrDefault(found.group(1), found.group())));
            if (expanded.length() > CHARACTERS_MAX) {
                throw new UserError("a variable or argument of the operator's container expands to more than "
                        + (CHARACTERS_MAX >> 10) + " KiB; shorten it");
            }
        }
        return found.appendTail(expanded).toString();
    }

    public Map<String, String> values() {
        return new LinkedHashMap<>(values);
    }

    /** Returns the variables that do not have the container's value, each with the reason and without a value. */
    public List<String> leftOut() {
        return reasons.entrySet().stream().map(entry -> entry.getKey() + " (" + entry.getValue() + ")").toList();
    }
}
