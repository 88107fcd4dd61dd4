package io.myriad.apiserver.bootstrap;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.version.Features;

/** Reads the objects that every cluster has from {@code objects.jsonl}. */
public final class BootstrapTable {
    private static final String TABLE = "objects.jsonl";

    /**
     * An object of the table.
     *
     * @param update whether the {@code data} of an existing object is updated
     * @param optional whether the server starts even if the object is rejected, for example by a webhook
     * @param managed whether the running server restores the object, and its {@code subjects} and {@code spec.rules}
     */
    record Entry(GroupVersionResource resource, String namespace, String name, ObjectNode object,
            boolean update, boolean optional, boolean managed) {
        Entry(GroupVersionResource resource, String namespace, String name, ObjectNode object) {
            this(resource, namespace, name, object, false, false, false);
        }
    }

    private BootstrapTable() {}

    /** Returns a default ClusterRole by name. */
    public static ObjectNode defaultClusterRole(String name, Features features) {
        return find(table(features), "clusterroles", name);
    }

    /** Returns a default object by resource and name. */
    public static ObjectNode object(String resource, String name) {
        return find(table(), resource, name);
    }

    private static ObjectNode find(List<Entry> entries, String resource, String name) {
        return entries.stream()
                .filter(entry -> entry.resource.resource().equals(resource) && entry.name.equals(name))
                .findFirst().orElseThrow().object;
    }

    /** Returns the default objects of an API group. */
    public static List<ObjectNode> objects(String group) {
        return table().stream().filter(entry -> entry.resource.group().equals(group)).map(Entry::object).toList();
    }

    /** Returns the objects of an emulated version. */
    static List<Entry> table(Features features) {
        List<Entry> latest = table();
        ObjectNode objects = VersionedObjects.of(latest.stream().map(Entry::object).toList(), features);
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : latest) {
            if (objects.path(VersionedObjects.key(entry.object)) instanceof ObjectNode object) {
                entries.add(
                        new Entry(entry.resource, entry.namespace, entry.name, object, entry.update, entry.optional,
                                entry.managed));
            }
        }
        return entries;
    }

    /** Returns the objects of the latest version. */
    private static List<Entry> table() {
        List<Entry> entries = new ArrayList<>();
        try (InputStream in = BootstrapTable.class.getResourceAsStream(TABLE)) {
            if (in == null) {
                throw new IllegalStateException(TABLE + " is missing from the class path");
            }
            read(new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)), entries);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }

    /** Returns the objects of a file in the format of the table; none for null. */
    static List<Entry> read(@Nullable Path file) {
        List<Entry> entries = new ArrayList<>();
        if (file != null) {
            try (BufferedReader lines = Files.newBufferedReader(file)) {
                read(lines, entries);
            } catch (IOException | JacksonException e) {
                throw new IllegalStateException("failed to read the objects in " + file + ": "
                        + e.getMessage(), e);
            }
        }
        return entries;
    }

    private static void read(BufferedReader lines, List<Entry> entries) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            entries.add(entry(JsonMapper.shared().readTree(line)));
        }
    }

    private static Entry entry(JsonNode row) {
        ObjectNode object = (ObjectNode) row.path("object");
        GroupVersionKind kind = GroupVersionKind.of(object.path("apiVersion").stringValue(""),
                object.path("kind").stringValue(""));
        JsonNode metadata = object.path("metadata");
        return new Entry(new GroupVersionResource(kind.group(), kind.version(), row.path("resource").stringValue("")),
                metadata.path("namespace").stringValue(""), metadata.path("name").stringValue(""), object,
                row.path("update").booleanValue(false), row.path("optional").booleanValue(false),
                row.path("managed").booleanValue(false));
    }
}
