package io.myriad.system.faults;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.system.faults.Endpoint.Refusal;
import io.myriad.system.faults.Event.Value;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The operations of one API server's clients, in the namespace of a seed. Their results go into the history. */
final class Client {
    private static final String RECORDED = "?labelSelector=number";
    private static final int NOT_FOUND = 404;
    private static final int GONE = 410;

    private final Instance server;
    private final Endpoint api;
    private final String namespace;
    private final History history;

    /** The cache of the watcher, which only its thread uses. */
    private Map<String, Value> cache = new TreeMap<>();
    /** The version of the cache; 0 if it needs a list. */
    private long cacheVersion;
    private volatile long watchedVersion;
    private volatile boolean watching;

    Client(Instance server, Endpoint api, String namespace, History history) {
        this.server = server;
        this.api = api;
        this.namespace = namespace;
        this.history = history;
    }

    Instance server() {
        return server;
    }

    /** Sends a request for a key or a resource, without recording it. */
    JsonNode send(String method, String key, String body) throws IOException, InterruptedException {
        return api.send(method, path(key), body);
    }

    private String path(String key) {
        String group = key.startsWith("cronjobs")
                ? "/apis/batch/v1"
                : key.startsWith("deployments") ? "/apis/apps/v1" : "/api/v1";
        return group + "/namespaces/" + namespace + "/" + key;
    }

    /**
     * Creates an object.
     *
     * @param owner the object that owns it, if any
     * @param spec its field {@code spec}, if any
     */
    JsonNode create(String resource, String name, @Nullable JsonNode owner, @Nullable String spec)
            throws IOException, InterruptedException {
        String references = owner == null
                ? ""
                : """
                        {"apiVersion": %s, "kind": %s, "name": %s, "uid": %s}""".formatted(owner.path("apiVersion"),
                        owner.path("kind"), owner.at("/metadata/name"), owner.at("/metadata/uid"));
        return write("POST", resource, resource + "/" + name, """
                {"metadata": {"name": "%s", "labels": {"number": "1"}, "ownerReferences": [%s]}%s}"""
                .formatted(name, references, spec == null ? "" : ", \"spec\": " + spec));
    }

    /** Increments the number of a ConfigMap, provided that it has the given version. */
    Value increment(String name, Value before) throws IOException, InterruptedException {
        return value(write("PUT", "configmaps/" + name, "configmaps/" + name, """
                {"metadata": {"name": "%s", "resourceVersion": "%d", "labels": {"number": "%d"}}}"""
                .formatted(name, before.version(), before.number() + 1)));
    }

    private JsonNode write(String method, String target, String key, String body)
            throws IOException, InterruptedException {
        long began = history.now();
        JsonNode stored = send(method, target, body);
        history.add(time -> new Event.Write(began, time, server, key, value(stored)));
        return stored;
    }

    Optional<Value> get(String key) throws IOException, InterruptedException {
        long began = history.now();
        Map<String, Value> found = new TreeMap<>();
        try {
            found.put(key, value(send("GET", key, "")));
        } catch (Refusal e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
        }
        history.add(time -> new Event.Read(began, time, server, key, found));
        return Optional.ofNullable(found.get(key));
    }

    /** Lists a resource, and returns the list. */
    JsonNode list(String resource) throws IOException, InterruptedException {
        long began = history.now();
        JsonNode list = send("GET", resource + RECORDED, "");
        history.add(time -> new Event.Read(began, time, server, resource + "/", values(resource, list)));
        return list;
    }

    /** Records the addresses and ports that Services and pods have. */
    void listAllocations() throws IOException, InterruptedException {
        Map<String, List<String>> holders = new TreeMap<>();
        for (JsonNode service : send("GET", "services", "").path("items")) {
            hold(holders, "cluster IP " + service.at("/spec/clusterIP"), service);
            hold(holders, "node port " + service.at("/spec/ports/0/nodePort"), service);
        }
        for (JsonNode pod : send("GET", "pods", "").path("items")) {
            if (pod.path("status").has("podIP") && !pod.path("metadata").has("deletionTimestamp")) {
                hold(holders, "pod IP " + pod.at("/status/podIP"), pod);
                hold(holders, "host port on " + pod.at("/spec/nodeName"), pod);
            }
        }
        history.add(time -> new Event.Allocations(time, server, holders));
    }

    private static void hold(Map<String, List<String>> holders, String resource, JsonNode object) {
        holders.computeIfAbsent(resource, _ -> new ArrayList<>()).add(object.at("/metadata/name").asString());
    }

    /** Watches the ConfigMaps until the watch ends. As an informer does, it resumes, and lists only after 410. */
    void watch() throws IOException, InterruptedException {
        if (cacheVersion == 0) {
            JsonNode list = list("configmaps");
            cache = values("configmaps", list);
            cacheVersion = version(list);
        }
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                api.stream(path("configmaps") + RECORDED + "&watch=true&resourceVersion=" + cacheVersion), UTF_8))) {
            history.add(time -> new Event.WatchOpened(time, server, cacheVersion, new TreeMap<>(cache)));
            watchedVersion = cacheVersion;
            watching = true;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                receive(JsonMapper.shared().readTree(line));
            }
        } catch (Refusal e) {
            if (e.status() == GONE || String.valueOf(e.getMessage()).contains("Too large resource version")) {
                cacheVersion = 0;
            }
            throw e;
        } finally {
            if (watching) {
                watching = false;
                history.add(time -> new Event.WatchEnded(time, server));
            }
        }
    }

    private void receive(JsonNode event) throws Refusal {
        JsonNode object = event.path("object");
        String type = event.path("type").asString();
        if (type.equals("ERROR")) {
            throw new Refusal(object.path("code").asInt(), "watch: " + object);
        }
        String key = WatchCheck.WATCHED + object.at("/metadata/name").asString();
        history.add(time -> new Event.Delivery(time, server, key, value(object), type.equals("DELETED")));
        cache.put(key, value(object));
        cacheVersion = version(object);
        watchedVersion = cacheVersion;
    }

    boolean isWatching() { return watching; }

    /** Returns the version that the watcher has reached. */
    long watchedVersion() {
        return watchedVersion;
    }

    private static Map<String, Value> values(String resource, JsonNode list) {
        Map<String, Value> values = new TreeMap<>();
        list.path("items")
                .forEach(item -> values.put(resource + "/" + item.at("/metadata/name").asString(), value(item)));
        return values;
    }

    static Value value(JsonNode object) {
        return new Value(object.at("/metadata/labels/number").asLong(), version(object));
    }

    private static long version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asLong();
    }
}
