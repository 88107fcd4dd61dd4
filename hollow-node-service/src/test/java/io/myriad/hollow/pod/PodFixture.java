package io.myriad.hollow.pod;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.node.TestNode;

/** Runs the pod {@code web} on a {@link TestNode}, and summarizes its status. */
public abstract class PodFixture {
    public static final String NEVER = "'restartPolicy':'Never',";

    public TestNode node = new TestNode();
    private String annotations = "";
    private String spec = "";

    /** Returns a container that runs its image's entrypoint, with further fields. */
    public static String app(String name, String... fields) {
        return Stream.concat(Stream.of("'name':'" + name + "','image':'app'"), Stream.of(fields))
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** Returns a container that runs a shell script, with further fields. */
    public static String sh(String name, String script, String... fields) {
        return app(name, Stream.concat(Stream.of(command(script)), Stream.of(fields)).toArray(String[]::new));
    }

    public static String command(String script) {
        return "'command':['sh','-c','" + script.replace("'", "\\u0027") + "']";
    }

    public static String containers(String... all) {
        return "'containers':[" + String.join(",", all) + "]";
    }

    public static String init(String... all) {
        return "'initContainers':[" + String.join(",", all) + "],";
    }

    /** Sets the behavior annotations, each as {@code name=value}, for the next version of the pod. */
    public void annotate(String... pairs) {
        annotations = Stream.of(pairs).map(pair -> "'myriad.io/" + pair.replace("=", "':'") + "'")
                .collect(Collectors.joining(","));
    }

    /** Creates the pod, and waits for the start delay. */
    public void start(String podSpec) {
        spec = podSpec;
        node.see(metadata(), spec, "");
        node.pass(200);
    }

    public void update(String podSpec) {
        spec = podSpec;
        node.see(metadata(), spec, writtenStatus());
        node.pass(20);
    }

    void delete(int graceSeconds) {
        node.events();
        node.see(metadata() + ",'deletionTimestamp':'2026-01-01T00:00:00Z','deletionGracePeriodSeconds':"
                + graceSeconds, spec, writtenStatus());
    }

    /** Replaces the node with one that finds the pod in the API after the given time. */
    public void restartSimulator(long afterMillis) {
        String status = writtenStatus();
        ObjectNode last = node.api.podPatches.getLast();
        node = new TestNode();
        node.api.podPatches.add(last);
        node.pass(afterMillis);
        node.see(metadata(), spec, status);
    }

    private String metadata() {
        return "'annotations':{" + annotations + "}";
    }

    /** Returns the fields of the last status as the API server stores them. */
    private String writtenStatus() {
        ObjectNode status = (ObjectNode) node.status().deepCopy();
        status.withArrayProperty("conditions").removeIf(condition -> condition.has("$patch"));
        String text = status.toString().replace("'", "\\u0027");
        return text.substring(1, text.length() - 1);
    }

    /** Returns the summary after some time. */
    public String after(long millis) {
        node.pass(millis);
        return summary();
    }

    /** Returns phase, reason and containers, as in {@code Running a=Ready b=Error(1)*2} for two restarts of b. */
    public String summary() {
        JsonNode status = node.status();
        return Stream.concat(Stream.of(status.path("phase").asString(""), status.path("reason").asString("")),
                Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
                        .flatMap(list -> status.path(list).valueStream()).map(PodFixture::summary))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
    }

    private static String summary(JsonNode container) {
        JsonNode state = container.path("state");
        JsonNode ended = state.path("terminated");
        String text = state.path("waiting").path("reason").asString("");
        if (ended.isObject()) {
            text = ended.path("reason").asString() + "(" + ended.path("exitCode").asInt() + ")";
        } else if (state.has("running")) {
            text = container.path("started").asBoolean(true) ? "Running" : "Starting";
            text = container.path("ready").asBoolean() ? "Ready" : text;
        }
        int restarts = container.path("restartCount").asInt();
        return container.path("name").asString() + "=" + text + (restarts == 0 ? "" : "*" + restarts);
    }

    public String condition(String type) {
        JsonNode condition = node.condition(type);
        return (condition.path("status").asString("") + " " + condition.path("reason").asString("")).strip();
    }

    /** Returns all events so far that have the given reason. */
    public List<String> events(String reason) {
        return node.api.events.stream().filter(event -> event.contains(" " + reason + ": ")).toList();
    }
}
