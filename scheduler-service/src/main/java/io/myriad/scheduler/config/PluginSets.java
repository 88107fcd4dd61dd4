package io.myriad.scheduler.config;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;

/**
 * The plugins that a profile enables at each extension point. The set for a specific point takes precedence over
 * {@code multiPoint}, which enables a plugin at every point that it implements.
 */
final class PluginSets {
    /** Upstream's plugins in the order of its default profile, with their weights and extension points. */
    private static final Map<String, Entry> PLUGINS = table("""
            SchedulingGates 0 preEnqueue
            PrioritySort 0 queueSort
            NodeName 0 filter
            NodeUnschedulable 0 filter
            TaintToleration 3 filter preScore score
            NodeAffinity 2 preFilter filter preScore score
            NodePorts 0 preFilter filter
            NodeResourcesFit 1 preFilter filter preScore score
            VolumeRestrictions 0 preFilter filter
            NodeVolumeLimits 0 preFilter filter
            VolumeBinding 0 preFilter filter reserve preBind preScore score
            VolumeZone 0 preFilter filter
            PodTopologySpread 2 preFilter filter preScore score
            InterPodAffinity 2 preFilter filter preScore score
            DynamicResources 2 preEnqueue preFilter filter postFilter reserve preBind preScore score
            DefaultPreemption 0 preEnqueue postFilter
            NodeResourcesBalancedAllocation 1 preScore score
            ImageLocality 1 score
            DefaultBinder 0 bind
            NodeDeclaredFeatures 0 preFilter filter
            """);
    private static final List<String> POINTS = List.of("preEnqueue", "queueSort", "preFilter", "filter", "postFilter",
            "preScore", "score", "reserve", "permit", "preBind", "bind", "postBind");
    private static final Set<String> REMOVED = Set.of("AzureDiskLimits", "CinderLimits", "EBSLimits", "GCEPDLimits");
    private static final Set<String> REFUSING_EARLY = Set.of("NodeAffinity", "VolumeRestrictions", "VolumeBinding",
            "VolumeZone", "DynamicResources");
    private static final String ALL = "*";

    private record Entry(int weight, Set<String> points) {}

    private final Map<String, Map<String, Integer>> enabled = new LinkedHashMap<>();
    private final String profile;

    /** @param profile the scheduler name, for error messages */
    PluginSets(String profile, JsonNode plugins) {
        this.profile = profile;
        Map<String, Integer> everywhere = everywhere(plugins.path("multiPoint"));
        for (String point : POINTS) {
            enabled.put(point, at(point, plugins.path(point), everywhere));
        }
    }

    private static Map<String, Entry> table(String text) {
        Map<String, Entry> table = new LinkedHashMap<>();
        text.lines().map(line -> line.split(" ")).forEach(words -> table.put(words[0],
                new Entry(Integer.parseInt(words[1]), Set.of(Arrays.copyOfRange(words, 2, words.length)))));
        return table;
    }

    private Map<String, Integer> everywhere(JsonNode custom) {
        Set<String> disabled = names(custom.path("disabled"));
        Map<String, Integer> plugins = new LinkedHashMap<>();
        if (!disabled.contains(ALL)) {
            PLUGINS.forEach((name, entry) -> plugins.put(name, entry.weight));
            plugins.keySet().removeAll(disabled);
        }
        Set<String> seen = new HashSet<>();
        for (JsonNode plugin : custom.path("enabled")) {
            String name = plugin.path("name").asString("");
            require(PLUGINS.containsKey(name), "PreEnqueuePlugin \"" + name + "\" does not exist");
            require(seen.add(name), "plugin \"" + name + "\" already registered");
            plugins.put(name, plugin.path("weight").asInt(0));
        }
        return plugins;
    }

    private Map<String, Integer> at(String point, JsonNode custom, Map<String, Integer> everywhere) {
        String type = Character.toUpperCase(point.charAt(0)) + point.substring(1) + "Plugin";
        Map<String, Integer> plugins = new LinkedHashMap<>();
        for (JsonNode plugin : custom.path("enabled")) {
            String name = plugin.path("name").asString("");
            Entry entry = PLUGINS.get(name);
            require(entry != null, type + " \"" + name + "\" does not exist");
            require(entry == null || entry.points.contains(point),
                    "plugin \"" + name + "\" does not extend " + type + " plugin");
            require(plugins.put(name, plugin.path("weight").asInt(0)) == null,
                    "plugin \"" + name + "\" already registered as \"" + type + "\"");
        }
        Set<String> disabled = names(custom.path("disabled"));
        if (!disabled.contains(ALL)) {
            everywhere.forEach((name, weight) -> {
                Entry entry = PLUGINS.get(name);
                if (entry != null && entry.points.contains(point) && !disabled.contains(name)) {
                    plugins.putIfAbsent(name, weight);
                }
            });
        }
        return plugins;
    }

    private static Set<String> names(JsonNode list) {
        Set<String> names = new HashSet<>();
        list.forEach(plugin -> names.add(plugin.path("name").asString("")));
        return names;
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "initializing profiles: creating profile for scheduler name " + profile + ": " + problem);
        }
    }

    /** Whether the plugin is enabled at the extension point. */
    boolean has(String point, String plugin) {
        return enabled.getOrDefault(point, Map.of()).containsKey(plugin);
    }

    /** Returns the plugin's score weight, or 0 if it is not enabled for scoring. */
    int weight(String plugin) {
        Integer weight = enabled.getOrDefault("score", Map.of()).get(plugin);
        return weight == null ? 0 : Math.max(weight, 1);
    }

    /** Rejects invalid plugin sets, and those that only upstream supports. */
    void validate(String path, JsonNode plugins, ValidationErrors findings) {
        for (String point : POINTS) {
            int index = 0;
            for (JsonNode plugin : plugins.path(point).path("enabled")) {
                String name = plugin.path("name").asString("");
                findings.require(!REMOVED.contains(name), FieldError.invalid(
                        path + "." + point + ".enabled[" + index++ + "]", name,
                        "was invalid in version \"kubescheduler.config.k8s.io/v1\" (KubeSchedulerConfiguration is "
                                + "version \"kubescheduler.config.k8s.io/v1\")"));
            }
        }
        int sorts = enabled.getOrDefault("queueSort", Map.of()).size();
        require(sorts == 1, "only one queue sort plugin required for profile with scheduler name \"" + profile
                + "\", but got " + sorts);
        require(has("bind", "DefaultBinder"),
                "at least one bind plugin is needed for profile with scheduler name \"" + profile + "\"");
        findings.require(has("preEnqueue", "SchedulingGates"), FieldError.forbidden(path + ".preEnqueue",
                "SchedulingGates cannot be disabled"));
        prepared(path, "preFilter", "filter", findings);
        prepared(path, "preScore", "score", findings);
        for (String plugin : List.of("VolumeBinding", "DynamicResources")) {
            for (String point : has("filter", plugin) ? List.of("reserve", "preBind") : List.<String>of()) {
                findings.require(has(point, plugin), FieldError.forbidden(path + "." + point,
                        plugin + " can only be disabled together with its filter"));
            }
        }
    }

    /**
     * Rejects a plugin that is enabled at Filter or Score without its PreFilter or PreScore, since both are one step
     * here. The reverse is harmless, except for plugins whose upstream PreFilter can reject pods.
     */
    private void prepared(String path, String before, String point, ValidationErrors findings) {
        for (String name : new TreeSet<>(PLUGINS.keySet())) {
            Entry entry = PLUGINS.get(name);
            if (entry != null && entry.points.contains(before) && entry.points.contains(point)
                    && (has(point, name) || before.equals("preFilter") && REFUSING_EARLY.contains(name))) {
                findings.require(has(before, name) == has(point, name), FieldError.forbidden(path + "." + before,
                        name + " can only be enabled or disabled together with its " + point));
            }
        }
    }
}
