package io.myriad.model.pool;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A number of simulated nodes that are made from one template. */
public record NodePool(String name, int count, NamePattern namePattern, NodeTemplate template) {
    /** The label of a Node with the name of its pool. */
    public static final String LABEL = "myriad.io/pool";
    /** The name of the pool that every cluster has, whose size is the setting {@code nodes}. */
    public static final String DEFAULT = "default";

    /** Returns the default pool as it is without a definition. */
    public static NodePool ofDefault(int count, String namePrefix) {
        return new NodePool(DEFAULT, count, NamePattern.ofPrefix(namePrefix), NodeTemplate.EMPTY);
    }

    public boolean isDefault() { return name.equals(DEFAULT); }

    /** Returns the name of the node with an index from 0. */
    public String nodeName(int index) {
        return namePattern.name(index, template.zone(index));
    }

    /** Returns the names of all its nodes, in the order of their indexes. */
    public List<String> nodeNames() {
        return IntStream.range(0, count).mapToObj(this::nodeName).toList();
    }

    NodePool withCount(int newCount) {
        return new NodePool(name, newCount, namePattern, template);
    }

    /** Returns its fields in the format of a file, without the count of the default pool. */
    public Map<String, Object> definition() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        if (!isDefault()) {
            fields.put("count", count);
        }
        fields.put("namePattern", namePattern.toString());
        fields.putAll(template.definition());
        return fields;
    }
}
