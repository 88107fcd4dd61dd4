package io.myriad.apiserver.flowcontrol;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.authorization.AuthorizerChain;
import io.myriad.apiserver.bootstrap.BootstrapTable;
import io.myriad.apiserver.flowcontrol.FlowSchema.NonResourceRule;
import io.myriad.apiserver.flowcontrol.FlowSchema.ResourceRule;
import io.myriad.apiserver.flowcontrol.FlowSchema.Rule;
import io.myriad.apiserver.flowcontrol.FlowSchema.Subject;
import io.myriad.apiserver.isolation.Isolated;

/**
 * All flow schemas and priority levels.
 *
 * @param schemas the flow schemas in matching order; the last one is the catch-all
 * @param levels the priority levels, including unreferenced ones
 */
public record FlowConfiguration(List<FlowSchema> schemas, List<PriorityLevelConfiguration> levels) {
    /** The names of the mandatory schemas and levels, which stay in effect even if their objects are deleted. */
    static final List<String> MANDATORY = List.of("exempt", "catch-all");

    private static final Logger log = LoggerFactory.getLogger(FlowConfiguration.class);
    static final String GROUP = "flowcontrol.apiserver.k8s.io";
    private static final List<String> ANY = List.of("*");
    private static final List<String> READING = List.of("get", "list", "watch");

    /** Returns the configuration of a cluster with these objects. Schemas without a priority level have no effect. */
    static FlowConfiguration of(Collection<ObjectNode> schemas, Collection<ObjectNode> levels) {
        List<PriorityLevelConfiguration> allLevels = read("prioritylevelconfigurations", levels,
                PriorityLevelConfiguration::of);
        Set<String> names = allLevels.stream().map(PriorityLevelConfiguration::name).collect(Collectors.toSet());
        List<FlowSchema> allSchemas = read("flowschemas", schemas, FlowSchema::of).stream()
                .filter(schema -> names.contains(schema.level())).sorted(FlowSchema.ORDER).toList();
        int last = allSchemas.stream().map(FlowSchema::name).toList().indexOf("catch-all");
        return new FlowConfiguration(allSchemas.subList(0, last + 1), allLevels);
    }

    /** Parses the objects, skipping malformed ones and adding missing mandatory ones. */
    private static <T> List<T> read(String resource, Collection<ObjectNode> objects, Function<ObjectNode, T> reader) {
        Map<String, T> read = new LinkedHashMap<>();
        for (ObjectNode object : objects) {
            Isolated.run(log, "read " + resource + " " + name(object),
                    () -> read.put(name(object), reader.apply(object)));
        }
        MANDATORY
                .forEach(name -> read.computeIfAbsent(name,
                        missing -> reader.apply(BootstrapTable.object(resource, name))));
        return List.copyOf(read.values());
    }

    static String name(JsonNode object) {
        return object.path("metadata").path("name").asString("");
    }

    /** Returns the configuration of a new cluster. */
    public static FlowConfiguration ofNewCluster() {
        Map<Boolean, List<ObjectNode>> objects = BootstrapTable.objects(GROUP).stream()
                .collect(Collectors.partitioningBy(object -> object.path("kind").asString("").equals("FlowSchema")));
        return of(objects.getOrDefault(true, List.of()), objects.getOrDefault(false, List.of()));
    }

    /**
     * Returns a configuration that acts as max-in-flight limits: requests over a limit are rejected immediately.
     *
     * @param reading the maximum number of read-only requests in flight
     * @param writing the maximum number of mutating requests in flight
     */
    public static FlowConfiguration plain(int reading, int writing) {
        return new FlowConfiguration(
                List.of(schema("exempt", AuthorizerChain.MASTERS, ANY), schema("readOnly", "*", READING),
                        schema("mutating", "*", ANY)),
                List.of(new PriorityLevelConfiguration("exempt", "", true, 0, 0, null, null),
                        level("readOnly", reading),
                        level("mutating", writing)));
    }

    private static FlowSchema schema(String name, String group, List<String> verbs) {
        return new FlowSchema(name, "", 1, name, FlowSchema.DistinguisherMethod.ONE,
                List.of(new Rule(List.of(Subject.group(group)),
                        List.of(new ResourceRule(verbs, ANY, ANY, true, ANY)),
                        List.of(new NonResourceRule(verbs, ANY)))),
                Optional.empty());
    }

    private static PriorityLevelConfiguration level(String name, int seats) {
        return new PriorityLevelConfiguration(name, "", false, seats, 0, 0, null);
    }
}
