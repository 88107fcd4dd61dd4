package io.myriad.apiserver.kind.networking;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.IpPrefix;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.pod.ProbeValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;

/** The strategy of NetworkPolicies. */
public final class NetworkPolicyStrategy {
    private NetworkPolicyStrategy() {}

    public static Strategy create() {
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
            LabelValidation.selector(spec.at("podSelector"));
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
            subnets(check, check.has(Feature.STORED_POLICY_RANGES) ? before : Set.of());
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

    /** @param before the CIDRs of the old object, which stay valid */
    private static void subnets(Check policy, Set<String> before) {
        blocks(policy, block -> {
            if (block.present()) {
                ipBlock(block, before);
            }
        });
    }

    private static void rangeWarnings(Check block, List<String> texts) {
        texts.addAll(AddressWarnings.ofRange(block.at("cidr").path(), block.at("cidr").text()));
        texts.addAll(AddressWarnings.ofRanges(block.at("except").path(), block.at("except").value()));
    }

    private static void policyRules(Check rules, String peers) {
        rules.items(rule -> {
            rule.at("ports").items(NetworkPolicyStrategy::policyPort);
            rule.at(peers).items(peer -> {
                Check block = peer.at("ipBlock");
                boolean selectors = peer.at("podSelector").present() || peer.at("namespaceSelector").present();
                if (!block.present() && !selectors) {
                    peer.add(FieldError.required(peer.path(), "must specify a peer"));
                } else if (block.present() && selectors) {
                    peer.forbidden("may not specify both ipBlock and another peer");
                }
                LabelValidation.selector(peer.at("podSelector"));
                LabelValidation.selector(peer.at("namespaceSelector"));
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

    private static void ipBlock(Check block, Set<String> before) {
        Check cidr = Addresses.subnet(block.at("cidr").required(), before);
        IpPrefix range = IpPrefix.tryParseLegacy(cidr.text());
        if (range == null) {
            return;
        }
        block.at("except").items(except -> {
            IpPrefix excluded = IpPrefix.tryParseLegacy(Addresses.subnet(except, before).text());
            if (excluded != null && (!range.network().contains(excluded.network()) || length(cidr) >= length(except))) {
                except.fresh().invalid("must be a strict subset of `cidr`");
            }
        });
    }

    /** Returns the prefix length of a valid CIDR as it is written, which upstream compares even if it is IPv4-mapped. */
    private static int length(Check cidr) {
        return Integer.parseInt(cidr.text().substring(cidr.text().indexOf('/') + 1));
    }
}
