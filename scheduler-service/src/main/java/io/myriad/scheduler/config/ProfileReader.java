package io.myriad.scheduler.config;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.flags.FlagValues;
import io.myriad.scheduler.core.Plugin;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.Shape;
import io.myriad.scheduler.model.AffinityReader;
import io.myriad.scheduler.model.PreferredNodeTerm;
import io.myriad.scheduler.model.SpreadConstraint;

/** Converts a {@code KubeSchedulerProfile} to a {@link Profile}. */
final class ProfileReader {
    private static final int MAX_CUSTOM_SCORE = 10;
    private static final JsonNode NOTHING = JsonNodes.FACTORY.objectNode();

    private final JsonNode given;
    private final String path;
    private final Features features;
    private final ValidationErrors findings;
    private final Map<String, JsonNode> arguments = new HashMap<>();
    private final Map<String, String> paths = new HashMap<>();

    /** @param path the profile's field path, for error messages */
    ProfileReader(JsonNode given, String path, Features features, ValidationErrors findings) {
        this.given = given;
        this.features = features;
        this.path = path;
        this.findings = findings;
        int index = 0;
        for (JsonNode plugin : given.path("pluginConfig")) {
            String at = path + ".pluginConfig[" + index++ + "]";
            String name = plugin.path("name").asString("");
            findings.require(arguments.put(name, plugin.path("args")) == null, FieldError.duplicate(at, name));
            paths.putIfAbsent(name, at + ".args.");
        }
    }

    private JsonNode arguments(String plugin) {
        return arguments.getOrDefault(plugin, NOTHING);
    }

    private String at(String plugin, String field) {
        return paths.getOrDefault(plugin, "") + field;
    }

    /**
     * Reads and validates the profile.
     *
     * @param nodesToScorePercent the global {@code percentageOfNodesToScore}, used if the profile sets none
     * @param ignored the resources that extenders manage and the scheduler ignores
     */
    Profile read(String schedulerName, int nodesToScorePercent, Set<String> ignored) {
        PluginSets plugins = new PluginSets(schedulerName, given.path("plugins"));
        plugins.validate(path + ".plugins", given.path("plugins"), findings);
        Set<Plugin> filters = EnumSet.noneOf(Plugin.class);
        for (Plugin plugin : Plugin.values()) {
            if (plugins.has("filter", plugin.label())) {
                filters.add(plugin);
            }
        }
        JsonNode added = arguments("NodeAffinity").path("addedAffinity");
        JsonNode required = added.path("requiredDuringSchedulingIgnoredDuringExecution");
        List<PreferredNodeTerm> preferred = AffinityReader.preferredNodes(added);
        return new Profile(schedulerName, filters, new Profile.Weights(plugins.weight("TaintToleration"),
                plugins.weight("NodeAffinity"), plugins.weight("NodeResourcesFit"), plugins.weight("VolumeBinding"),
                plugins.weight("PodTopologySpread"), plugins.weight("InterPodAffinity"),
                plugins.weight("NodeResourcesBalancedAllocation"), plugins.weight("ImageLocality"),
                plugins.weight("DynamicResources")),
                percent(given, path + ".", nodesToScorePercent, findings), fit(ignored),
                new Profile.Balance(balanced(), true),
                required.isMissingNode()
                        ? NodeRequirement.NONE
                        : NodeRequirement.of(LabelSelector.everything(), required),
                preferred, spread(), affinity(), plugins.has("postFilter", "DefaultPreemption") ? preemption() : null,
                volumes(), devices());
    }

    /** Reads {@code percentageOfNodesToScore}, which can be set globally and per profile. */
    static int percent(JsonNode object, String prefix, int fallback, ValidationErrors findings) {
        JsonNode percent = object.path("percentageOfNodesToScore");
        findings.require(percent.asInt(0) >= 0 && percent.asInt(0) <= 100, FieldError
                .invalid(prefix + "percentageOfNodesToScore", percent.asInt(0), "not in valid range [0-100]"));
        return percent.asInt(fallback);
    }

    // ---- resources

    private Profile.Fit fit(Set<String> ignoredByExtenders) {
        String plugin = "NodeResourcesFit";
        JsonNode args = arguments(plugin);
        Set<String> ignored = names(args.path("ignoredResources"), at(plugin, "ignoredResources"));
        Set<String> groups = names(args.path("ignoredResourceGroups"), at(plugin, "ignoredResourceGroups"));
        groups.forEach(group -> findings.require(!group.contains("/"), FieldError.invalid(
                at(plugin, "ignoredResourceGroups"), group, "resource group name can't contain '/'")));
        JsonNode strategy = args.path("scoringStrategy");
        String type = strategy.path("type").asString(strategy.isMissingNode() ? "LeastAllocated" : "");
        JsonNode ratio = strategy.path("requestedToCapacityRatio");
        List<Profile.ResourceWeight> weights = new ArrayList<>();
        for (JsonNode resource : strategy.path("resources")) {
            long weight = resource.path("weight").asLong(0) == 0 ? 1 : resource.path("weight").asLong();
            String name = resource.path("name").asString("");
            findings.require(weight > 0 && weight <= 100,
                    FieldError.invalid(at(plugin, "scoringStrategy.resources[" + weights.size() + "].weight"), weight,
                            "resource weight of " + name + " not in valid range (0, 100]"));
            weights.add(new Profile.ResourceWeight(name, weight));
        }
        Profile.Strategy how = switch (type) {
            case "MostAllocated" -> Profile.Strategy.MOST;
            case "RequestedToCapacityRatio" -> Profile.Strategy.RATIO;
            default -> Profile.Strategy.LEAST;
        };
        findings.require(!type.isEmpty() && (how != Profile.Strategy.LEAST || type.equals("LeastAllocated")),
                FieldError.notSupported(at(plugin, "scoringStrategy.type"), type,
                        List.of("LeastAllocated", "MostAllocated", "RequestedToCapacityRatio")));
        if (how == Profile.Strategy.RATIO) {
            findings.require(!ratio.isMissingNode(),
                    FieldError.required(at(plugin, "scoringStrategy.requestedToCapacityRatio"),
                            "must be specified when type is RequestedToCapacityRatio"));
        } else {
            findings.require(ratio.isMissingNode(),
                    FieldError.forbidden(at(plugin, "scoringStrategy.requestedToCapacityRatio"),
                            "must be nil when type is not RequestedToCapacityRatio"));
        }
        Shape shape = how == Profile.Strategy.RATIO && !ratio.isMissingNode()
                ? shape(ratio.path("shape"), at(plugin, "scoringStrategy.requestedToCapacityRatio.shape"))
                : Shape.LEAST_USED;
        return new Profile.Fit(ignoredByExtenders.isEmpty() ? ignored : ignoredByExtenders, groups, how,
                weights.isEmpty() ? Profile.Fit.CPU_AND_MEMORY : weights, shape);
    }

    private Set<String> names(JsonNode list, String at) {
        Set<String> names = new HashSet<>();
        int index = 0;
        for (JsonNode name : list) {
            String where = at + "[" + index++ + "]";
            String text = name.asString("");
            Names.qualifiedName(text).forEach(wrong -> findings.add(FieldError.invalid(where, text, wrong)));
            names.add(text);
        }
        return names;
    }

    private List<String> balanced() {
        String plugin = "NodeResourcesBalancedAllocation";
        List<String> names = new ArrayList<>();
        for (JsonNode resource : arguments(plugin).path("resources")) {
            String at = at(plugin, "resources[" + names.size() + "].");
            String name = resource.path("name").asString("");
            long weight = resource.path("weight").asLong(0);
            findings.require(!names.contains(name), FieldError.duplicate(at + "name", name));
            findings.require(weight == 0 || weight == 1, FieldError.invalid(at + "weight", weight, "must be 1"));
            names.add(name);
        }
        return names.isEmpty() ? Profile.CPU_AND_MEMORY : names;
    }

    private Shape shape(JsonNode given, String at) {
        List<Shape.Point> points = new ArrayList<>();
        findings.require(!given.isEmpty(), FieldError.required(at, "at least one point must be specified"));
        for (JsonNode point : given) {
            String where = at + "[" + points.size() + "].";
            int utilization = point.path("utilization").asInt(0);
            int score = point.path("score").asInt(0);
            findings.require(points.isEmpty() || points.getLast().utilization() < utilization, FieldError.invalid(
                    where + "utilization", utilization, "values must be sorted in increasing order"));
            findings.require(utilization >= 0 && utilization <= 100,
                    FieldError.invalid(where + "utilization", utilization, "not in valid range [0, 100]"));
            findings.require(score >= 0 && score <= MAX_CUSTOM_SCORE,
                    FieldError.invalid(where + "score", score, "not in valid range [0, " + MAX_CUSTOM_SCORE + "]"));
            points.add(new Shape.Point(utilization, score * (100L / MAX_CUSTOM_SCORE)));
        }
        return points.isEmpty() ? Shape.LEAST_USED : new Shape(points);
    }

    // ---- pods

    private @Nullable List<SpreadConstraint> spread() {
        String plugin = "PodTopologySpread";
        JsonNode args = arguments(plugin);
        String type = args.path("defaultingType").asString("");
        JsonNode constraints = args.path("defaultConstraints");
        boolean system = type.isEmpty() || type.equals("System");
        findings.require(system || type.equals("List"),
                FieldError.notSupported(at(plugin, "defaultingType"), type, List.of("System", "List")));
        findings.require(!system || constraints.isEmpty(), FieldError.invalid(at(plugin, "defaultingType"), "System",
                "when .defaultConstraints are not empty"));
        Set<String> seen = new HashSet<>();
        int index = 0;
        for (JsonNode constraint : constraints) {
            validate(constraint, at(plugin, "defaultConstraints[" + index++ + "]"), seen);
        }
        return system ? null : AffinityReader.spread(args.path("defaultConstraints"), Map.of());
    }

    private void validate(JsonNode constraint, String at, Set<String> seen) {
        int maxSkew = constraint.path("maxSkew").asInt(0);
        String key = constraint.path("topologyKey").asString("");
        String action = constraint.path("whenUnsatisfiable").asString("");
        findings.require(maxSkew > 0, FieldError.invalid(at + ".maxSkew", maxSkew, "not in valid range (0, inf)"));
        if (key.isEmpty()) {
            findings.add(FieldError.required(at + ".topologyKey", "can not be empty"));
        } else {
            Names.qualifiedName(key)
                    .forEach(wrong -> findings.add(FieldError.invalid(at + ".topologyKey", key, wrong)));
        }
        if (action.isEmpty()) {
            findings.add(FieldError.required(at + ".whenUnsatisfiable", "can not be empty"));
        } else {
            findings.require(action.equals("DoNotSchedule") || action.equals("ScheduleAnyway"),
                    FieldError.notSupported(at + ".whenUnsatisfiable", action,
                            List.of("DoNotSchedule", "ScheduleAnyway")));
        }
        findings.require(!constraint.has("labelSelector"), FieldError.forbidden(at + ".labelSelector",
                "constraint must not define a selector, as they deduced for each pod"));
        findings.require(seen.add(key + ", " + action), FieldError.duplicate(at, "{" + key + ", " + action + "}"));
    }

    private Profile.Affinity affinity() {
        JsonNode args = arguments("InterPodAffinity");
        int weight = args.path("hardPodAffinityWeight").asInt(1);
        findings.require(weight >= 0 && weight <= 100,
                FieldError.invalid(at("InterPodAffinity", "hardPodAffinityWeight"), weight,
                        "not in valid range [0, 100]"));
        return new Profile.Affinity(weight, args.path("ignorePreferredTermsOfExistingPods").asBoolean(false));
    }

    private Profile.Preemption preemption() {
        String plugin = "DefaultPreemption";
        int percent = arguments(plugin).path("minCandidateNodesPercentage").asInt(10);
        int absolute = arguments(plugin).path("minCandidateNodesAbsolute").asInt(100);
        String percentAt = at(plugin, "minCandidateNodesPercentage");
        String absoluteAt = at(plugin, "minCandidateNodesAbsolute");
        findings.require(percent >= 0 && percent <= 100,
                FieldError.invalid(percentAt, percent, "not in valid range [0, 100]"));
        findings.require(absolute >= 0, FieldError.invalid(absoluteAt, absolute, "not in valid range [0, inf)"));
        if (percent == 0 && absolute == 0) {
            findings.add(FieldError.invalid(percentAt, percent,
                    "cannot be zero at the same time as minCandidateNodesAbsolute"));
            findings.add(FieldError.invalid(absoluteAt, absolute,
                    "cannot be zero at the same time as minCandidateNodesPercentage"));
        }
        return new Profile.Preemption(absolute, percent);
    }

    private Profile.Devices devices() {
        String plugin = "DynamicResources";
        long search = millis(plugin, "filterTimeout", Profile.Devices.STANDARD.searchMillis());
        long ready = millis(plugin, "bindingTimeout", Profile.Devices.STANDARD.readyMillis());
        findings.require(search >= 0, FieldError.invalid(at(plugin, "filterTimeout"),
                arguments(plugin).path("filterTimeout").asString(""), "must be zero or positive"));
        findings.require(ready >= 1000, FieldError.invalid(at(plugin, "bindingTimeout"),
                arguments(plugin).path("bindingTimeout").asString(""), "must be at least 1 second"));
        return new Profile.Devices(search, ready);
    }

    private long millis(String plugin, String field, long fallback) {
        JsonNode given = arguments(plugin).path(field);
        return given.isMissingNode()
                ? fallback
                : FlagValues.parseDuration(at(plugin, field), given.asString("")).toMillis();
    }

    private Profile.Volumes volumes() {
        String plugin = "VolumeBinding";
        JsonNode args = arguments(plugin);
        long seconds = args.path("bindTimeoutSeconds").asLong(600);
        findings.require(seconds >= 0, FieldError.invalid(at(plugin, "bindTimeoutSeconds"), seconds,
                "invalid BindTimeoutSeconds, should not be a negative value"));
        findings.require(args.path("shape").isEmpty() || features.isEnabled(Feature.STORAGE_CAPACITY_SCORING),
                FieldError.invalid(at(plugin, "shape"), args.path("shape"),
                        "unexpected field `shape`, remove it or turn on the feature gate StorageCapacityScoring"));
        return new Profile.Volumes(Math.min(seconds, Integer.MAX_VALUE) * 1000,
                args.path("shape").isEmpty() ? Shape.LEAST_USED : shape(args.path("shape"), at(plugin, "shape")));
    }
}
