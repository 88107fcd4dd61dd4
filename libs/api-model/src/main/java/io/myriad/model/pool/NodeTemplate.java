package io.myriad.model.pool;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.myriad.api.value.GoDuration;
import io.myriad.model.taint.Taint;

/**
 * What the nodes of a pool have in common. An empty string or a missing resource stands for the simulator's default.
 *
 * @param resources canonical quantities by resource name
 * @param readyAfter how long a new node is not ready
 */
public record NodeTemplate(Map<String, String> resources, List<Devices> devices, Map<String, String> labels,
        List<Taint> taints, List<String> zones, String region, String architecture, String os, String kubeletVersion,
        Duration readyAfter) {
    /** The template that sets nothing. */
    public static final NodeTemplate EMPTY = new NodeTemplate(Map.of(), List.of(), Map.of(), List.of(), List.of(), "",
            "", "", "", Duration.ZERO);
    /** The name of a zone such as us-east-1a or europe-west4-b, which starts with that of its region. */
    private static final Pattern CLOUD_ZONE = Pattern.compile("(.*[0-9])-?[a-z]");
    private static final String DEFAULT_REGION = "region-1";

    /** Returns the zone of a node, which does not depend on the size of its pool; empty without zones. */
    public String zone(int index) {
        return zones.isEmpty() ? "" : zones.get(index % zones.size());
    }

    /** Returns the region: the given one, or else that which the zones' names imply; empty if there are neither. */
    String regionOfZones() {
        if (!region.isEmpty() || zones.isEmpty()) {
            return region;
        }
        Matcher zone = CLOUD_ZONE.matcher(zones.getFirst());
        return zone.matches() && zones.stream().allMatch(other -> other.startsWith(zone.group(1)))
                ? zone.group(1)
                : DEFAULT_REGION;
    }

    /** Returns a taint in the syntax of {@code kubectl taint}. */
    static String text(Taint taint) {
        return taint.key() + (taint.value().isEmpty() ? "" : "=" + taint.value()) + ":" + taint.effect().text();
    }

    /** Returns the fields that are set, as {@link PoolReader} reads them. */
    Map<String, Object> definition() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("resources", new TreeMap<>(resources));
        fields.put("devices", devices.stream().map(Devices::definition).toList());
        fields.put("labels", new TreeMap<>(labels));
        fields.put("taints", taints.stream().map(NodeTemplate::text).toList());
        fields.put("zones", zones);
        fields.put("region", region);
        fields.put("architecture", architecture);
        fields.put("os", os);
        fields.put("kubeletVersion", kubeletVersion);
        fields.put("readyAfter", readyAfter.isZero() ? "" : GoDuration.format(readyAfter.toNanos()));
        fields.values().removeIf(value -> List.of("", List.of(), Map.of()).contains(value));
        return fields;
    }
}
