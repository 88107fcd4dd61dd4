package io.myriad.apiserver.kind.core.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** Validates services and their updates. */
public final class ServiceValidation {
    private static final String ONCE = "may not change once set";
    private static final String BALANCED_ONLY = "may only be used when `type` is 'LoadBalancer'";
    private static final String TOPOLOGY_MODE = "service.kubernetes.io/topology-mode";
    private static final String TOPOLOGY_HINTS = "service.kubernetes.io/topology-aware-hints";
    private static final long AFFINITY_LIMIT_SECONDS = 86_400;
    private static final int FAMILIES = 2;

    private ServiceValidation() {}

    private static final String SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";

    /** @param old the old Service, or null on a create */
    public static List<FieldError> validate(ObjectNode service, @Nullable ObjectNode old, Features features) {
        List<FieldError> errors = new ArrayList<>();
        Check check = Check.ofUpdate(service, old == null ? MissingNode.getInstance() : old, errors, features);
        Check spec = check.at("spec");
        if (!spec.at("type").is("ExternalName")) {
            clusterAddresses(spec, spec.old());
        }
        if (old != null) {
            changes(spec, old.path("spec"));
        }
        Check mode = check.at("metadata").at("annotations").key(TOPOLOGY_MODE);
        Check hints = check.at("metadata").at("annotations").key(TOPOLOGY_HINTS);
        if (mode.present() && hints.present() && !mode.is(hints.text())) {
            mode.invalid("must match annotations[" + TOPOLOGY_HINTS + "] when both are specified");
        }
        type(spec);
        ports(spec, old == null);
        LabelValidation.labels(spec.at("selector"));
        affinity(spec);
        traffic(spec);
        loadBalancer(check, spec, old);
        List<String> external = Addresses.of(spec.at("externalIPs").old());
        spec.at("externalIPs").items(address -> Addresses.endpoint(Addresses.address(address, external)));
        return errors;
    }

    /** @param old the old spec, or a missing node on a create */
    static void clusterAddresses(Check spec, JsonNode old) {
        Check addresses = spec.at("clusterIPs");
        Check address = spec.at("clusterIP");
        if (address.empty() && !addresses.empty()) {
            addresses.invalid("must be empty when `clusterIP` is not specified");
        } else if (!address.empty() && !addresses.item(0).is(address.text())) {
            addresses.invalid("first value must match `clusterIP`");
        }
        boolean headless = addresses.item(0).is(ServiceFields.HEADLESS);
        boolean broken = headless && addresses.size() > 1;
        if (broken) {
            addresses.fresh().invalid("'None' must be the first and only value");
        }
        List<String> before = Addresses.of(old.path("clusterIPs"));
        for (int i = headless ? 1 : 0; i < addresses.size(); i++) {
            broken |= !Addresses.address(addresses.item(i), before).passed();
        }
        if (addresses.size() > FAMILIES) {
            addresses.fresh().invalid("may only hold up to 2 values");
        }
        Check families = spec.at("ipFamilies");
        families.items(family -> family.oneOfWhenPresent("IPv4", "IPv6"));
        families.unique("", family -> family.stringValue(""));
        spec.at("ipFamilyPolicy").oneOfWhenPresent("PreferDualStack", "RequireDualStack", "SingleStack");
        boolean bothFamilies = addresses.size() == FAMILIES
                && Addresses.isV6(addresses.item(0).text()) != Addresses.isV6(addresses.item(1).text());
        if (!broken && addresses.value().valueStream().skip(1).anyMatch(one -> one.stringValue("").equals("None"))) {
            addresses.fresh().add(FieldError.internal(addresses.path(), "failed to check for dual stack"));
        }
        if (!broken && addresses.size() > 1 && !bothFamilies) {
            addresses.fresh().invalid("may specify no more than one IP for each IP family");
        }
        for (int i = 0; !headless && !broken && i < Math.min(addresses.size(), families.size()); i++) {
            String other = Addresses.isV6(addresses.item(i).text()) ? "IPv4" : "IPv6";
            if (families.item(i).is(other)) {
                addresses.item(i).invalid("expected an " + other + " value as indicated by `ipFamilies[" + i + "]`");
            }
        }
    }

    private static void changes(Check spec, JsonNode before) {
        boolean named = spec.at("type").is("ExternalName") || ServiceFields.hasType(before, "ExternalName");
        boolean headless = ServiceFields.isHeadless(spec.value());
        boolean wasHeadless = ServiceFields.isHeadless(before);
        if (!named && !(headless && wasHeadless)) {
            keepCommon(spec, before, "clusterIPs", "clusterIP");
        }
        if (!named && !headless && !wasHeadless) {
            keepCommon(spec, before, "ipFamilies", "ipFamily");
        }
        if (spec.at("type").is("LoadBalancer") && ServiceFields.hasType(before, "LoadBalancer")) {
            spec.at("loadBalancerClass").unchanged(before.path("loadBalancerClass"), ONCE);
        }
        Check health = spec.at("healthCheckNodePort");
        if (ServiceFields.hasHealthPort(spec.value()) && ServiceFields.hasHealthPort(before)
                && health.number() != before.path("healthCheckNodePort").longValue(0)) {
            health.forbidden("field is immutable");
        }
    }

    /** Allows adding or removing the secondary cluster IP or IP family, but not changing an existing one. */
    private static void keepCommon(Check spec, JsonNode old, String list, String element) {
        Check values = spec.at(list);
        JsonNode before = old.path(list);
        for (int i = 0; i < Math.min(before.size(), Math.max(1, values.size())); i++) {
            if (!values.item(i).value().equals(before.path(i))) {
                // Upstream reports every changed family at the first index.
                values.item(list.equals("ipFamilies") ? 0 : i).fresh().invalid(ONCE);
            }
        }
        if (values.size() == 1 && before.size() > 1 && !spec.at("ipFamilyPolicy").is(ServiceFamilies.SINGLE_STACK)) {
            spec.at("ipFamilyPolicy").invalid("must be set to 'SingleStack' when releasing the secondary " + element);
        }
    }

    private static void type(Check spec) {
        Check type = spec.at("type").required().oneOf("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
        if (spec.at("ports").empty() && !spec.at("clusterIP").is(ServiceFields.HEADLESS) && !type.is("ExternalName")) {
            spec.at("ports").required();
        }
        if (ServiceFields.hasNodePorts(spec.value()) && spec.at("clusterIP").is(ServiceFields.HEADLESS)) {
            spec.at("clusterIPs").item(0).invalid("may not be set to 'None' for " + type.text() + " services");
        }
        if (!type.is("ExternalName")) {
            return;
        }
        if (!spec.at("clusterIP").empty() || !spec.at("clusterIPs").empty()) {
            spec.at("clusterIPs").forbidden("may not be set for ExternalName services");
        }
        for (String field : new String[]{"ipFamilies", "ipFamilyPolicy"}) {
            if (!spec.at(field).empty()) {
                spec.at(field).forbidden("may not be set for ExternalName services");
            }
        }
        spec.at("externalName").required().named(
                text -> Names.dns1123Subdomain(text.endsWith(".") ? text.substring(0, text.length() - 1) : text));
    }

    private static void ports(Check spec, boolean isNew) {
        Check ports = spec.at("ports");
        ports.items(port -> {
            if (ports.size() > 1) {
                port.at("name").required();
            }
            port.at("name").named(Names::dns1123Label);
            portNumber(port.at("port"));
            port.at("protocol").required().oneOf("SCTP", "TCP", "UDP");
            Check target = port.at("targetPort");
            if (target.value().isString()) {
                target.matches(Names::portName);
            } else {
                portNumber(target);
            }
            port.at("appProtocol").matches(Names::qualifiedName);
            if (spec.at("type").is("ClusterIP") && port.at("nodePort").number() != 0) {
                port.at("nodePort").forbidden("may not be used when `type` is 'ClusterIP'");
            }
        });
        ports.uniqueBy("name");
        ports.unique("", port -> port.path("protocol").stringValue("") + "/" + port.path("port").longValue(0));
        Map<String, Long> taken = new HashMap<>();
        ports.items(port -> {
            Check node = port.at("nodePort");
            long number = port.at("port").number();
            Long other = node.number() == 0
                    ? null
                    : taken.putIfAbsent(port.at("protocol").text() + "/" + node.number(), number);
            if (other != null) {
                // On a create, upstream's allocator reports a node port used by another port as already allocated.
                node.add(isNew && other != number
                        ? FieldError.invalid(node.path(), node.number(), "provided port is already allocated")
                        : FieldError.duplicate(node.path(), node.number()));
            }
        });
    }

    private static void portNumber(Check port) {
        Names.portNumber(port.number()).forEach(port::invalid);
    }

    private static void affinity(Check spec) {
        Check affinity = spec.at("sessionAffinity").required().oneOf("ClientIP", "None");
        Check config = spec.at("sessionAffinityConfig");
        if (affinity.is("None") && config.present()) {
            config.forbidden("must not be set when session affinity is None");
        }
        Check seconds = config.at("clientIP").at("timeoutSeconds");
        if (affinity.is("ClientIP") && seconds.present()
                && (seconds.number() <= 0 || seconds.number() > AFFINITY_LIMIT_SECONDS)) {
            seconds.invalid("must be greater than 0 and less than " + AFFINITY_LIMIT_SECONDS);
        }
    }

    private static void traffic(Check spec) {
        Check policy = spec.at("externalTrafficPolicy");
        if (ServiceFields.isReachableFromOutside(spec.value())) {
            policy.required().oneOf("Cluster", "Local");
        } else if (!policy.empty()) {
            policy.invalid("may only be set for externally-accessible services");
        }
        spec.at("internalTrafficPolicy").oneOfWhenPresent("Cluster", "Local");
        Check health = spec.at("healthCheckNodePort");
        if (ServiceFields.hasHealthPort(spec.value())) {
            portNumber(health);
        } else if (health.number() != 0) {
            health.invalid("may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
        }
        spec.at("trafficDistribution").oneOfWhenPresent("PreferClose", "PreferSameZone", "PreferSameNode");
    }

    private static void loadBalancer(Check check, Check spec, @Nullable ObjectNode old) {
        boolean balanced = spec.at("type").is("LoadBalancer");
        // Upstream's error path uses the Go field name.
        Check ranges = spec.at("LoadBalancerSourceRanges").on(spec.at("loadBalancerSourceRanges").value());
        Check annotation = check.at("metadata").at("annotations")
                .key(SOURCE_RANGES);
        if (!ranges.empty() && !balanced) {
            ranges.forbidden(BALANCED_ONLY);
        } else if (ranges.empty() && annotation.present() && !balanced) {
            annotation.forbidden(BALANCED_ONLY);
        }
        // Ratcheting: ranges that the old Service had are not validated again.
        List<String> before = old == null
                ? List.of()
                : old.path("spec").path("loadBalancerSourceRanges").valueStream()
                        .map(range -> range.stringValue("").strip()).toList();
        ranges.items(range -> Addresses.subnet(range.on(StringNode.valueOf(range.text().strip())), before));
        boolean changed = old == null || !annotation.value().equals(old.path("metadata").path("annotations")
                .path(SOURCE_RANGES));
        if (ranges.empty() && changed && !annotation.text().isBlank()) {
            for (String range : annotation.text().split(",")) {
                Addresses.subnet(annotation.on(StringNode.valueOf(range.strip())), List.of());
            }
        }
        Check allocate = spec.at("allocateLoadBalancerNodePorts");
        if (allocate.present() && !balanced) {
            allocate.forbidden(BALANCED_ONLY);
        }
        Check balancer = spec.at("loadBalancerClass");
        if (balancer.present() && !balanced) {
            balancer.forbidden(BALANCED_ONLY);
        } else {
            balancer.matches(Names::qualifiedName);
        }
    }

    /** Validates {@code status.loadBalancer}. */
    static void balancerStatus(Check balancer, boolean balanced) {
        Check ingress = balancer.at("ingress");
        if (!balanced && !ingress.empty()) {
            ingress.forbidden("may only be used when `spec.type` is 'LoadBalancer'");
            return;
        }
        ingress.items(point -> {
            balancerAddress(point, ingress);
            Check mode = point.at("ipMode");
            if (mode.present() && point.at("ip").empty()) {
                mode.forbidden("may not be specified when `ip` is not set");
            } else if (!point.at("ip").empty()) {
                mode.required("must be specified when `ip` is set").oneOf("Proxy", "VIP");
            }
            hostName(point.at("hostname"));
        });
    }

    /** Validates the {@code ip} of an element of {@code status.loadBalancer.ingress}. */
    public static void balancerAddress(Check point, Check ingress) {
        if (!point.at("ip").empty()) {
            Addresses.address(point.at("ip"), Addresses.of(ingress.old()));
        }
    }

    public static void hostName(Check name) {
        name.named(Names::dns1123Subdomain);
        if (Addresses.isAddress(name.text())) {
            name.fresh().invalid("must be a DNS name, not an IP address");
        }
    }
}
