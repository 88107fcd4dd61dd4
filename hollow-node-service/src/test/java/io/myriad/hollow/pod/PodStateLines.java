package io.myriad.hollow.pod;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The successive states of a pod, in the format of {@code kubelet/recorded.txt}. {@code kubelet/README.md} describes the
 * format, and {@code tests/upstream/kubelet/states.py} writes it for real pods.
 */
final class PodStateLines {
    static final String DELETED = "deleted";
    /** The waiting reasons of a container whose last run has ended. */
    static final Set<String> BETWEEN_RUNS = Set.of("CrashLoopBackOff", "RunContainerError");
    private static final long BRIEF_MILLIS = 4_000;
    private static final Pattern STOPPING_SANDBOX = Pattern
            .compile("(Pending|Running)(?!.* Running ).* !Ready\\(Pod(Failed|Completed)\\)");

    /**
     * A state of a pod.
     *
     * @param second when it began on the case's clock
     * @param brief whether a real kubelet may or may not report it
     */
    record Line(long second, boolean brief, String state) {
        static Line parse(String text) {
            return new Line(Long.parseLong(text.substring(1, 4).strip()), text.startsWith("~"), text.substring(5));
        }

        @Override
        public String toString() {
            return "%s%3d %s".formatted(brief ? "~" : " ", second, state);
        }
    }

    private record Change(long millis, String state) {}

    private final List<Change> changes = new ArrayList<>();

    void add(long millis, String state) {
        if (changes.isEmpty() || !changes.getLast().state().equals(state)) {
            changes.add(new Change(millis, state));
        }
    }

    /** Returns all states, with times relative to the start of the case's clock. */
    List<Line> lines(long zero) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            boolean last = i + 1 == changes.size() || changes.get(i + 1).state().equals(DELETED);
            boolean brief = !last && (changes.get(i + 1).millis() - Math.max(change.millis(), zero) < BRIEF_MILLIS
                    || STOPPING_SANDBOX.matcher(change.state()).lookingAt());
            lines.add(new Line(Math.round((change.millis() - zero) / 1000.0), brief, change.state()));
        }
        return lines;
    }

    /**
     * Returns the states that are not brief. A state that only brief ones interrupted appears once, and a terminal one
     * begins with the end of the last container.
     */
    static List<Line> lasting(List<Line> lines) {
        List<Line> lasting = new ArrayList<>();
        long ended = Long.MAX_VALUE;
        for (Line line : lines) {
            if (STOPPING_SANDBOX.matcher(line.state()).lookingAt()) {
                ended = Math.min(ended, line.second());
            }
            if (!line.brief() && (lasting.isEmpty() || !lasting.getLast().state().equals(line.state()))) {
                lasting.add(new Line(Math.min(ended, line.second()), false, line.state()));
                ended = Long.MAX_VALUE;
            }
        }
        return lasting;
    }

    static Stream<JsonNode> containers(JsonNode pod) {
        return Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
                .flatMap(field -> pod.path("status").path(field).valueStream());
    }

    static String describe(JsonNode pod) {
        JsonNode status = pod.path("status");
        List<String> parts = new ArrayList<>();
        parts.add(words(status.path("phase").asString(""), status.path("reason").asString(""),
                pod.path("metadata").has("deletionTimestamp") ? "deleting" : ""));
        containers(pod).map(PodStateLines::container).forEach(parts::add);
        parts.add(status.path("conditions").valueStream()
                .sorted(Comparator.comparing(condition -> condition.path("type").asString()))
                .map(PodStateLines::condition).collect(Collectors.joining(" ")));
        parts.removeIf(String::isEmpty);
        return String.join(" | ", parts);
    }

    private static String container(JsonNode status) {
        JsonNode last = status.path("lastState").path("terminated");
        String waiting = status.path("state").path("waiting").path("reason").asString("");
        JsonNode terminated = BETWEEN_RUNS.contains(waiting) ? last : status.path("state").path("terminated");
        String live = status.path("state").has("running") ? "Running" : waiting;
        int restarts = status.path("restartCount").asInt(0);
        return words(status.path("name").asString(), terminated.isObject() ? termination(terminated) : live,
                status.path("started").asBoolean(false) ? "started" : "",
                status.path("ready").asBoolean(false) ? "ready" : "", restarts > 0 ? "restarts=" + restarts : "",
                last.isObject() && !terminated.isObject() ? "last=" + termination(last) : "");
    }

    private static String termination(JsonNode terminated) {
        JsonNode message = terminated.path("message");
        return terminated.path("reason").asString("") + "(" + terminated.path("exitCode").asInt(0) + ")"
                + (message.asString("").isEmpty() ? "" : quote(message.asString()));
    }

    /** Returns a message as a JSON string, without what differs between two runs. */
    static String quote(String message) {
        return StringNode
                .valueOf(message.replaceAll("uid-[a-z0-9-]+", "UID").replaceAll("\\b([0-9a-f]{64}|0{8})\\b", "ID")
                        .replaceAll("\\b10(\\.\\d+){3}", "IP"))
                .toString();
    }

    private static String condition(JsonNode condition) {
        String reason = condition.path("reason").asString("");
        return (condition.path("status").asString().equals("True") ? "" : "!") + condition.path("type").asString()
                + (reason.isEmpty() ? "" : "(" + reason + ")");
    }

    private static String words(String... words) {
        return Stream.of(words).filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
    }
}
