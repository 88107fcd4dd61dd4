package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;

/** Validates updates of a pod's status. */
final class PodStatusValidation {
    private static final String CLAIM = "claim:";
    private static final int HEALTH_MESSAGE_LIMIT = 1024;
    private static final long MAX_UID = 0xffffffffL;

    private static final Set<String> CONDITIONS = Set.of("Initialized", "PodScheduled", "Ready");

    private PodStatusValidation() {}

    static void validate(Check status, JsonNode pod, JsonNode old) {
        Check nominated = status.at("nominatedNodeName");
        nominated.named(Names::dns1123Subdomain);
        boolean assigned = !pod.path("spec").path("nodeName").stringValue("").isEmpty();
        if (assigned && !nominated.empty() && status.has(Feature.CLEARING_NOMINATED_NODE_NAME_AFTER_BINDING)
                && !nominated.is(old.path("status").path("nominatedNodeName").stringValue(""))) {
            nominated.fresh().forbidden("may not be set once the pod is assigned to a node");
        }
        status.at("observedGeneration").min(0);
        status.at("conditions").items(condition -> {
            if (!CONDITIONS.contains(condition.at("type").text())) {
                // Upstream's error path uses the Go field name.
                condition.at("Type").on(condition.at("type").plain().value()).matches(Names::qualifiedName);
            }
            condition.at("observedGeneration").min(0);
        });
        status.at("qosClass").unchanged(old.path("status").path("qosClass"));
        addresses(status, "podIP", "podIPs");
        addresses(status, "hostIP", "hostIPs");
        claims(status, pod.path("spec"));
        ContainerTransitions.validate(status, old);
        boolean windows = pod.path("spec").path("os").path("name").stringValue("").equals("windows");
        for (String list : new String[]{"containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"}) {
            status.at(list).items(container -> container(container, windows));
        }
        allocated(status, "containerStatuses", pod.path("spec").path("containers"));
        allocated(status, "initContainerStatuses", pod.path("spec").path("initContainers"));
        status.at("ephemeralContainerStatuses").items(container -> {
            if (!container.at("allocatedResourcesStatus").empty()) {
                container.at("allocatedResourcesStatus").forbidden("cannot be set for a container status");
            }
        });
    }

    /** Validates {@code allocatedResourcesStatus}, whose entries must name resources that the container requests. */
    private static void allocated(Check status, String list, JsonNode containers) {
        status.at(list).items(one -> one.at("allocatedResourcesStatus").items(resource -> {
            containers.valueStream().filter(container -> one.at("name").is(container.path("name").stringValue("")))
                    .findFirst().ifPresent(container -> asked(resource.at("name"), container,
                            status.at("extendedResourceClaimStatus").value()));
            Set<String> ids = new HashSet<>();
            resource.at("resources").items(device -> {
                device.at("health").oneOfAlways("Healthy", "Unhealthy", "Unknown");
                Check message = device.at("message");
                if (message.present()) {
                    message.required("must be non-empty if specified").maxLength(HEALTH_MESSAGE_LIMIT);
                }
                if (!ids.add(device.at("resourceID").text())) {
                    device.at("resourceID").duplicate();
                }
            });
        }));
    }

    private static void asked(Check name, JsonNode container, JsonNode extended) {
        JsonNode resources = container.path("resources");
        if (!name.text().startsWith(CLAIM)) {
            if (!resources.path("requests").has(name.text())) {
                name.invalid("must match one of the container's resource requests");
            }
            return;
        }
        Stream<String> claims = resources.path("claims").valueStream()
                .map(claim -> claimed(claim.path("name"), claim.path("request")));
        Stream<String> extendedClaims = extended.path("requestMappings").valueStream()
                .filter(mapping -> name.has(Feature.EXTENDED_CLAIM_HEALTH)
                        && mapping.path("containerName").equals(container.path("name"))
                        && resources.path("requests").has(mapping.path("resourceName").stringValue("")))
                .map(mapping -> claimed(extended.path("resourceClaimName"), mapping.path("requestName")));
        if (Stream.concat(claims, extendedClaims).noneMatch(name::is)) {
            name.invalid("must match one of the container's resource claims, as `claim:NAME/REQUEST` or `claim:NAME`");
        }
    }

    private static String claimed(JsonNode claim, JsonNode request) {
        return CLAIM + claim.stringValue("")
                + (request.stringValue("").isEmpty() ? "" : "/" + request.stringValue(""));
    }

    /** Validates a singular IP field against its list, which may have one address per IP family. */
    private static void addresses(Check status, String one, String all) {
        Check addresses = status.at(all);
        // Upstream reports the error at the element, not at its ip field.
        addresses.items(ip -> Addresses.address(ip.on(ip.at("ip").value()), Addresses.of(addresses.old())));
        if (addresses.size() > 1) {
            List<String> texts = Addresses.of(addresses.value());
            if (!texts.stream().allMatch(Addresses::isAddress)) {
                addresses.fresh().add(FieldError.internal(addresses.path(), "failed to check for dual stack"));
            }
            if (texts.stream().map(Addresses::isV6).distinct().count() != texts.size()) {
                addresses.fresh().invalid("may specify no more than one IP for each IP family");
            }
        }
        if (one.equals("podIP") && status.at(one).empty() != addresses.empty()) {
            addresses.fresh().invalid("podIP and podIPs must either both be set or both be unset");
        } else if (!addresses.empty() && !status.at(one).is(addresses.item(0).at("ip").text())) {
            addresses.item(0).at("ip").invalid("must be equal to `" + one + "`");
        }
    }

    /** Validates that the resource claim statuses refer to claims in the pod's spec. */
    private static void claims(Check status, JsonNode spec) {
        Set<String> requested = new HashSet<>();
        spec.path("resourceClaims").forEach(claim -> requested.add(claim.path("name").stringValue("")));
        status.at("resourceClaimStatuses").items(claim -> {
            if (!requested.contains(claim.at("name").text())) {
                claim.at("name").invalid("must match the name of an entry in `spec.resourceClaims`");
            }
            claim.at("resourceClaimName").matches(Names::dns1123Subdomain);
        });
        status.at("resourceClaimStatuses").unique("name", claim -> claim.path("name").stringValue(""));
        Check extended = status.at("extendedResourceClaimStatus");
        if (!extended.present()) {
            return;
        }
        extended.at("resourceClaimName").required().named(Names::dns1123Subdomain);
        extended.at("requestMappings").required("at least one request mapping is required");
        Set<String> seen = new HashSet<>();
        extended.at("requestMappings").items(mapping -> mapping(extended, mapping, spec, seen));
    }

    private static void mapping(Check extended, Check mapping, JsonNode spec, Set<String> seen) {
        String resource = mapping.at("resourceName").text();
        List<JsonNode> containers = Stream.of("initContainers", "containers")
                .flatMap(list -> spec.path(list).valueStream())
                .filter(container -> mapping.at("containerName").is(container.path("name").stringValue(""))).toList();
        if (containers.isEmpty()) {
            mapping.at("containerName")
                    .invalid("must match the name of an entry in spec.initContainers.name or spec.containers.name");
        } else if (!containers.getLast().path("resources").path("requests").has(resource)) {
            mapping.at("resourceName").invalid("must match the extended resource name of an entry in "
                    + "spec.initContainers.resources.requests or spec.containers.resources.requests");
        }
        // Upstream's error path has no list index.
        extended.at("requestName").on(mapping.at("requestName").value()).plain().matches(Names::dns1123Label);
        String request = mapping.has(Feature.SEVERAL_REQUEST_MAPPINGS) ? mapping.at("requestName").text() : "";
        if (!seen.add(mapping.at("containerName").text() + "/" + resource + "/" + request)) {
            mapping.at("containerName").duplicate();
            mapping.at("resourceName").duplicate();
            mapping.at("requestName").duplicate();
        }
    }

    private static void container(Check container, boolean windows) {
        Check user = container.at("user").at("linux");
        if (user.present() && windows) {
            user.forbidden("cannot be set for a windows pod");
        } else if (user.present()) {
            user.at("uid").range(0, user.has(Feature.UNSIGNED_CONTAINER_UID) ? MAX_UID : Integer.MAX_VALUE);
            user.at("gid").range(0, Integer.MAX_VALUE);
            user.at("supplementalGroups").items(group -> group.range(0, Integer.MAX_VALUE));
        }
    }
}
