package io.myriad.hollow.shell;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.program.Budget;

/**
 * A container as seen by a program inside it: its command, environment and user. API objects are read lazily and
 * charged to the budget. Not thread-safe.
 */
final class ContainerView {
    /** The entrypoint of the pause image. */
    static final String PAUSE = "pause";
    /** The search path that a typical image sets. */
    static final String IMAGE_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    /** The fixed work charged for reading an object from the API server, in addition to its size. */
    private static final int READ_WORK = 20_000;

    private record Source(boolean configMap, String name) {}

    final JsonNode pod;
    final JsonNode spec;
    final Budget budget;
    private final @Nullable ObjectSource objects;
    private final Budget.Holding memory;
    private final Map<Source, Map<String, byte[]>> sources = new HashMap<>();
    private @Nullable Map<String, String> environment;
    private @Nullable Map<String, String> serviceVariables;

    /** @param objects null if the view is shared by all pods with this spec, and has placeholders for what differs */
    ContainerView(@Nullable ObjectSource objects, JsonNode pod, JsonNode container, Budget budget) {
        this.objects = objects;
        this.budget = budget;
        this.memory = budget.hold();
        this.pod = pod;
        this.spec = container;
    }

    boolean isShared() { return objects == null; }

    String name() {
        return spec.path("name").asString("");
    }

    String namespace() {
        return pod.path("metadata").path("namespace").asString("");
    }

    String hostname() {
        String set = pod.path("spec").path("hostname").asString("");
        return isShared() ? Placeholder.PER_POD : set.isEmpty() ? pod.path("metadata").path("name").asString("") : set;
    }

    String workingDirectory() {
        return Invocation.absolute("/", spec.path("workingDir").asString(""));
    }

    /** Returns the name of a container's image without its registry, path and tag. */
    static String imageName(JsonNode container) {
        String image = container.path("image").asString("");
        return image.substring(image.lastIndexOf('/') + 1).split("[:@]", 2)[0];
    }

    /** Whether the image is busybox, whose files and user are known. */
    boolean isBusybox() {
        return imageName(spec).equals("busybox");
    }

    boolean hasStdin() {
        return spec.path("stdin").asBoolean(false) || spec.path("tty").asBoolean(false);
    }

    /**
     * Returns the command and arguments; empty if the container runs the unknown entrypoint of its image. With an open
     * stdin, that is assumed to be a shell.
     */
    List<String> command() {
        List<String> words = Stream.of("command", "args").flatMap(field -> spec.path(field).valueStream())
                .map(word -> word.asString("")).toList();
        if (words.isEmpty() && imageName(spec).equals(PAUSE)) {
            return List.of(PAUSE);
        }
        return words.isEmpty() && spec.path("stdin").asBoolean(false) ? List.of("sh") : expand(words);
    }

    /** Expands the {@code $(NAME)} references in texts. */
    List<String> expand(List<String> texts) {
        if (texts.isEmpty()) {
            return texts;
        }
        Map<String, String> variables = environment();
        VariableReferences references = new VariableReferences(budget);
        return texts.stream().map(text -> keep(references.expand(text, name -> variable(variables, name)))).toList();
    }

    /** Returns {@code runAsUser} or {@code runAsGroup}, or -1 if it is not set. */
    long securityId(String field) {
        return spec.path("securityContext").path(field)
                .asLong(pod.path("spec").path("securityContext").path(field).asLong(-1));
    }

    /** Returns the IDs of the user's groups, starting with the primary one. */
    List<Long> groups() {
        JsonNode context = pod.path("spec").path("securityContext");
        budget.spend(context.path("supplementalGroups").size());
        Stream<Long> others = Stream
                .concat(Stream.of(context.path("fsGroup")), context.path("supplementalGroups").valueStream())
                .filter(JsonNode::isNumber).map(JsonNode::asLong);
        return Stream.concat(Stream.of(Math.max(0, securityId("runAsGroup"))), others).distinct().toList();
    }

    // ---- environment

    /** Returns a copy of the variables in order of definition, without the {@linkplain #serviceVariables Services}. */
    Map<String, String> environment() {
        Map<String, String> known = environment;
        if (known == null) {
            known = readEnvironment();
            environment = known;
        }
        return new LinkedHashMap<>(known);
    }

    private Map<String, String> readEnvironment() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PATH", IMAGE_PATH);
        variables.put("HOSTNAME", hostname());
        variables.put("HOME", "/root");
        for (JsonNode from : spec.path("envFrom")) {
            String prefix = from.path("prefix").asString("");
            data(from.has("configMapRef"), from.path(from.has("configMapRef") ? "configMapRef" : "secretRef")
                    .path("name").asString(""))
                    .forEach((name, value) -> variables.put(keep(prefix + name), keep(text(value))));
        }
        VariableReferences references = new VariableReferences(budget);
        for (JsonNode variable : spec.path("env")) {
            String value = variable.has("valueFrom")
                    ? value(variable.path("valueFrom"))
                    : references.expand(variable.path("value").asString(""), name -> variable(variables, name));
            if (value != null) {
                variables.put(variable.path("name").asString(""), keep(value));
            }
        }
        return variables;
    }

    private @Nullable String variable(Map<String, String> defined, String name) {
        return defined.containsKey(name) ? defined.get(name) : ScriptText.isName(name) ? implicitVariable(name) : null;
    }

    /** Returns the value of a variable that {@link #environment} lacks, or null if it is unset. */
    @Nullable
    String implicitVariable(String name) {
        if (isShared()) {
            return spec.has("envFrom") || ServiceVariables.isPossible(name) ? Placeholder.PER_POD : null;
        }
        return ServiceVariables.isPossible(name) ? serviceVariables().get(name) : null;
    }

    /** Returns the variables for Services, which are read only when a command asks for them. */
    Map<String, String> serviceVariables() {
        Map<String, String> known = serviceVariables;
        if (known == null) {
            Map<String, String> variables = new TreeMap<>();
            if (objects != null) {
                budget.spend(2L * READ_WORK);
                boolean links = pod.path("spec").path("enableServiceLinks").asBoolean(true);
                Stream.concat(Stream.ofNullable(objects.service("default", "kubernetes")),
                        links ? objects.services(namespace()).stream() : Stream.empty())
                        .forEach(service -> ServiceVariables.of(service)
                                .forEach((name, value) -> variables.put(keep(name), keep(value))));
            }
            known = variables;
            serviceVariables = known;
        }
        return known;
    }

    /** Returns the address of the cluster's DNS Service, or empty. */
    String nameServer() {
        budget.spend(READ_WORK);
        JsonNode service = objects == null ? null : objects.service("kube-system", "kube-dns");
        return service == null ? "" : service.path("spec").path("clusterIP").asString("");
    }

    /** Charges for a text that is retained. */
    String keep(String text) {
        budget.spend(1 + text.length() / 16L);
        memory.add(Budget.bytes(text.length()));
        return text;
    }

    /** Resolves a {@code valueFrom} source. Returns null if it is optional and missing. */
    private @Nullable String value(JsonNode source) {
        if (source.has("fileKeyRef")) {
            return Placeholder.UNKNOWN;
        }
        if (isShared()) {
            return Placeholder.PER_POD;
        }
        for (String kind : new String[]{"configMapKeyRef", "secretKeyRef"}) {
            if (source.has(kind)) {
                JsonNode key = source.path(kind);
                byte[] value = data(kind.equals("configMapKeyRef"), key.path("name").asString(""))
                        .get(key.path("key").asString(""));
                return value == null ? null : text(value);
            }
        }
        return PodFields.value(pod, spec, source);
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }

    /** Returns the data of a ConfigMap or Secret; empty if it does not exist or the view is shared. */
    Map<String, byte[]> data(boolean configMap, String name) {
        return objects == null
                ? Map.of()
                : sources.computeIfAbsent(new Source(configMap, name), source -> read(objects, configMap, name));
    }

    private Map<String, byte[]> read(ObjectSource from, boolean configMap, String name) {
        budget.spend(READ_WORK);
        ObjectNode object = configMap ? from.configMap(namespace(), name) : from.secret(namespace(), name);
        Map<String, byte[]> data = new TreeMap<>();
        if (object != null) {
            object.path(configMap ? "binaryData" : "data")
                    .forEachEntry((key, value) -> data.put(key, Base64.getDecoder().decode(value.asString(""))));
            if (configMap) {
                object.path("data").forEachEntry((key, value) -> data.put(key, Sandbox.bytes(value.asString(""))));
            }
        }
        data.forEach((key, value) -> {
            budget.spend(value.length / 4);
            memory.add(Budget.bytes(key.length()) + value.length);
        });
        return data;
    }
}
