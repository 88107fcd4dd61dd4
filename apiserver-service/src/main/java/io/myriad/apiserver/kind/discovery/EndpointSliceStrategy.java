package io.myriad.apiserver.kind.discovery;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.JsonValues;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.TreeComparison;

/** The strategy of EndpointSlices. */
public final class EndpointSliceStrategy {
    private static final String TOPOLOGY = "deprecatedTopology";
    private static final String HOST_LABEL = "kubernetes.io/hostname";
    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    private static final Set<String> CONTROLLERS = Set.of("endpointslice-controller.k8s.io",
            "endpointslicemirroring-controller.k8s.io");
    private static final int HINTS_LIMIT = 8;
    private static final int ENDPOINTS_LIMIT = 1000;
    private static final int ADDRESSES_LIMIT = 100;
    private static final int PORTS_LIMIT = 20_000;
    private static final String[] PROTOCOLS = {"SCTP", "TCP", "UDP"};

    private EndpointSliceStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain().generation().defaults(slice -> {
            for (JsonNode port : slice.path("ports")) {
                if (port instanceof ObjectNode object) {
                    if (Defaults.absent(object, "name")) {
                        object.put("name", "");
                    }
                    Defaults.optionalText(object, "protocol", "TCP");
                }
            }
        }).rules(check -> {
            check.at("addressType").required().oneOf("FQDN", "IPv4", "IPv6");
            Check ports = check.at("ports");
            ports.items(PORTS_LIMIT, port -> {
                port.at("name").named(Names::dns1123Label);
                if (port.at("protocol").present()) {
                    port.at("protocol").oneOfAlways(PROTOCOLS);
                } else {
                    port.at("protocol").required();
                }
                port.at("appProtocol").matches(Names::qualifiedName);
            });
            ports.unique("name", port -> port.path("name").stringValue(""));
        }).createRules(EndpointSliceStrategy::endpoints).updateRules((check, old) -> {
            check.at("addressType").fresh().unchanged(old.path("addressType"));
            // Ratcheting: unchanged endpoints are not validated again.
            if (!check.at("endpoints").value().equals(old.path("endpoints"))) {
                endpoints(check);
            }
        }).onCreate(slice -> dropTopology(slice, MissingNode.getInstance())).onUpdate((slice, old) -> {
            boolean moved = !JsonValues.equal(slice.path("endpoints"), old.path("endpoints"));
            if (moved) {
                dropTopology(slice, old);
            }
            // Label changes also increment the generation, because a label ties the slice to its Service.
            if (slice.path("metadata") instanceof ObjectNode metadata && (moved
                    || !TreeComparison.same(metadata.path("labels"), old.path("metadata").path("labels")))) {
                metadata.put("generation", old.path("metadata").path("generation").longValue(0) + 1);
            }
        }).warnsOfChange(EndpointSliceStrategy::warnings);
    }

    private static List<String> warnings(ObjectNode slice, @Nullable ObjectNode old) {
        List<String> texts = new ArrayList<>();
        if (old == null && slice.path("addressType").stringValue("").equals("FQDN")) {
            texts.add("spec.addressType: FQDN endpoints are deprecated");
        }
        // The controllers write canonical addresses.
        if (!CONTROLLERS.contains(slice.path("metadata").path("labels").path(MANAGED_BY).stringValue(""))) {
            for (int i = 0; i < slice.path("endpoints").size(); i++) {
                texts.addAll(AddressWarnings.ofAddresses("endpoints[" + i + "].addresses",
                        slice.path("endpoints").path(i).path("addresses")));
            }
        }
        return texts;
    }

    /** Drops {@code deprecatedTopology}, moving its host name to {@code nodeName}. */
    private static void dropTopology(JsonNode slice, JsonNode old) {
        Set<String> nodes = new HashSet<>();
        for (JsonNode endpoint : old.path("endpoints")) {
            nodes.add(endpoint.path(TOPOLOGY).path(HOST_LABEL).stringValue(""));
        }
        for (JsonNode endpoint : slice.path("endpoints")) {
            String node = endpoint.path(TOPOLOGY).path(HOST_LABEL).stringValue("");
            if (endpoint instanceof ObjectNode object) {
                if (nodes.contains(node) && Names.dns1123Subdomain(node).isEmpty()) {
                    Defaults.optionalText(object, "nodeName", node);
                }
                object.remove(TOPOLOGY);
            }
        }
    }

    private static void endpoints(Check check) {
        Check type = check.at("addressType");
        check.at("endpoints").items(ENDPOINTS_LIMIT, endpoint -> {
            Check addresses = endpoint.at("addresses").required("must contain at least 1 address")
                    .tooMany(ADDRESSES_LIMIT);
            addresses.items(address -> address(addresses, address, type.text()));
            endpoint.at("hostname").matches(Names::dns1123Label);
            endpoint.at("nodeName").matches(Names::dns1123Subdomain);
            Check zones = endpoint.at("hints").at("forZones").tooMany(HINTS_LIMIT);
            zones.items(zone -> zone.at("name").matches(Names::labelValue));
            zones.unique("name", zone -> zone.path("name").stringValue(""));
            Check nodes = endpoint.at("hints").at("forNodes").tooMany(HINTS_LIMIT);
            nodes.items(node -> node.at("name").plain().matches(Names::dns1123Subdomain));
            nodes.unique("name", node -> node.path("name").stringValue(""));
        });
    }

    private static void address(Check addresses, Check address, String type) {
        switch (type) {
            case "IPv4", "IPv6" -> {
                boolean v6 = type.equals("IPv6");
                if (!(v6 ? Addresses.canonicalAddress(address) : Addresses.address(address, List.of())).passed()) {
                    return;
                }
                if (Addresses.isV6(address.text()) != v6) {
                    addresses.fresh().invalidKey(address.text(), "must be an " + type + " address");
                }
                Addresses.endpoint(address);
            }
            case "FQDN" -> domain(address);
            default -> {}
        }
    }

    /** Validates a fully qualified domain name, which has at least two labels. */
    private static void domain(Check address) {
        String text = address.required().text();
        String name = text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
        address.joined(whole -> Names.dns1123Subdomain(name), ",");
        if (name.indexOf('.') < 0) {
            address.invalid("should be a domain with at least two segments separated by dots");
        }
        for (String label : name.split("\\.", -1)) {
            address.joined(whole -> Names.dns1123Label(label), ",");
        }
    }
}
