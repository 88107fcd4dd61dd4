package io.myriad.apiserver.kind.core.service;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.TreeComparison;

/**
 * Completes {@code ipFamilyPolicy} and {@code ipFamilies} of a Service for the IP families of the cluster. Cluster IPs
 * are then allocated for the families that result.
 */
final class ServiceFamilies {
    static final String SINGLE_STACK = "SingleStack";
    private static final String PREFER_DUAL_STACK = "PreferDualStack";
    private static final String REQUIRE_DUAL_STACK = "RequireDualStack";
    private static final GroupVersionKind SERVICE = new GroupVersionKind("", "v1", "Service");
    private static final String POLICY = "ipFamilyPolicy";
    private static final String FAMILIES = "ipFamilies";
    private static final String ADDRESSES = "clusterIPs";

    private final List<String> configured;
    private final Features features;

    /** @param configured the families of the cluster, the primary one first */
    ServiceFamilies(List<String> configured, Features features) {
        this.features = features;
        this.configured = List.copyOf(configured);
    }

    /**
     * @param before the old spec, or a missing node on a create
     * @throws StatusException 422 if the fields conflict with each other or with the cluster's IP families
     */
    void complete(ObjectNode service, JsonNode before) {
        ObjectNode spec = Defaults.object(service, "spec");
        if (ServiceFields.hasType(spec, "ExternalName") || keepsPreference(spec, before)) {
            return;
        }
        // A headless Service without a selector has manually managed endpoints, which may be of either family.
        boolean anyFamily = spec.path("clusterIP").stringValue("").equals(ServiceFields.HEADLESS)
                && spec.path("selector").isEmpty();
        if (Defaults.absent(spec, POLICY)) {
            spec.put(POLICY, before.path(POLICY).stringValue(anyFamily ? REQUIRE_DUAL_STACK : SINGLE_STACK));
        }
        require(service, check -> ServiceValidation.clusterAddresses(check, before));
        boolean single = spec.path(POLICY).stringValue("").equals(SINGLE_STACK);
        if (single) {
            dropSecondary(spec, before, ADDRESSES);
            dropSecondary(spec, before, FAMILIES);
        }
        require(service, check -> {
            checkPolicy(check, before, ADDRESSES, "cluster IP", "cluster IPs");
            checkPolicy(check, before, FAMILIES, "IP family", "IP families");
            inferFamilies(check, spec);
        });
        if (!anyFamily) {
            require(service, this::checkConfigured);
        }
        ArrayNode families = families(spec);
        if (families.isEmpty()) {
            families.add(configured.getFirst());
        }
        if (!single && families.size() == 1 && (anyFamily || configured.size() == 2)) {
            families.add(families.path(0).stringValue("").equals("IPv4") ? "IPv6" : "IPv4");
        }
    }

    /** Whether a PreferDualStack Service keeps its families, which must not change with the cluster's configuration. */
    private static boolean keepsPreference(JsonNode spec, JsonNode before) {
        return spec.path(POLICY).stringValue("").equals(PREFER_DUAL_STACK)
                && before.path(POLICY).stringValue("").equals(PREFER_DUAL_STACK)
                && Stream.of("type", ADDRESSES, FAMILIES)
                        .allMatch(field -> TreeComparison.same(spec.path(field), before.path(field)));
    }

    private static void dropSecondary(ObjectNode spec, JsonNode before, String list) {
        JsonNode values = spec.path(list);
        if (values.size() > 1 && values.equals(before.path(list))) {
            spec.putArray(list).add(values.path(0));
        }
    }

    private static void checkPolicy(Check spec, JsonNode before, String list, String singular, String plural) {
        int size = spec.at(list).size();
        Check policy = spec.at(POLICY).fresh();
        if (policy.is(SINGLE_STACK) && size == 2) {
            policy.invalid("must be 'RequireDualStack' or 'PreferDualStack' when multiple " + plural
                    + " are specified");
        } else if (!policy.is(SINGLE_STACK) && size > 0 && size < before.path(list).size()) {
            policy.invalid("must be 'SingleStack' to release the secondary " + singular);
        }
    }

    private void inferFamilies(Check check, ObjectNode spec) {
        Check addresses = check.at(ADDRESSES);
        for (int i = spec.path(FAMILIES).size(); i < addresses.size()
                && !addresses.item(0).is(ServiceFields.HEADLESS); i++) {
            String family = Addresses.family(addresses.item(i).text());
            if (configured.contains(family)) {
                families(spec).add(family);
            } else {
                addresses.item(i).invalid(family + " is not configured on this cluster");
            }
        }
    }

    private void checkConfigured(Check spec) {
        if (spec.at(POLICY).is(REQUIRE_DUAL_STACK) && configured.size() < 2) {
            spec.at(POLICY).invalid("this cluster is not configured for dual-stack services");
        }
        spec.at(FAMILIES).items(family -> {
            if (!configured.contains(family.text())) {
                family.invalid("not configured on this cluster");
            }
        });
    }

    private static ArrayNode families(ObjectNode spec) {
        return spec.path(FAMILIES) instanceof ArrayNode present ? present : spec.putArray(FAMILIES);
    }

    private void require(ObjectNode service, Consumer<Check> rules) {
        List<FieldError> errors = new ArrayList<>();
        rules.accept(Check.of(service, errors, features).at("spec"));
        if (!errors.isEmpty()) {
            throw new StatusException(
                    Status.invalid(SERVICE, service.path("metadata").path("name").stringValue(""), errors));
        }
    }
}
