package io.myriad.model.pool;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.yaml.snakeyaml.nodes.Tag;

import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Names;
import io.myriad.api.value.Quantity;
import io.myriad.model.simulation.SimulatedNodes;
import io.myriad.model.taint.Taint;

/** Reads one pool, and rejects whatever the API server would reject in its Nodes. */
final class PoolReader {
    private static final int ENTRIES_MAX = 128;
    private static final int ZONES_MAX = 256;
    private static final int PODS_MAX = 32_000;
    private static final Duration READY_AFTER_MAX = Duration.ofHours(24);
    /** Schedulers count resources in thousandths, in 64 bits. */
    private static final Quantity QUANTITY_MAX = Quantity.parse("8Pi");
    private static final List<String> ARCHITECTURES = List.of("amd64", "arm64", "arm", "ppc64le", "s390x",
            "riscv64", "loong64");
    private static final List<String> SYSTEMS = List.of("linux", "windows");
    private static final List<String> EFFECTS = List.of("NoSchedule", "PreferNoSchedule", "NoExecute");
    private static final Pattern TAINT = Pattern.compile("([^=:]*)(?:=([^=:]*))?:([^=:]*)");
    private static final Pattern KUBELET_VERSION = Pattern
            .compile("v?([0-9]{1,4}\\.[0-9]{1,4})(\\.[0-9]{1,4}(?:[-+][-+.0-9A-Za-z]{1,64})?)?");
    /** The labels that other fields determine, with those fields. */
    private static final Map<String, String> DERIVED_LABELS = Map.of(NodePool.LABEL, "name", "kubernetes.io/hostname",
            "namePattern", "kubernetes.io/arch", "architecture", "beta.kubernetes.io/arch", "architecture",
            "kubernetes.io/os", "os", "beta.kubernetes.io/os", "os");

    private PoolReader() {}

    /** @param defaults the default pool, whose count and name pattern apply if its definition has none */
    static NodePool read(Field pool, NodePool defaults) {
        Function<String, Field> fields = pool.fields("name", "count", "namePattern", "resources", "devices", "labels",
                "taints", "zones", "region", "architecture", "os", "kubeletVersion", "readyAfter");
        String name = fields.apply("name").text(Names::dns1123Label);
        boolean isDefault = name.equals(NodePool.DEFAULT);
        Field count = fields.apply("count");
        Field pattern = fields.apply("namePattern");
        NamePattern usual = isDefault ? defaults.namePattern() : NamePattern.ofPrefix(name + "-");
        NodePool read = new NodePool(name,
                isDefault && count.isAbsent() ? defaults.count() : count.number(0, NodePools.NODES_MAX),
                pattern.isAbsent() ? usual : NamePattern.read(pattern), template(fields));
        checkNames(read, pattern);
        return read;
    }

    /** Checks the longest name in each zone, so that the pool can be scaled to any size. */
    private static void checkNames(NodePool pool, Field pattern) {
        List<String> zones = pool.template().zones();
        String text = pool.namePattern().toString();
        pattern.check(text, !zones.isEmpty() || !text.contains(NamePattern.ZONE), "{zone} needs the field zones");
        for (String zone : zones.isEmpty() ? List.of("") : zones) {
            String name = pool.namePattern().name(NodePools.NODES_MAX - 1, zone);
            pattern.check(text, Names.dns1123Subdomain(name).isEmpty() && Names.labelValue(name).isEmpty(),
                    "a node name such as '" + name + "' must be at most 63 lower-case letters, digits, '-' and '.',"
                            + " and start and end with a letter or digit");
        }
    }

    private static NodeTemplate template(Function<String, Field> fields) {
        List<String> zones = zones(fields.apply("zones"));
        String region = fields.apply("region").textOr("", PoolReader::nonEmptyLabelValue);
        Map<String, String> derived = new TreeMap<>(DERIVED_LABELS);
        if (!zones.isEmpty()) {
            derived.put(PoolNodes.ZONE_LABEL, "zones");
        }
        if (!region.isEmpty()) {
            derived.put(PoolNodes.REGION_LABEL, "region");
        }
        return new NodeTemplate(resources(fields.apply("resources")), DevicesReader.read(fields.apply("devices")),
                labels(fields.apply("labels"), derived), taints(fields.apply("taints")), zones, region,
                fields.apply("architecture").textOr("", oneOf(ARCHITECTURES)),
                fields.apply("os").textOr("", oneOf(SYSTEMS)), kubeletVersion(fields.apply("kubeletVersion")),
                readyAfter(fields.apply("readyAfter")));
    }

    private static Function<String, List<String>> oneOf(List<String> values) {
        return text -> values.contains(text) ? List.of() : List.of("must be one of " + String.join(", ", values));
    }

    private static List<String> nonEmptyLabelValue(String text) {
        return text.isEmpty() ? List.of("must not be empty") : Names.labelValue(text);
    }

    private static Map<String, String> resources(Field field) {
        Map<String, String> resources = new TreeMap<>();
        field.entries(ENTRIES_MAX).forEach((name, value) -> resources.put(name, resource(name, value)));
        return resources;
    }

    private static String resource(String name, Field field) {
        field.check(name, Names.qualifiedName(name));
        if (name.equals("pods")) {
            return Integer.toString(field.number(1, PODS_MAX));
        }
        Quantity quantity = quantity(field, name.equals("cpu")
                ? "a number of cores, such as 8, 0.5 or 500m"
                : name.contains("/") ? "a whole number, such as 8" : "a quantity such as 512Mi or 64Gi");
        if (name.equals("cpu") || name.equals("memory")) {
            field.check(field.text(), quantity.signum() > 0, "must be greater than 0");
        } else if (name.contains("/")) {
            field.check(name, !name.contains("kubernetes.io/") && !name.startsWith("requests."),
                    "an extended resource must be outside the domain kubernetes.io, and not start with 'requests.'");
        } else {
            field.check(name, name.matches("ephemeral-storage|hugepages-[1-9][0-9]{0,5}[KMG]i"),
                    "must be cpu, memory, pods, ephemeral-storage, hugepages-SIZE, or an extended resource with a"
                            + " domain, such as nvidia.com/gpu");
        }
        boolean isCpu = name.equals("cpu");
        BigDecimal units = isCpu ? quantity.amount().movePointRight(3) : quantity.amount();
        // Bytes are rounded up, as in 1.1Gi; "512m" is a misspelling of 512Mi.
        boolean isBytes = !isCpu && !name.contains("/") && !field.text().endsWith("m");
        field.check(field.text(), isBytes || units.stripTrailingZeros().scale() <= 0,
                isCpu ? "must be a multiple of 1m" : "must be a whole number; the suffix m means thousandths");
        return (isCpu ? quantity : Quantity.of(quantity.value(), quantity.format())).canonical();
    }

    /** @param expected describes valid values, such as "a quantity such as 64Gi" */
    static Quantity quantity(Field field, String expected) {
        String text = field.text();
        Quantity quantity;
        try {
            quantity = Quantity.parse(text);
        } catch (IllegalArgumentException e) {
            throw field.invalid("'" + text + "' is not valid: must be " + expected);
        }
        field.check(text, quantity.signum() >= 0, "must not be negative");
        field.check(text, quantity.compareTo(QUANTITY_MAX) <= 0, "is too large; must be " + expected);
        return quantity;
    }

    private static Map<String, String> labels(Field field, Map<String, String> derived) {
        Map<String, String> labels = new TreeMap<>();
        field.entries(ENTRIES_MAX).forEach((key, value) -> {
            value.check(key, Names.qualifiedName(key));
            if (derived.containsKey(key)) {
                throw value.invalid("is set by the field " + derived.get(key));
            }
            if (key.equals(SimulatedNodes.LABEL)) {
                throw value.invalid("is set on all simulated nodes");
            }
            labels.put(key, value.textOr("", Names::labelValue));
        });
        return labels;
    }

    private static List<Taint> taints(Field field) {
        List<Taint> taints = new ArrayList<>();
        for (Field item : field.items(ENTRIES_MAX)) {
            Taint taint = item.isScalar() ? shortTaint(item) : taint(item.fields("key", "value", "effect"));
            if (taints.stream().anyMatch(taint::matches)) {
                throw item.invalid("another taint has the same key and effect");
            }
            taints.add(taint);
        }
        return List.copyOf(taints);
    }

    private static Taint taint(Function<String, Field> fields) {
        return new Taint(fields.apply("key").text(Names::qualifiedName),
                fields.apply("value").textOr("", Names::labelValue),
                Taint.Effect.of(fields.apply("effect").text(oneOf(EFFECTS))));
    }

    /** Reads a taint in the syntax of {@code kubectl taint}. */
    private static Taint shortTaint(Field field) {
        Matcher parts = TAINT.matcher(field.text());
        field.check(field.text(), parts.matches(),
                "must be KEY=VALUE:EFFECT or KEY:EFFECT, such as gpu=true:NoSchedule");
        String value = parts.group(2) == null ? "" : parts.group(2);
        return new Taint(field.check(parts.group(1), Names.qualifiedName(parts.group(1))),
                field.check(value, Names.labelValue(value)),
                Taint.Effect.of(field.check(parts.group(3), oneOf(EFFECTS).apply(parts.group(3)))));
    }

    private static List<String> zones(Field field) {
        if (field.isScalar()) {
            field.check(field.text(), field.is(Tag.INT), "must be a list of names, or a number of zones");
            return IntStream.range(0, field.number(1, 'z' - 'a' + 1)).mapToObj(i -> "zone-" + (char) ('a' + i))
                    .toList();
        }
        List<String> zones = new ArrayList<>();
        for (Field item : field.items(ZONES_MAX)) {
            String zone = item.text(PoolReader::nonEmptyLabelValue);
            zones.add(item.check(zone, !zones.contains(zone), "is given twice"));
        }
        return List.copyOf(zones);
    }

    private static String kubeletVersion(Field field) {
        if (field.isAbsent()) {
            return "";
        }
        Matcher parts = KUBELET_VERSION.matcher(field.text());
        field.check(field.text(), parts.matches(), "must be a version such as v1.36.4");
        return "v" + parts.group(1) + (parts.group(2) == null ? ".0" : parts.group(2));
    }

    private static Duration readyAfter(Field field) {
        if (field.isAbsent()) {
            return Duration.ZERO;
        }
        String text = field.text();
        try {
            Duration duration = Duration.ofNanos(GoDuration.parse(text));
            if (!duration.isNegative() && duration.toNanosPart() == 0 && duration.compareTo(READY_AFTER_MAX) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // Reported below, like a duration out of range.
        }
        throw field.invalid("'" + text + "' is not valid: must be a duration in whole seconds of at most "
                + READY_AFTER_MAX.toHours() + "h, such as 45s or 2m");
    }
}
