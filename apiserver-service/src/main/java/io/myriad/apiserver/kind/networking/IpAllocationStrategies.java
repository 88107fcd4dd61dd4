package io.myriad.apiserver.kind.networking;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.IpAddresses;
import io.myriad.api.value.IpPrefix;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategies of IPAddresses and ServiceCIDRs. */
public final class IpAllocationStrategies {
    private IpAllocationStrategies() {}

    public static Strategy ipAddress() {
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
        InetAddress address = IpAddresses.tryParse(name.text());
        if (!name.empty() && (address == null || !IpAddresses.format(address).equals(name.text()))) {
            name.invalid("must be a valid IP address in canonical form");
        }
    }

    public static Strategy serviceCidr(Features features) {
        return (features.isEnabled(Feature.SERVICE_CIDR_STATUS_FIELD_WIPING)
                ? DeclaredStrategy.withStatus()
                : DeclaredStrategy.plain()).statusKeepsMetadata()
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
            IpPrefix first = IpPrefix.tryParse(cidrs.item(0).text());
            IpPrefix second = IpPrefix.tryParse(cidrs.item(1).text());
            if (first != null && second != null
                    && first.network().isIpv4() == second.network().isIpv4()) {
                cidrs.fresh().invalid("may specify no more than one IP for each IP family");
            }
        }
    }
}
