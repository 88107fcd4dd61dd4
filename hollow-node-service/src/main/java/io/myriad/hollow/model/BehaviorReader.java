package io.myriad.hollow.model;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import io.myriad.model.simulation.Assumption;
import io.myriad.model.simulation.QuantityWave;

/** Reads a {@link Behavior} from a pod's annotations. Invalid annotations are ignored and reported. */
public final class BehaviorReader {
    /** The prefix of all behavior annotations. */
    public static final String PREFIX = "myriad.io/";
    /** Valid annotation names. The log and usage annotations are read by the code that serves logs and metrics. */
    private static final Set<String> KNOWN = Set.of("container", "run-seconds", "exit-code", "start-seconds",
            "flap-seconds", "stop-seconds", "images-loaded", "assume", "fail", "log", "cpu", "memory");
    private static final int EXIT_CODE_MAX = 255;

    private final JsonNode annotations;
    /** The spec of the pod, or a missing node for the annotations of a rule. */
    private final JsonNode spec;
    /** Validation errors, by annotation name without the prefix. */
    private final Map<String, String> problems = new LinkedHashMap<>();

    private BehaviorReader(JsonNode annotations, JsonNode spec) {
        this.annotations = annotations;
        this.spec = spec;
    }

    /** Returns the behavior of a pod with the given annotations and spec. */
    static Behavior read(JsonNode annotations, JsonNode spec) {
        for (String name : annotations.propertyNames()) {
            if (name.startsWith(PREFIX)) {
                return new BehaviorReader(annotations, spec).read();
            }
        }
        return Behavior.DEFAULT;
    }

    /** Validates annotations without a pod spec. Returns the errors by annotation name without the prefix. */
    static Map<String, String> problems(JsonNode annotations) {
        BehaviorReader reader = new BehaviorReader(annotations, MissingNode.getInstance());
        reader.read();
        return reader.problems;
    }

    private Behavior read() {
        for (String name : annotations.propertyNames()) {
            if (name.startsWith(PREFIX) && !KNOWN.contains(name.substring(PREFIX.length()))) {
                problems.put(name.substring(PREFIX.length()), "is not known");
            }
        }
        usage("cpu");
        QuantityWave memory = usage("memory");
        int runSeconds = number("run-seconds", 0, Integer.MAX_VALUE, -1);
        int exitCode = number("exit-code", 0, EXIT_CODE_MAX, -1);
        Behavior.Fault fault = fault();
        int startSeconds = number("start-seconds", 0, Integer.MAX_VALUE, 0);
        int flapSeconds = number("flap-seconds", 1, Integer.MAX_VALUE, -1);
        int stopSeconds = number("stop-seconds", 0, Integer.MAX_VALUE, -1);
        String container = container();
        int regularCount = (int) spec.path("containers").valueStream()
                .filter(one -> container.isEmpty() || isNamed(one, container)).count();
        return new Behavior(container, regularCount, runSeconds, exitCode, startSeconds, flapSeconds, stopSeconds,
                fault, memory, flag("images-loaded"), assumption(),
                problems.entrySet().stream()
                        .map(problem -> "Ignoring annotation " + PREFIX + problem.getKey() + ": " + problem.getValue())
                        .toList());
    }

    private String text(String key) {
        return annotations.path(PREFIX + key).asString("");
    }

    private void ignore(String key, String why) {
        problems.put(key, "\"" + text(key) + "\" " + why);
    }

    private int number(String key, int min, int max, int fallback) {
        if (!annotations.has(PREFIX + key)) {
            return fallback;
        }
        try {
            int number = Integer.parseInt(text(key));
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        ignore(key, "is not a number from " + min + " to " + max);
        return fallback;
    }

    private boolean flag(String key) {
        if (annotations.has(PREFIX + key) && !text(key).equals("true") && !text(key).equals("false")) {
            ignore(key, "is neither true nor false");
        }
        return text(key).equals("true");
    }

    private @Nullable QuantityWave usage(String key) {
        if (annotations.has(PREFIX + key)) {
            try {
                return QuantityWave.parse(text(key));
            } catch (IllegalArgumentException e) {
                ignore(key, "is not a quantity");
            }
        }
        return null;
    }

    private Assumption assumption() {
        Assumption assumption = Assumption.of(text("assume"));
        if (!assumption.text().equals(text("assume"))) {
            ignore("assume", "is none of healthy, programs-healthy, unchanged");
        }
        return assumption;
    }

    private Behavior.Fault fault() {
        String text = text("fail");
        for (Behavior.Fault fault : Behavior.Fault.values()) {
            if (fault.text.equals(text)) {
                return fault;
            }
        }
        ignore("fail", "is none of " + Arrays.stream(Behavior.Fault.values()).map(fault -> fault.text)
                .filter(name -> !name.isEmpty()).collect(Collectors.joining(", ")));
        return Behavior.Fault.NONE;
    }

    private String container() {
        String name = text("container");
        if (name.isEmpty() || spec.isMissingNode() || Stream.of("containers", "initContainers")
                .flatMap(list -> spec.path(list).valueStream()).anyMatch(one -> isNamed(one, name))) {
            return name;
        }
        ignore("container", "is no container of this pod");
        return "";
    }

    private static boolean isNamed(JsonNode container, String name) {
        return container.path("name").asString("").equals(name);
    }

}
