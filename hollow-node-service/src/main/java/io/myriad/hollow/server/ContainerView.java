package io.myriad.hollow.server;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.shell.ContainerContent;
import io.myriad.hollow.shell.PodFields;
import io.myriad.hollow.shell.VariableReferences;

/**
 * A container as seen by a program inside it: its environment, and the files from its ConfigMaps, Secrets and the
 * downward API. These are read lazily from the API server and charged to the program's budget. Not thread-safe.
 */
final class ContainerView implements ContainerContent {
    /** The fixed work charged for reading an object from the API server, in addition to its size. */
    private static final int READ_WORK = 20_000;

    private record Source(boolean configMap, String name) {}

    private final PodReader objects;
    private final Budget budget;
    private final Budget.Holding memory;
    private final List<String> mounts;
    private final Map<Source, Map<String, byte[]>> sources = new HashMap<>();
    private final JsonNode pod;
    private final JsonNode container;
    private final String namespace;
    private @Nullable Map<String, String> environment;
    private @Nullable SortedMap<String, byte[]> files;

    ContainerView(PodReader objects, JsonNode pod, JsonNode container, Budget budget) {
        this.objects = objects;
        this.budget = budget;
        this.memory = budget.hold();
        this.mounts = ContainerContent.mounts(container);
        this.pod = pod;
        this.container = container;
        this.namespace = pod.path("metadata").path("namespace").asString("");
    }

    @Override
    public String hostname() {
        String set = pod.path("spec").path("hostname").asString("");
        return set.isEmpty() ? pod.path("metadata").path("name").asString("") : set;
    }

    // ---- environment

    @Override
    public Map<String, String> environment() {
        Map<String, String> known = environment;
        if (known == null) {
            known = readEnvironment();
            environment = known;
        }
        return new LinkedHashMap<>(known); // a copy, since programs modify their environment
    }

    private Map<String, String> readEnvironment() {
        Map<String, String> variables = new LinkedHashMap<>(IMAGE_VARIABLES);
        variables.put(HOSTNAME, hostname());
        for (JsonNode from : container.path("envFrom")) {
            String prefix = from.path("prefix").asString("");
            data(from.has("configMapRef"), from.path(from.has("configMapRef") ? "configMapRef" : "secretRef")
                    .path("name").asString(""))
                    .forEach((name, value) -> variables.put(keep(prefix + name), keep(text(value))));
        }
        VariableReferences references = new VariableReferences(budget);
        for (JsonNode variable : container.path("env")) {
            String value = variable.has("valueFrom")
                    ? value(variable.path("valueFrom"))
                    : references.expand(variable.path("value").asString(""), variables);
            if (value != null) {
                variables.put(variable.path("name").asString(""), keep(value));
            }
        }
        return variables;
    }

    private String keep(String text) {
        budget.spend(1 + text.length() / 16L);
        memory.add(Budget.bytes(text.length()));
        return text;
    }

    /** Resolves a {@code valueFrom} source. Returns null if it is optional and missing. */
    private @Nullable String value(JsonNode source) {
        for (String kind : new String[]{"configMapKeyRef", "secretKeyRef"}) {
            if (source.has(kind)) {
                JsonNode key = source.path(kind);
                byte[] value = data(kind.equals("configMapKeyRef"), key.path("name").asString(""))
                        .get(key.path("key").asString(""));
                return value == null ? null : text(value);
            }
        }
        return PodFields.value(pod, container, source);
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }

    @Override
    public boolean hides(String variable) {
        return false;
    }

    // ---- files

    @Override
    public List<String> mounts() {
        return mounts;
    }

    @Override
    public SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> known = files;
        if (known == null) {
            known = new TreeMap<>();
            known.put("/etc/hostname", (hostname() + "\n").getBytes(StandardCharsets.UTF_8));
            for (JsonNode mount : container.path("volumeMounts")) {
                mount(mount, known);
            }
            files = known;
        }
        return known;
    }

    private void mount(JsonNode mount, SortedMap<String, byte[]> into) {
        String path = ContainerContent.withoutTrailingSlashes(mount.path("mountPath").asString(""));
        String part = mount.path("subPath").asString("");
        Map<String, byte[]> content = new TreeMap<>();
        for (JsonNode volume : pod.path("spec").path("volumes")) {
            budget.spend(1);
            if (volume.path("name").asString("").equals(mount.path("name").asString(""))) {
                fill(volume, content);
                volume.path("projected").path("sources").forEach(source -> fill(source, content));
            }
        }
        if (content.containsKey(part)) {
            into.put(path, content.get(part));
            return;
        }
        into.put(path + "/", new byte[0]);
        content.forEach((name, bytes) -> {
            if (part.isEmpty() || name.startsWith(part + "/")) {
                into.put(keep(path + "/" + (part.isEmpty() ? name : name.substring(part.length() + 1))), bytes);
            }
        });
    }

    private void fill(JsonNode source, Map<String, byte[]> content) {
        budget.spend(1);
        for (String kind : new String[]{"configMap", "secret"}) {
            JsonNode from = source.path(kind);
            if (!from.isObject()) {
                continue;
            }
            String name = from.path("secretName").asString(from.path("name").asString(""));
            Map<String, byte[]> data = data(kind.equals("configMap"), name);
            budget.spend(1L + data.size() + from.path("items").size());
            if (from.path("items").isEmpty()) {
                content.putAll(data);
            }
            for (JsonNode item : from.path("items")) {
                byte[] value = data.get(item.path("key").asString(""));
                if (value != null) {
                    content.put(item.path("path").asString(""), value);
                }
            }
        }
        for (JsonNode item : source.path("downwardAPI").path("items")) {
            content.put(item.path("path").asString(""),
                    keep(PodFields.value(pod, container, item)).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Returns the data of a ConfigMap or Secret; empty if it does not exist. */
    private Map<String, byte[]> data(boolean configMap, String name) {
        return sources.computeIfAbsent(new Source(configMap, name), source -> read(configMap, name));
    }

    private Map<String, byte[]> read(boolean configMap, String name) {
        budget.spend(READ_WORK);
        ObjectNode object = configMap ? objects.configMap(namespace, name) : objects.secret(namespace, name);
        Map<String, byte[]> data = new TreeMap<>();
        if (object != null) {
            object.path(configMap ? "binaryData" : "data")
                    .forEachEntry((key, value) -> data.put(key, Base64.getDecoder().decode(value.asString(""))));
            if (configMap) {
                object.path("data")
                        .forEachEntry(
                                (key, value) -> data.put(key, value.asString("").getBytes(StandardCharsets.UTF_8)));
            }
        }
        data.forEach((key, value) -> {
            budget.spend(value.length / 4);
            memory.add(Budget.bytes(key.length()) + value.length);
        });
        return data;
    }
}
