package io.myriad.hollow.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.ProgramTime;

/** A running container named {@code c}, in which tests exec commands. Sleeping takes no real time. */
final class TestContainer implements ProgramTime {
    static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    /** Every ConfigMap and Secret has the same data. */
    static final ObjectSource OBJECTS = new ObjectSource() {
        @Override
        public ObjectNode configMap(String namespace, String name) {
            return json("{'data': {'CODE': '9', 'run.sh': '#!/bin/sh\\nsleep 2\\nexit $1\\n'}}");
        }

        @Override
        public ObjectNode secret(String namespace, String name) {
            return json("{'data': {'p': 'c2VjcmV0'}}");
        }

        @Override
        public ObjectNode service(String namespace, String name) {
            return json("{'metadata': {'name': '" + name + "'}, 'spec': {'clusterIP': '10.0.0.1', "
                    + "'ports': [{'name': 'https', 'port': 443}]}}");
        }

        @Override
        public List<ObjectNode> services(String namespace) {
            return List.of(service(namespace, "my-db"),
                    json("{'metadata': {'name': 'h'}, 'spec': {'clusterIP': 'None'}}"));
        }
    };

    record Result(int exitCode, String out, String err) {}

    Instant now = START;
    private final JsonNode pod;
    private final Map<String, Volume> written = new HashMap<>();

    TestContainer() {
        this(json("{'metadata': {'name': 'host'}, 'spec': {'containers': [{'name': 'c', 'image': 'busybox'}]}}"));
    }

    TestContainer(JsonNode pod) {
        this.pod = pod;
    }

    /** Parses JSON that has single quotes. */
    static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    ContainerReplay replay(String container, int restartCount) {
        return new ContainerReplay(new ContainerReplay.Run(pod, container, restartCount, START,
                name -> written.computeIfAbsent(name.equals(ContainerReplay.ROOT) ? "/" + container : name,
                        key -> new Volume(bytes -> true))),
                OBJECTS, () -> {}, bytes -> true);
    }

    int exec(String container, Budget budget, byte[] input, OutputStream out, OutputStream err, String script)
            throws IOException, InterruptedException {
        return new Shell(replay(container, 0), this, budget,
                new Shell.Streams(new ByteArrayInputStream(input), out, err, false))
                .exec(List.of("sh", "-c", script), () -> {});
    }

    Result exec(String container, byte[] input, String script) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = exec(container, new Budget(Shell.SESSION_WORK_MAX), input, out, err, script);
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    Result exec(String script) throws IOException, InterruptedException {
        return exec("c", new byte[0], script);
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public void sleep(Duration duration) {
        now = now.plus(duration);
    }
}
