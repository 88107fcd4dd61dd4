package io.myriad.model.pool;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Node;

import io.myriad.api.codec.yaml.YamlDocuments;

/**
 * The pools of a cluster. All methods that take input throw an IllegalArgumentException with a message for the user,
 * which names the file, the line and the field.
 *
 * @param defaultPool the pool that every cluster has; it may be empty
 * @param others the other pools, in the order of their definitions
 */
public record NodePools(NodePool defaultPool, List<NodePool> others) {
    /** The key of the list of pools in all files that have one. */
    public static final String KEY = "pools";
    /** Maximum number of nodes in all pools together. */
    public static final int NODES_MAX = 100_000;
    private static final int POOLS_MAX = 1_000;
    private static final String API_VERSION = "config.myriad.io/v1alpha1";
    private static final String KIND = "NodePools";

    /** Returns the pools of a cluster that defines none. */
    public static NodePools of(NodePool defaultPool) {
        return new NodePools(defaultPool, List.of());
    }

    /**
     * Parses a file of kind NodePools.
     *
     * @param defaults the default pool, unless the file defines it; also its count and name pattern if the file omits
     *        them
     */
    public static NodePools parse(String file, String text, NodePool defaults) {
        List<Node> documents = YamlDocuments.parse(file, text);
        if (documents.size() != 1) {
            throw new IllegalArgumentException(file + ": must be one document with 'apiVersion: " + API_VERSION
                    + "', 'kind: " + KIND + "' and '" + KEY + "'");
        }
        Field root = Field.root(file, "", documents.getFirst());
        // Check these first, since the fields of another kind of file have other meanings.
        Map<String, Field> header = root.entries(Integer.MAX_VALUE);
        require(root, header, "apiVersion", API_VERSION);
        require(root, header, "kind", KIND);
        return read(root.fields("apiVersion", "kind", KEY).apply(KEY), defaults);
    }

    private static void require(Field root, Map<String, Field> header, String key, String expected) {
        Field field = header.get(key);
        if (field == null) {
            throw root.invalid("'" + key + ": " + expected + "' is missing");
        }
        field.check(field.text(), field.text().equals(expected), "must be " + expected);
    }

    /** Reads the list of pools that is part of another file. */
    public static NodePools read(String file, Node list, NodePool defaults) {
        return read(Field.root(file, KEY, list), defaults);
    }

    private static NodePools read(Field list, NodePool defaults) {
        NodePool defaultPool = defaults;
        List<NodePool> others = new ArrayList<>();
        Map<String, Field> definitions = new HashMap<>();
        for (Field item : list.items(POOLS_MAX)) {
            NodePool pool = PoolReader.read(item, defaults);
            if (definitions.put(pool.name(), item) != null) {
                throw item.field("name").invalid("another pool is named '" + pool.name() + "' too");
            }
            if (pool.isDefault()) {
                defaultPool = pool;
            } else {
                others.add(pool);
            }
        }
        return new NodePools(defaultPool, List.copyOf(others)).checked((pool, field, reason) -> definitions
                .getOrDefault(pool.name(), list).field(field).invalid(reason));
    }

    /** Creates the error for a field of a pool. */
    private interface Complaint {
        IllegalArgumentException about(NodePool pool, String field, String reason);
    }

    /** Checks the total number of nodes, and that no two have the same name. */
    private NodePools checked(Complaint complaint) {
        if (others.isEmpty()) {
            return this;
        }
        Map<String, NodePool> owners = new HashMap<>();
        for (NodePool pool : all()) {
            if (!pool.isDefault() && owners.size() + pool.count() > NODES_MAX) {
                throw complaint.about(pool, "count",
                        "the pools have " + nodes() + " nodes together, but the limit is " + NODES_MAX);
            }
            for (String name : pool.nodeNames()) {
                NodePool other = owners.put(name, pool);
                if (other != null) {
                    throw complaint.about(pool, "namePattern", "the node name '" + name + "' is also used by pool '"
                            + other.name() + "'; choose another namePattern");
                }
            }
        }
        return this;
    }

    private NodePools checked(String source) {
        return checked((pool, field, reason) -> new IllegalArgumentException(
                source + ": " + field + " of pool '" + pool.name() + "': " + reason));
    }

    /** Returns all pools, the default one first. */
    public List<NodePool> all() {
        return Stream.concat(Stream.of(defaultPool), others.stream()).toList();
    }

    /** Returns the pool with this name. */
    public Optional<NodePool> named(String name) {
        return all().stream().filter(pool -> pool.name().equals(name)).findFirst();
    }

    /** Returns the number of nodes in all pools. */
    public int nodes() {
        return all().stream().mapToInt(NodePool::count).sum();
    }

    /**
     * Returns a copy in which a pool has another size.
     *
     * @param source the flag or command that sets the size, for error messages
     */
    public NodePools withCount(String name, int count, String source) {
        Function<NodePool, NodePool> resize = pool -> pool.name().equals(name) ? pool.withCount(count) : pool;
        return new NodePools(resize.apply(defaultPool), others.stream().map(resize).toList()).checked(source);
    }

    /**
     * Returns a copy in which a field of the default pool is set as if it were in a file.
     *
     * @param value a string, number, list or map; a map is merged into the existing one, and taints are appended
     * @param source the flag that sets the field, for error messages
     */
    public NodePools withDefaultField(String field, Object value, String source) {
        Map<String, Object> definition = defaultPool.definition();
        definition.merge(field, value, (existing, added) -> {
            if (existing instanceof Map<?, ?> first && added instanceof Map<?, ?> second) {
                Map<Object, Object> both = new LinkedHashMap<>(first);
                both.putAll(second);
                return both;
            }
            return field.equals("taints") && existing instanceof List<?> first && added instanceof List<?> second
                    ? Stream.concat(first.stream(), second.stream()).toList()
                    : added;
        });
        return new NodePools(PoolReader.read(Field.root(source, "", yaml().represent(definition)), defaultPool), others)
                .checked(source);
    }

    /** Returns the key {@code pools} with its list as YAML. The count of the default pool is not part of it. */
    public String listText() {
        return yaml().dump(Map.of(KEY, all().stream().map(NodePool::definition).toList()));
    }

    /** Returns a file of kind NodePools. The count of the default pool is not part of it. */
    public String fileText() {
        return "apiVersion: " + API_VERSION + "\nkind: " + KIND + "\n" + listText();
    }

    private static Yaml yaml() {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setDereferenceAliases(true);
        options.setAllowUnicode(false);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        return new Yaml(options);
    }
}
