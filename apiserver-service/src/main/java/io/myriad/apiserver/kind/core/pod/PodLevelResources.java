package io.myriad.apiserver.kind.core.pod;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.quota.PodResources;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** Defaults and validates pod-level resources ({@code spec.resources}). */
final class PodLevelResources {
    private PodLevelResources() {}

    /** Defaults unset pod-level resources from those of the containers. */
    static void complete(JsonNode spec) {
        if (!(spec.path("resources") instanceof ObjectNode resources)
                || resources.path("limits").isEmpty() && resources.path("requests").isEmpty()) {
            return;
        }
        defaultHugePageLimits(spec, resources);
        defaultRequests(spec, resources);
        Map<String, Quantity> limited = PodResources.limits(containers(spec));
        resources.path("requests").forEachEntry((name, amount) -> {
            if (PodResources.ofPods(name) && limitedEverywhere(spec, name)) {
                Quantity request = Check.quantity(amount);
                Quantity limit = limited.getOrDefault(name, request);
                add(resources, "limits", name, request.compareTo(limit) > 0 ? request : limit);
            }
        });
    }

    /** The defaults without PodLevelResourcesFixDefaulting: only a pod with limits gets requests. */
    static void defaultFromLimits(JsonNode spec) {
        if (spec.path("resources") instanceof ObjectNode resources
                && !(resources.path("limits").isEmpty() && resources.path("requests").isEmpty())) {
            defaultHugePageLimits(spec, resources);
            if (!resources.path("limits").isEmpty()) {
                defaultRequests(spec, resources);
            }
        }
    }

    private static void defaultHugePageLimits(JsonNode spec, ObjectNode resources) {
        PodResources.limits(containers(spec)).forEach((name, amount) -> {
            if (isHugePages(name) && !resources.path("requests").has(name)) {
                add(resources, "limits", name, amount);
            }
        });
    }

    private static void defaultRequests(JsonNode spec, ObjectNode resources) {
        PodResources.requests(containers(spec)).forEach((name, amount) -> {
            if (PodResources.ofPods(name) && !isHugePages(name)) {
                add(resources, "requests", name, amount);
            }
        });
        resources.path("limits").forEachEntry((name, limit) -> {
            if (PodResources.ofPods(name)) {
                add(resources, "requests", name, Check.quantity(limit));
            }
        });
    }

    private static JsonNode containers(JsonNode spec) {
        ObjectNode containers = JsonNodes.FACTORY.objectNode();
        containers.set("containers", spec.path("containers"));
        containers.set("initContainers", spec.path("initContainers"));
        return containers;
    }

    private static boolean isHugePages(String name) {
        return name.startsWith("hugepages-");
    }

    private static void add(ObjectNode resources, String list, String name, Quantity amount) {
        if (!resources.path(list).has(name)) {
            Defaults.object(resources, list).put(name, amount.toString());
        }
    }

    private static boolean limitedEverywhere(JsonNode spec, String name) {
        return Stream.of("initContainers", "containers", "ephemeralContainers")
                .flatMap(list -> spec.path(list).valueStream())
                .allMatch(container -> container.path("resources").path("limits").has(name));
    }

    /** @param claims the names of the pod's resource claims */
    static void validate(Check spec, Set<String> claims) {
        Check resources = spec.at("resources");
        if (!resources.present()) {
            return;
        }
        if (spec.at("os").at("name").is("windows")) {
            resources.forbidden("may not be set for a windows pod");
            return;
        }
        if (resources.at("claims").present()) {
            resources.at("claims").forbidden("claims may not be set for Resources at pod-level");
        }
        ResourceValidation.requirements(resources, claims, (quantity, name) -> {
            int errors = quantity.errorCount();
            ResourceValidation.anyName(quantity, name);
            if (quantity.errorCount() == errors && !PodResources.ofPods(name)) {
                quantity.fresh()
                        .add(FieldError.notSupported(quantity.path(), name, List.of("cpu", "hugepages-", "memory")));
            }
        });
        JsonNode containers = containers(spec.value());
        atLeast(resources.at("requests"), PodResources.requests(containers), name -> true);
        atLeast(resources.at("limits"), PodResources.limits(containers), PodLevelResources::isHugePages);
        for (int i = 0; i < spec.at("containers").size(); i++) {
            Check own = resources.at("containers").item(i);
            spec.at("containers").item(i).at("resources").at("limits").entries((name, limit) -> {
                Quantity ofPod = resources.at("limits").key(name).parsed();
                Quantity ofContainer = limit.parsed();
                if (ofPod != null && ofContainer != null && ofContainer.compareTo(ofPod) > 0) {
                    own.key(name).at("limits").invalid("must be less than or equal to pod limits of " + ofPod);
                }
            });
        }
    }

    private static void atLeast(Check ofPod, Map<String, Quantity> ofContainers, Predicate<String> which) {
        ofContainers.forEach((name, amount) -> {
            Quantity own = ofPod.value().has(name) ? Check.quantity(ofPod.value().path(name)) : amount;
            if (which.test(name) && amount.compareTo(own) > 0) {
                ofPod.key(name).invalid("must be greater than or equal to the containers' total of " + amount);
            }
        });
    }
}
