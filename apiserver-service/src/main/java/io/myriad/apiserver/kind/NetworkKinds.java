package io.myriad.apiserver.kind;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.JsonValues;
import io.myriad.api.value.Names;

/** EndpointSlices, Ingresses, NetworkPolicies, IPAddresses and ServiceCIDRs. */
final class NetworkKinds {
    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";
    private static final String TOPOLOGY = "deprecatedTopology";
    private static final String HOST_LABEL = "kubernetes.io/hostname";
    private static final int CONTROLLER_LIMIT = 250;
    private static final int HINTS_LIMIT = 8;
    private static final int ENDPOINTS_LIMIT = 1000;
    private static final int ADDRESSES_LIMIT = 100;
    private static final int PORTS_LIMIT = 20_000;
    private static final String[] PROTOCOLS = {"SCTP", "TCP", "UDP"};

    private static final List<String> NOT_IN_PATHS = List.of("//", "/./", "/../", "%2f", "%2F");
    private static final List<String> NOT_ENDING_PATHS = List.of("/..", "/.");

    private NetworkKinds() {}

    static Strategy endpointSlice() {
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
        }).createRules(NetworkKinds::endpoints).updateRules((check, old) -> {
            check.at("addressType").fresh().unchanged(old.path("addressType"));
            // Endpoints that were taken once are taken again.
            if (!check.at("endpoints").value().equals(old.path("endpoints"))) {
                endpoints(check);
            }
        }).onCreate(slice -> dropTopology(slice, MissingNode.getInstance())).onUpdate((slice, old) -> {
            boolean moved = !JsonValues.equal(slice.path("endpoints"), old.path("endpoints"));
            if (moved) {
                dropTopology(slice, old);
            }
            // Labels say which service the endpoints are for, so that they count as well.
            if (slice.path("metadata") instanceof ObjectNode metadata && (moved
                    || !TreeComparison.same(metadata.path("labels"), old.path("metadata").path("labels")))) {
                metadata.put("generation", old.path("metadata").path("generation").longValue(0) + 1);
            }
        }).warnsOfChange((slice, old) -> old == null && slice.path("addressType").stringValue("").equals("FQDN")
                ? List.of("spec.addressType: FQDN endpoints are deprecated")
                : List.of());
    }

    /** A field of an older version is not written any more; the node that it names goes where it is named now. */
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
                InetAddress parsed = Addresses.parse(address.text());
                if (parsed != null && !Addresses.canonical(parsed).equals(address.text())) {
                    address.invalid("must be in canonical form (\"" + Addresses.canonical(parsed) + "\")");
                    return;
                }
                boolean other = parsed != null && Addresses.isV6(address.text()) != type.equals("IPv6");
                if (other) {
                    addresses.fresh().invalidKey(address.text(), "must be an " + type + " address");
                }
                Addresses.endpoint(address);
            }
            case "FQDN" -> domain(address);
            default -> {}
        }
    }

    /** A whole domain name, of two labels at least. */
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

    static Strategy ingress() {
        return DeclaredStrategy.withStatus().generation().rules(check -> {
            Check spec = check.at("spec");
            if (spec.at("rules").empty() && !spec.at("defaultBackend").present()) {
                spec.invalid("either `defaultBackend` or `rules` must be specified");
            }
            if (spec.at("defaultBackend").present()) {
                backend(spec.at("defaultBackend"));
            }
            spec.at("rules").items(NetworkKinds::ingressRule);
            spec.at("tls").items(tls -> {
                tls.at("hosts").items(name -> host(name.plain()));
                tls.at("secretName").named(Names::dns1123Subdomain);
            });
            spec.at("ingressClassName").matches(Names::dns1123Subdomain);
        }).createRules(check -> {
            Check spec = check.at("spec");
            Check annotation = check.at("annotations").at(CLASS_ANNOTATION).on(
                    check.at("metadata").at("annotations").at(CLASS_ANNOTATION).value());
            if (annotation.present() && spec.at("ingressClassName").present()
                    && !annotation.is(spec.at("ingressClassName").text())) {
                annotation.invalid("must match `ingressClassName` when both are specified");
            }
        }).statusRules((check, old) -> check.at("status").at("loadBalancer").at("ingress").items(point -> {
            Addresses.ip(point.at("ip"));
            ServiceValidation.hostName(point.at("hostname"));
        })).warnsOfChange((ingress, old) -> old != null || ingress.path("spec").hasNonNull("ingressClassName")
                || !ingress.path("metadata").path("annotations").has(CLASS_ANNOTATION)
                        ? List.of()
                        : List.of("annotation \"" + CLASS_ANNOTATION
                                + "\" is deprecated, please use 'spec.ingressClassName' instead"));
    }

    private static void ingressRule(Check rule) {
        Check host = rule.at("host");
        if (!host.empty()) {
            if (Addresses.parse(host.text()) != null) {
                host.invalid("must be a DNS name, not an IP address");
            }
            host(host);
        }
        if (!rule.at("http").present()) {
            return;
        }
        rule.at("http").at("paths").required();
        rule.at("http").at("paths").items(path -> {
            Check type = path.at("pathType");
            if (!type.present()) {
                type.required("pathType must be specified");
                return;
            }
            type.oneOfAlways("Exact", "ImplementationSpecific", "Prefix");
            Check text = path.at("path");
            boolean free = type.is("ImplementationSpecific");
            if (type.passed() && !text.text().startsWith("/") && !(free && text.empty())) {
                text.fresh().invalid("must be an absolute path");
            }
            if (type.passed() && !free) {
                NOT_IN_PATHS.stream().filter(text.text()::contains)
                        .forEach(part -> text.fresh().invalid("must not contain '" + part + "'"));
                NOT_ENDING_PATHS.stream().filter(text.text()::endsWith)
                        .forEach(end -> text.fresh().invalid("cannot end with '" + end + "'"));
            }
            backend(path.at("backend"));
        });
    }

    private static void host(Check host) {
        host.fresh().matches(host.text().contains("*") ? Names::wildcardDns1123Subdomain : Names::dns1123Subdomain);
    }

    private static void backend(Check backend) {
        boolean resource = backend.at("resource").present();
        Check service = backend.at("service");
        if (resource && service.present()) {
            backend.invalid("cannot set both resource and service backends");
        } else if (!resource && !service.present()) {
            backend.add(FieldError.invalid(backend.path(), "", "resource or service backend is required"));
        }
        if (!service.present() || resource) {
            return;
        }
        service.at("name").required().named(Names::dns1123Label);
        Check port = service.at("port");
        boolean named = !port.at("name").empty();
        boolean numbered = port.at("number").number() != 0;
        if (named && numbered) {
            backend.invalid("cannot set both port name & port number");
        } else if (!named && !numbered) {
            backend.add(FieldError.required(backend.path(), "port name or number is required"));
        } else if (named) {
            port.at("name").named(Names::portName);
        } else {
            Names.portNumber(port.at("number").number()).forEach(message -> port.at("number").invalid(message));
        }
    }

    static Strategy ingressClass() {
        return DeclaredStrategy.plain().generation().defaults(object -> {
            if (object.path("spec").path("parameters") instanceof ObjectNode parameters) {
                Defaults.optionalText(parameters, "scope", "Cluster");
            }
        }).rules(check -> {
            Check controller = check.at("spec").at("controller").required().matches(Names::domainPrefixedPath);
            controller.fresh().maxLength(CONTROLLER_LIMIT);
            Check parameters = check.at("spec").at("parameters");
            if (parameters.present()) {
                parameters.at("apiGroup").matches(Names::dns1123Subdomain);
                parameters.at("kind").required().named(Names::pathSegment);
                parameters.at("name").required().named(Names::pathSegment);
                parameters.at("scope").oneOfWhenPresent("Cluster", "Namespace");
                Check namespace = parameters.at("namespace");
                if (parameters.at("scope").is("Cluster") && namespace.present()) {
                    namespace.forbidden("`parameters.scope` is set to 'Cluster'");
                } else if (parameters.at("scope").is("Namespace") && !namespace.present()) {
                    namespace.required("`parameters.scope` is set to 'Namespace'");
                } else if (parameters.at("scope").is("Namespace")) {
                    namespace.matches(Names::dns1123Label);
                }
            }
        }).updateRules((check, old) -> check.at("spec").at("controller").fresh()
                .unchanged(old.path("spec").path("controller")));
    }

    static Strategy networkPolicy() {
        return DeclaredStrategy.plain().generation().defaults(policy -> {
            ObjectNode spec = Defaults.object(policy, "spec");
            for (String direction : new String[]{"ingress", "egress"}) {
                for (JsonNode rule : spec.path(direction)) {
                    for (JsonNode port : rule.path("ports")) {
                        if (port instanceof ObjectNode object) {
                            Defaults.optionalText(object, "protocol", "TCP");
                        }
                    }
                }
            }
            if (spec.path("policyTypes").isEmpty()) {
                var types = spec.putArray("policyTypes").add("Ingress");
                if (!spec.path("egress").isEmpty()) {
                    types.add("Egress");
                }
            }
        }).rules(check -> {
            Check spec = check.at("spec");
            MetadataRules.selector(spec.at("podSelector"));
            policyRules(spec.at("ingress"), "from");
            policyRules(spec.at("egress"), "to");
            Check types = spec.at("policyTypes");
            if (types.size() > 2) {
                types.invalid("may not specify more than two policyTypes");
            } else {
                types.items(type -> type.oneOfAlways("Egress", "Ingress"));
            }
        }).createRules(check -> subnets(check, Set.of())).updateRules((check, old) -> {
            Set<String> before = new HashSet<>();
            blocks(Check.of(old, new ArrayList<>()), block -> {
                before.add(block.at("cidr").text());
                block.at("except").items(except -> before.add(except.text()));
            });
            subnets(check, before);
        }).warns(policy -> {
            List<String> texts = new ArrayList<>();
            blocks(Check.of(policy, new ArrayList<>()), block -> rangeWarnings(block, texts));
            return texts;
        });
    }

    private static void blocks(Check policy, Consumer<Check> consumer) {
        Check spec = policy.at("spec");
        spec.at("ingress").items(rule -> rule.at("from").items(peer -> consumer.accept(peer.at("ipBlock"))));
        spec.at("egress").items(rule -> rule.at("to").items(peer -> consumer.accept(peer.at("ipBlock"))));
    }

    /** Ranges that are no subnets were valid once, and stay so where they are. */
    private static void subnets(Check policy, Set<String> before) {
        blocks(policy, block -> {
            subnet(block.at("cidr"), before);
            if (Addresses.parseRange(block.at("cidr").text()) == null) {
                return;
            }
            block.at("except").items(except -> subnet(except, before));
        });
    }

    private static void subnet(Check range, Set<String> before) {
        if (Addresses.parseRange(range.text()) != null && !before.contains(range.text())) {
            range.matches(Addresses::subnetProblems);
        }
    }

    private static void rangeWarnings(Check block, List<String> texts) {
        texts.addAll(AddressWarnings.ofRange(block.at("cidr").path(), block.at("cidr").text()));
        texts.addAll(AddressWarnings.ofRanges(block.at("except").path(), block.at("except").value()));
    }

    private static void policyRules(Check rules, String peers) {
        rules.items(rule -> {
            rule.at("ports").items(NetworkKinds::policyPort);
            rule.at(peers).items(peer -> {
                Check block = peer.at("ipBlock");
                boolean selectors = peer.at("podSelector").present() || peer.at("namespaceSelector").present();
                if (!block.present() && !selectors) {
                    peer.add(FieldError.required(peer.path(), "must specify a peer"));
                } else if (block.present() && selectors) {
                    peer.forbidden("may not specify both ipBlock and another peer");
                }
                MetadataRules.selector(peer.at("podSelector"));
                MetadataRules.selector(peer.at("namespaceSelector"));
                if (block.present()) {
                    ipBlock(block);
                }
            });
        });
    }

    private static void policyPort(Check port) {
        port.at("protocol").oneOfWhenPresent("TCP", "UDP", "SCTP");
        Check number = port.at("port");
        if (number.present()) {
            ProbeValidation.port(number);
        }
        Check end = port.at("endPort");
        if (!end.present()) {
            return;
        }
        if (!number.present() || number.value().isString()) {
            end.invalid("may not be specified when `port` is not specified or a name");
        } else if (end.number() < number.number()) {
            end.invalid("must be greater than or equal to `port`");
        }
    }

    private static void ipBlock(Check block) {
        Addresses.cidr(block.at("cidr").required());
        Addresses.Range range = Addresses.parseRange(block.at("cidr").text());
        if (range == null) {
            return;
        }
        block.at("except").items(except -> {
            except.matches(Addresses::rangeProblems);
            Addresses.Range excluded = Addresses.parseRange(except.text());
            if (excluded != null
                    && (!range.contains(excluded) || range.prefixLength() == excluded.prefixLength())) {
                except.invalid("must be a strict subset of `cidr`");
            }
        });
    }

    static Strategy ipAddress() {
        return DeclaredStrategy.plain().rules(check -> {
            canonical(check.at("metadata").at("name"));
            Check parent = check.at("spec").at("parentRef");
            if (!parent.present()) {
                parent.required();
            } else {
                parent.at("group").named(Names::dns1123Subdomain);
                parent.at("resource").required().named(Names::pathSegment);
                parent.at("name").required().named(Names::pathSegment);
                parent.at("namespace").named(Names::pathSegment);
            }
        }).createRules(check -> canonical(check.at("metadata").at("generateName")))
                .updateRules((check, old) -> check.at("spec").at("parentRef")
                        .unchanged(old.path("spec").path("parentRef")))
                .named(NameRule.PATH_SEGMENT)
                .selectable(Map.of("spec.parentRef.resource", List.of("spec", "parentRef", "resource")));
    }

    private static void canonical(Check name) {
        InetAddress address = Addresses.parse(name.text());
        if (!name.empty() && (address == null || !Addresses.canonical(address).equals(name.text()))) {
            name.invalid("must be a valid IP address in canonical form");
        }
    }

    static Strategy serviceCidr() {
        return DeclaredStrategy.withStatus().statusKeepsMetadata()
                .createRules(check -> cidrs(check.at("spec").at("cidrs"))).updateRules((check, old) -> {
                    Check cidrs = check.at("spec").at("cidrs");
                    JsonNode before = old.path("spec").path("cidrs");
                    boolean second = before.size() == 1 && cidrs.size() == 2;
                    if (cidrs.size() != before.size() && !second) {
                        cidrs.invalid("field is immutable");
                        return;
                    }
                    for (int i = 0; i < before.size(); i++) {
                        cidrs.item(i).unchanged(before.path(i));
                    }
                    if (second) {
                        cidrs(cidrs);
                    }
                });
    }

    private static void cidrs(Check cidrs) {
        if (cidrs.empty()) {
            cidrs.required("at least one CIDR required");
        } else if (cidrs.size() > 2) {
            cidrs.invalid("may only hold up to 2 values");
        } else {
            cidrs.items(cidr -> cidr.matches(Addresses::canonicalSubnetProblems));
            Addresses.Range first = Addresses.parseRange(cidrs.item(0).text());
            Addresses.Range second = Addresses.parseRange(cidrs.item(1).text());
            if (first != null && second != null
                    && first.base().getAddress().length == second.base().getAddress().length) {
                cidrs.fresh().invalid("may specify no more than one IP for each IP family");
            }
        }
    }
}
