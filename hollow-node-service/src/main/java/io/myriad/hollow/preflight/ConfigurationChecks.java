package io.myriad.hollow.preflight;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.interpreter.shell.file.FilePaths;

/** The devices, variables and sub-paths from which a kubelet cannot generate a container's configuration. */
record ConfigurationChecks(PodLayout pod, JsonNode container, ContainerValues values) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)$]*+)\\)");

    /** Returns the kubelet's first error, or empty. */
    String problem() {
        Map<String, JsonNode> variables = new HashMap<>();
        container.path("env").forEach(variable -> variables.put(variable.path("name").asString(""), variable));
        return Stream.of(container.path("volumeDevices").valueStream().map(ConfigurationChecks::device),
                container.path("env").valueStream().map(variable -> variable(variable.path("valueFrom"))),
                container.path("volumeMounts").valueStream()
                        .map(mount -> subPath(mount.path("subPathExpr").asString(""), variables)))
                .flatMap(problems -> problems).filter(problem -> !problem.isEmpty()).findFirst().orElse("");
    }

    private static String device(JsonNode device) {
        String path = device.path("devicePath").asString("");
        return path.startsWith("/") ? "" : "error DevicePath `" + path + "` must be an absolute path";
    }

    private String variable(JsonNode source) {
        return source.has("fileKeyRef") ? fileKey(source.path("fileKeyRef")) : pod.unknownContainer(source);
    }

    private String fileKey(JsonNode reference) {
        String volume = reference.path("volumeName").asString("");
        if (pod.mountCount(volume) == 0) {
            return "cannot find the volume \"" + volume + "\" referenced by FileKeyRef";
        }
        String path = FilePaths.absolute("/", reference.path("path").asString(""));
        String key = reference.path("key").asString("");
        FileInfo file = values.find(volume, path);
        String text = file.text();
        if (text == null && !file.isAbsent()) {
            return "";
        }
        String value = text == null ? null : EnvFile.value(text, key);
        if (value == null) {
            return "couldn't parse env file";
        }
        return value.isEmpty() && !reference.path("optional").asBoolean(false)
                ? "environment variable key " + Refusal.quote(key) + " not found in file \"" + Refusal.POD_DIRECTORY
                        + "/volumes/kubernetes.io~empty-dir/" + volume + path + '"'
                : "";
    }

    private String subPath(String expression, Map<String, JsonNode> variables) {
        Set<String> missing = new TreeSet<>();
        String path = REFERENCE.matcher(expression).replaceAll(reference -> {
            String name = reference.group(1);
            String value = name == null || isAlwaysValid(variables.get(name)) ? null : values.expand(reference.group());
            if (value != null
                    && (value.isEmpty() || (value.equals(reference.group()) && !variables.containsKey(name)))) {
                missing.add(name);
            }
            return Matcher.quoteReplacement(value == null ? reference.group() : value);
        });
        if (!missing.isEmpty()) {
            return "missing value for " + String.join(", ", missing);
        }
        if (path.startsWith("/")) {
            return "error SubPath `" + path + "` must not be an absolute path";
        }
        return ("/" + path + "/").contains("/../")
                ? "unable to provision SubPath `" + path + "`: must not contain '..'"
                : "";
    }

    /** Whether a variable has a name or an address of the pod, so that no replica has to be looked at. */
    private static boolean isAlwaysValid(@Nullable JsonNode variable) {
        String field = variable == null
                ? ""
                : variable.path("valueFrom").path("fieldRef").path("fieldPath").asString("");
        return !field.isEmpty() && !field.contains("[");
    }
}
