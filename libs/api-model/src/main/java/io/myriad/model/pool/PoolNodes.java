package io.myriad.model.pool;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.model.taint.Taint;

/**
 * Applies the templates of pools to Nodes, and tells the Nodes that pools have registered from all others.
 *
 * <p>A Node of a defined pool has the annotation {@code myriad.io/pool-applied}, whose parts are separated by
 * semicolons: a digest of the node's name, a digest of the template, and the keys of the labels, taints and resources
 * that the template has set. The first part keeps copies of a Node, such as an autoscaler makes, out of the pool; the
 * keys allow removing what a later template no longer has. The Nodes of a default pool without a definition need no
 * annotation, and are recognized by their system UUID.
 *
 * @param namePrefix the simulator's {@code --node-name-prefix}. Simulators with different prefixes ignore each other's
 *        pools
 */
public record PoolNodes(String namePrefix) {
    /** The label of Nodes that are outside the pools, but {@linkplain PoolOwnership must not be deleted}. */
    public static final String RETAINED_LABEL = "myriad.io/retained";
    static final String ZONE_LABEL = "topology.kubernetes.io/zone";
    static final String REGION_LABEL = "topology.kubernetes.io/region";
    private static final String INSTANCE_TYPE_LABEL = "node.kubernetes.io/instance-type";
    private static final String BETA_INSTANCE_TYPE_LABEL = "beta.kubernetes.io/instance-type";
    private static final String APPLIED = "myriad.io/pool-applied";
    private static final List<String> RESOURCE_LISTS = List.of("capacity", "allocatable");
    private static final int DIGEST_LENGTH = 8;

    /** The parts of the annotation that are read on their own. */
    private enum Part {
        NODE(0), LABELS(2), TAINTS(3), RESOURCES(4);

        private final int position;

        Part(int position) {
            this.position = position;
        }

        String of(JsonNode node) {
            List<String> parts = List.of(applied(node).split(";", -1));
            return position < parts.size() ? parts.get(position) : "";
        }

        /** Returns the keys that this part lists in either Node. */
        Set<String> keys(JsonNode first, JsonNode second) {
            return Stream.of((of(first) + "," + of(second)).split(",", -1)).filter(key -> !key.isEmpty())
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    static String digest(String text) {
        return uuid(text).substring(0, DIGEST_LENGTH);
    }

    private static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String applied(JsonNode node) {
        return node.path("metadata").path("annotations").path(APPLIED).asString("");
    }

    /** Turns a Node with the simulator's defaults into the node of a pool that has this index. */
    public ObjectNode apply(NodePool pool, int index, ObjectNode node) {
        ObjectNode metadata = node.withObjectProperty("metadata");
        metadata.withObjectProperty("labels").put(NodePool.LABEL, pool.name());
        if (pool.equals(NodePool.ofDefault(pool.count(), namePrefix))) {
            return node;
        }
        NodeTemplate template = pool.template();
        Map<String, String> labels = labels(template, index);
        labels.forEach(metadata.withObjectProperty("labels")::put);
        for (Taint taint : template.taints()) {
            ArrayNode taints = node.withObjectProperty("spec").withArrayProperty("taints");
            taints.removeIf(other -> identity(other).equals(identity(taint)));
            ObjectNode added = taints.addObject().put("key", taint.key()).put("effect", taint.effect().text());
            if (!taint.value().isEmpty()) {
                added.put("value", taint.value());
            }
        }
        ObjectNode status = node.withObjectProperty("status");
        RESOURCE_LISTS.forEach(list -> template.resources().forEach(status.withObjectProperty(list)::put));
        ObjectNode info = status.withObjectProperty("nodeInfo");
        putUnlessEmpty(info, "architecture", template.architecture());
        putUnlessEmpty(info, "operatingSystem", template.os());
        putUnlessEmpty(info, "kubeletVersion", template.kubeletVersion());
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        if (template.readyAfter().isPositive()) {
            annotations.put(SimulatedNodes.START_SECONDS, Long.toString(template.readyAfter().toSeconds()));
        }
        annotations.put(APPLIED, String.join(";", digest(namePrefix + "/" + pool.nodeName(index)),
                digest(List.of(pool.name(), labels, template.taints().stream().map(NodeTemplate::text).toList(),
                        new TreeMap<>(template.resources()), template.kubeletVersion()).toString()),
                String.join(",", labels.keySet()),
                template.taints().stream().map(PoolNodes::identity).collect(Collectors.joining(",")),
                String.join(",", template.resources().keySet())));
        return node;
    }

    private static void putUnlessEmpty(ObjectNode object, String key, String value) {
        if (!value.isEmpty()) {
            object.put(key, value);
        }
    }

    private static Map<String, String> labels(NodeTemplate template, int index) {
        Map<String, String> labels = new TreeMap<>();
        labels.put(ZONE_LABEL, template.zone(index));
        labels.put(REGION_LABEL, template.regionOfZones());
        for (String domain : List.of("kubernetes.io/", "beta.kubernetes.io/")) {
            labels.put(domain + "arch", template.architecture());
            labels.put(domain + "os", template.os());
        }
        labels.put(BETA_INSTANCE_TYPE_LABEL, template.labels().getOrDefault(INSTANCE_TYPE_LABEL, ""));
        labels.values().removeIf(String::isEmpty);
        labels.putAll(template.labels());
        return labels;
    }

    private static String identity(Taint taint) {
        return taint.key() + ":" + taint.effect().text();
    }

    private static String identity(JsonNode taint) {
        return taint.path("key").asString("") + ":" + taint.path("effect").asString("");
    }

    /** Whether a pool has registered this Node, rather than a user, an autoscaler or a kubelet. */
    public boolean isRegisteredByPool(JsonNode node) {
        String name = node.path("metadata").path("name").asString("");
        if (!applied(node).isEmpty()) {
            return Part.NODE.of(node).equals(digest(namePrefix + "/" + name));
        }
        JsonNode labels = node.path("metadata").path("labels");
        return hasDefaultName(name) && labels.has(SimulatedNodes.LABEL)
                && (labels.has(NodePool.LABEL) || labels.path(INSTANCE_TYPE_LABEL).asString("").equals("hollow"))
                && node.path("status").path("nodeInfo").path("systemUUID").asString("").equals(uuid(name));
    }

    /** Whether {@link #isRegisteredByPool} can be true for a Node, judged by its metadata. */
    public boolean mayBeRegisteredByPool(String name, Map<String, String> annotations) {
        return annotations.containsKey(APPLIED) || hasDefaultName(name);
    }

    private boolean hasDefaultName(String name) {
        return name.startsWith(namePrefix) && name.substring(namePrefix.length()).matches("0|[1-9][0-9]*");
    }

    /** Whether a Node with this metadata has been made from the same template as a new one from {@link #apply}. */
    public static boolean isUpToDate(Map<String, String> labels, Map<String, String> annotations, JsonNode wanted) {
        return !labels.containsKey(RETAINED_LABEL) && applied(wanted).equals(annotations.getOrDefault(APPLIED, ""))
                && wanted.path("metadata").path("labels")
                        .path(NodePool.LABEL).asString("").equals(labels.get(NodePool.LABEL));
    }

    /**
     * Returns the JSON merge patch that gives an existing Node the status of its changed template; empty if the
     * template is the same. It must be applied before {@link #patch}, which records the change as done.
     */
    public static ObjectNode statusPatch(JsonNode existing, JsonNode wanted) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        if (applied(existing).equals(applied(wanted))) {
            return patch;
        }
        ObjectNode status = patch.putObject("status");
        for (String list : RESOURCE_LISTS) {
            copy(Part.RESOURCES.keys(existing, wanted), wanted.path("status").path(list), status.putObject(list));
        }
        JsonNode labels = wanted.path("metadata").path("labels");
        ObjectNode info = status.putObject("nodeInfo")
                .put("architecture", labels.path("kubernetes.io/arch").asString(""))
                .put("operatingSystem", labels.path("kubernetes.io/os").asString(""));
        // The simulator fills in its own version if this removes the pool's.
        copy(Set.of("kubeletVersion"), wanted.path("status").path("nodeInfo"), info);
        return patch;
    }

    /**
     * Returns the JSON merge patch that gives an existing Node the labels and taints of its template, and keeps those
     * that others have added. The taints are a single value, so the patch requires the Node's resource version.
     */
    public static ObjectNode patch(JsonNode existing, JsonNode wanted) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        ObjectNode metadata = patch.putObject("metadata");
        Set<String> labels = Part.LABELS.keys(existing, wanted);
        labels.addAll(List.of(NodePool.LABEL, RETAINED_LABEL));
        copy(labels, wanted.path("metadata").path("labels"), metadata.putObject("labels"));
        copy(Set.of(APPLIED), wanted.path("metadata").path("annotations"), metadata.putObject("annotations"));
        Set<String> taints = Part.TAINTS.keys(existing, wanted);
        if (!taints.isEmpty()) {
            metadata.set("resourceVersion", existing.path("metadata").path("resourceVersion"));
            Stream.concat(
                    existing.path("spec").path("taints").valueStream()
                            .filter(taint -> !taints.contains(identity(taint))),
                    wanted.path("spec").path("taints").valueStream().filter(taint -> taints.contains(identity(taint))))
                    .forEach(patch.putObject("spec").putArray("taints")::add);
        }
        return patch;
    }

    /** Copies values into a merge patch, which removes those that are missing. */
    private static void copy(Set<String> keys, JsonNode from, ObjectNode patch) {
        keys.forEach(key -> patch.set(key, from.has(key) ? from.get(key) : patch.nullNode()));
    }
}
