package io.myriad.importer.source;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;

/** Finds built-in resources by the names that people and tools give to files. */
final class ResourceNames {
    private static final Map<String, Resource> BY_NAME = index();

    private ResourceNames() {}

    private static Map<String, Resource> index() {
        Map<String, String> preferred = Schema.builtin().groups().stream()
                .collect(Collectors.toMap(Schema.Group::name, Schema.Group::preferredVersion));
        Map<String, Resource> index = new HashMap<>();
        for (Resource resource : Schema.builtin().resources()) {
            if (resource.verbs().contains("list")
                    && resource.kind().version().equals(preferred.get(resource.kind().group()))) {
                Stream.concat(Stream.of(plural(resource), resource.singular(), resource.name().groupResource()),
                        resource.shortNames().stream().flatMap(name -> Stream.of(name, name + "s")))
                        .forEach(name -> index.putIfAbsent(name, resource));
            }
        }
        return Map.copyOf(index);
    }

    /** Accepts {@code poddisruptionbudgets.policy}, {@code pod-disruption-budgets}, {@code pdb} and the like. */
    static @Nullable Resource find(String name) {
        return BY_NAME.get(normalized(name));
    }

    /** Whether a name is the full plural of a resource, which a namespace or an object rarely has by chance. */
    static boolean isPlural(String name) {
        Resource resource = find(name);
        return resource != null && normalized(name).startsWith(plural(resource));
    }

    private static String plural(Resource resource) {
        return resource.name().groupResource().split("\\.", 2)[0];
    }

    private static String normalized(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
