package io.myriad.hollow.command;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.preflight.Busybox;
import io.myriad.hollow.preflight.Image;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.process.ContainerInfo;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.syntax.ScriptText;
import io.myriad.model.simulation.Imported;

/**
 * A container as seen by a program inside it: its command, environment and user. API objects are read lazily and
 * charged to the budget. Not thread-safe.
 */
final class ContainerView implements ContainerInfo {
    /** The entrypoint of the pause image. */
    static final String PAUSE = "pause";

    /** The fixed work charged for reading an object from the API server, in addition to its size. */
    private static final int READ_WORK = 20_000;

    /** The first arguments that an entrypoint would run as a program, rather than take for a subcommand. */
    private static final Pattern PROGRAM = Pattern.compile("sleep|pause|(/usr)?/bin/[^/]+");
    private static final Pattern SHELL = Pattern.compile("(ba|da|a)?sh");

    private record Source(boolean configMap, String name) {}

    final JsonNode pod;
    final JsonNode spec;
    final Image image;
    final Budget budget;
    private final @Nullable ObjectSource objects;
    private final Budget.Holding memory;
    private final Map<Source, Map<String, byte[]>> sources = new HashMap<>();
    private final Set<Source> placeholders = new HashSet<>();
    private final Set<Source> absent = new HashSet<>();
    private @Nullable Map<String, String> declared;
    /** Whether {@code envFrom} names an object whose keys are unknown. */
    private boolean hasUnknownVariables;
    private @Nullable Map<String, String> serviceVariables;

    /** @param objects null if the view is shared by all pods with this spec, and has placeholders for what differs */
    ContainerView(@Nullable ObjectSource objects, JsonNode pod, JsonNode container, Budget budget) {
        this.objects = objects;
        this.budget = budget;
        this.memory = budget.hold();
        this.pod = pod;
        this.spec = container;
        this.image = Image.of(container);
    }

    @Override
    public boolean isShared() { return objects == null; }

    String name() {
        return spec.path("name").asString("");
    }

    String namespace() {
        return pod.path("metadata").path("namespace").asString("");
    }

    @Override
    public String hostname() {
        String set = pod.path("spec").path("hostname").asString("");
        return isShared() ? Placeholder.PER_POD : set.isEmpty() ? pod.path("metadata").path("name").asString("") : set;
    }

    @Override
    public String workingDirectory() {
        return FilePaths.absolute("/", spec.path("workingDir").asString(""));
    }

    @Override
    public boolean hasUnknownWorkingDirectory() {
        return image == Image.UNKNOWN && !spec.has("workingDir");
    }

    @Override
    public boolean hasReadOnlyRoot() {
        return spec.path("securityContext").path("readOnlyRootFilesystem").asBoolean(false);
    }

    @Override
    public boolean isBusybox() { return image == Image.BUSYBOX; }

    @Override
    public boolean isOfficialBusybox() { return Image.isOfficialBusybox(spec); }

    @Override
    public boolean hasUnknownImage() {
        return image == Image.UNKNOWN;
    }

    @Override
    public boolean lacksProgram(String name, Supplier<@Nullable String> searchPath) {
        return isBusybox() && !Busybox.has(name) && !spec.has("envFrom") && Image.PATH.equals(searchPath.get())
                && spec.path("volumeMounts").valueStream()
                        .noneMatch(mount -> mount.path("mountPath").asString("").matches("/(usr|s?bin)(/.*)?"));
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
        if (words.isEmpty() && Image.shortName(spec).equals(PAUSE)) {
            return List.of(PAUSE);
        }
        return words.isEmpty() && spec.path("stdin").asBoolean(false) ? List.of("sh") : expand(words);
    }

    /** Whether the {@link #command} may be only the arguments of an unknown entrypoint, as in {@code args: [test]}. */
    boolean mayHaveEntrypoint() {
        JsonNode arguments = spec.path("args");
        String first = arguments.path(0).asString("");
        return image == Image.UNKNOWN && spec.path("command").isEmpty() && !arguments.isEmpty()
                && !PROGRAM.matcher(first).matches()
                && !(SHELL.matcher(first).matches() && (arguments.size() > 1 || hasStdin()));
    }

    /** Expands the command of a probe, for which a kubelet knows only the literal values in {@code env}. */
    List<String> expandLiterals(List<String> texts) {
        Map<String, String> literals = new HashMap<>();
        budget.spend(spec.path("env").size());
        spec.path("env").forEach(one -> literals.put(one.path("name").asString(""), one.path("value").asString("")));
        return expand(texts, literals::get);
    }

    /** Expands the {@code $(NAME)} references in texts. */
    List<String> expand(List<String> texts) {
        if (texts.isEmpty()) {
            return texts;
        }
        Map<String, String> variables = declared();
        return expand(texts, name -> variable(variables, name));
    }

    private List<String> expand(List<String> texts, Function<String, @Nullable String> variables) {
        VariableReferences references = new VariableReferences(budget);
        return texts.stream().map(text -> keep(references.expand(text, variables))).toList();
    }

    @Override
    public long userId() {
        return securityId("runAsUser");
    }

    @Override
    public long groupId() {
        return securityId("runAsGroup");
    }

    /** Returns {@code runAsUser} or {@code runAsGroup}, or -1 if it is not set. */
    long securityId(String field) {
        return spec.path("securityContext").path(field)
                .asLong(pod.path("spec").path("securityContext").path(field).asLong(-1));
    }

    @Override
    public List<Long> groups() {
        JsonNode context = pod.path("spec").path("securityContext");
        budget.spend(context.path("supplementalGroups").size());
        Stream<Long> others = Stream
                .concat(Stream.of(context.path("fsGroup")), context.path("supplementalGroups").valueStream())
                .filter(JsonNode::isNumber).map(JsonNode::asLong);
        return Stream.concat(Stream.of(Math.max(0, groupId())), others).distinct().toList();
    }

    // ---- environment

    @Override
    public Map<String, String> environment() {
        String doubt = image == Image.UNKNOWN ? Placeholder.UNKNOWN : "";
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("PATH", Image.PATH + doubt);
        variables.put("HOSTNAME", hostname());
        variables.put("HOME", "/root" + doubt);
        variables.putAll(declared());
        return variables;
    }

    /** Returns the variables of {@code env} and {@code envFrom}. A kubelet does not know those of the image. */
    Map<String, String> declared() {
        Map<String, String> known = declared;
        if (known == null) {
            known = readVariables();
            declared = known;
        }
        return known;
    }

    private Map<String, String> readVariables() {
        Map<String, String> variables = new LinkedHashMap<>();
        for (JsonNode from : spec.path("envFrom")) {
            String prefix = from.path("prefix").asString("");
            boolean configMap = from.has("configMapRef");
            JsonNode reference = from.path(configMap ? "configMapRef" : "secretRef");
            String object = reference.path("name").asString("");
            data(configMap, object).forEach((name, value) -> variables.put(keep(prefix + name), keep(text(value))));
            hasUnknownVariables |= hasUnknownKeys(configMap, object, reference);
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

    @Override
    public @Nullable String implicitVariable(String name) {
        if (isShared()) {
            return spec.has("envFrom") || ServiceVariables.isPossible(name) ? Placeholder.PER_POD : null;
        }
        return ServiceVariables.isPossible(name) ? serviceVariables().get(name) : null;
    }

    @Override
    public boolean mayHaveOtherVariables() {
        return image == Image.UNKNOWN || hasUnknownVariables();
    }

    /** Whether the kubelet of a real container may pass it variables that this view lacks. */
    boolean hasUnknownVariables() {
        declared();
        return hasUnknownVariables;
    }

    @Override
    public Map<String, String> serviceVariables() {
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
                if (value == null) {
                    return key.path("optional").asBoolean(false) ? null : Placeholder.UNKNOWN;
                }
                return text(value);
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

    /**
     * Whether an object may have more keys than its {@link #data} had: it only stands in for that of an imported
     * cluster, or the container waits for it.
     */
    boolean hasUnknownKeys(boolean configMap, String name, JsonNode reference) {
        Source source = new Source(configMap, name);
        return placeholders.contains(source)
                || (absent.contains(source) && !reference.path("optional").asBoolean(false));
    }

    private Map<String, byte[]> read(ObjectSource from, boolean configMap, String name) {
        budget.spend(READ_WORK);
        ObjectNode object = configMap ? from.configMap(namespace(), name) : from.secret(namespace(), name);
        Map<String, byte[]> data = new TreeMap<>();
        if (object == null) {
            absent.add(new Source(configMap, name));
        } else {
            object.path(configMap ? "binaryData" : "data")
                    .forEachEntry((key, value) -> data.put(key, Base64.getDecoder().decode(value.asString(""))));
            if (configMap) {
                object.path("data").forEachEntry((key, value) -> data.put(key, Sandbox.bytes(value.asString(""))));
            }
            if (object.path("metadata").path("labels").has(Imported.PLACEHOLDER_LABEL)) {
                placeholders.add(new Source(configMap, name));
                data.replaceAll((key, value) -> Sandbox.bytes(text(value) + Placeholder.UNKNOWN));
            }
        }
        data.forEach((key, value) -> {
            budget.spend(value.length / 4);
            memory.add(Budget.bytes(key.length()) + value.length);
        });
        return data;
    }
}
