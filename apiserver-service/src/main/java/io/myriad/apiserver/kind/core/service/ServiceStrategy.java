package io.myriad.apiserver.kind.core.service;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/**
 * The strategy of services. Cluster IPs and node ports are allocated by hooks of the registry, after defaulting and
 * before validation.
 */
public final class ServiceStrategy implements Strategy {
    private static final long AFFINITY_SECONDS = 10_800;

    private final ServiceFamilies families;
    private final Features features;

    /** @param families the IP families of the cluster, the primary one first */
    public ServiceStrategy(List<String> families, Features features) {
        this.features = features;
        this.families = new ServiceFamilies(families, features);
    }

    @Override
    public void applyDefaults(ObjectNode service) {
        ObjectNode spec = Defaults.object(service, "spec");
        Defaults.text(spec, "sessionAffinity", "None");
        if (spec.path("sessionAffinity").stringValue("").equals("None")) {
            spec.remove("sessionAffinityConfig");
        } else if (spec.path("sessionAffinity").stringValue("").equals("ClientIP")) {
            Defaults.number(Defaults.object(Defaults.object(spec, "sessionAffinityConfig"), "clientIP"),
                    "timeoutSeconds", AFFINITY_SECONDS);
        }
        Defaults.text(spec, "type", "ClusterIP");
        String type = spec.path("type").stringValue("");
        for (JsonNode port : spec.path("ports")) {
            if (port instanceof ObjectNode object) {
                Defaults.text(object, "protocol", "TCP");
                JsonNode target = object.path("targetPort");
                if (target.isMissingNode() || target.isNull() || target.isNumber() && target.intValue() == 0
                        || target.isString() && target.stringValue().isEmpty()) {
                    object.set("targetPort", object.path("port").isMissingNode()
                            ? object.numberNode(0)
                            : object.path("port"));
                }
            }
        }
        boolean external = type.equals("NodePort") || type.equals("LoadBalancer");
        if (external || type.equals("ClusterIP") && !spec.path("externalIPs").isEmpty()) {
            Defaults.text(spec, "externalTrafficPolicy", "Cluster");
        }
        if (!type.equals("ExternalName")) {
            Defaults.optionalText(spec, "internalTrafficPolicy", "Cluster");
        }
        if (type.equals("LoadBalancer")) {
            Defaults.flag(spec, "allocateLoadBalancerNodePorts", true);
            for (JsonNode ingress : service.path("status").path("loadBalancer").path("ingress")) {
                if (ingress instanceof ObjectNode object && !object.path("ip").stringValue("").isEmpty()) {
                    Defaults.optionalText(object, "ipMode", "VIP");
                }
            }
        }
    }

    @Override
    public void prepareForCreate(ObjectNode service) {
        service.putObject("status").putObject("loadBalancer");
        ServiceFields.complete(service, families);
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode service, ObjectNode old) {
        if (target == Target.STATUS) {
            Defaults.keep(service, old, "spec");
            return;
        }
        Defaults.keep(service, old, "status");
        ServiceFields.complete(service, old.path("spec"), families);
        if (!ServiceFields.hasType(service.path("spec"), "LoadBalancer")) {
            service.putObject("status").putObject("loadBalancer");
        }
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode service) {
        return ServiceValidation.validate(service, null, features);
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode service, ObjectNode old) {
        if (target == Target.MAIN) {
            return ServiceValidation.validate(service, old, features);
        }
        List<FieldError> errors = new ArrayList<>();
        ServiceValidation.balancerStatus(Check.ofUpdate(service, old, errors, features).at("status").at("loadBalancer"),
                ServiceFields.hasType(service.path("spec"), "LoadBalancer"));
        return errors;
    }

    @Override
    public List<String> warnings(ObjectNode service, @Nullable ObjectNode old) {
        List<String> texts = new ArrayList<>();
        if (service.path("metadata").path("annotations").has("service.kubernetes.io/topology-aware-hints")) {
            texts.add("annotation service.kubernetes.io/topology-aware-hints is deprecated, please use"
                    + " service.kubernetes.io/topology-mode instead");
        }
        JsonNode spec = service.path("spec");
        boolean headless = ServiceFields.isHeadless(spec);
        boolean named = ServiceFields.hasType(spec, "ExternalName");
        boolean outside = !spec.path("externalIPs").isEmpty();
        if (headless && !spec.path("loadBalancerIP").stringValue("").isEmpty()) {
            texts.add("spec.loadBalancerIP is ignored for headless services");
        }
        if (headless && outside) {
            texts.add("spec.externalIPs is ignored for headless services");
        }
        if (headless && !spec.path("sessionAffinity").stringValue("").equals("None")) {
            texts.add("spec.SessionAffinity is ignored for headless services");
        }
        if (outside && !headless && !named && features.isEnabled(Feature.EXTERNAL_IPS_WARNING)) {
            texts.add("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
        }
        if (outside && named) {
            texts.add("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
        }
        if (!named && !spec.path("externalName").stringValue("").isEmpty()) {
            texts.add("spec.externalName is ignored when spec.type is not \"ExternalName\"");
        }
        texts.addAll(AddressWarnings.ofAddresses("spec.clusterIPs", spec.path("clusterIPs")));
        texts.addAll(AddressWarnings.ofAddresses("spec.externalIPs", spec.path("externalIPs")));
        texts.addAll(AddressWarnings.ofAddress("spec.loadBalancerIP", spec.path("loadBalancerIP").stringValue("")));
        texts.addAll(AddressWarnings.ofRanges("spec.loadBalancerSourceRanges", spec.path("loadBalancerSourceRanges")));
        if (spec.path("trafficDistribution").stringValue("").equals("PreferClose")
                && features.isEnabled(Feature.PREFER_CLOSE_WARNING)) {
            texts.add("spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"");
        }
        return texts;
    }

    @Override
    public List<String> statusWarnings(ObjectNode service) {
        return AddressWarnings.ofLoadBalancer(service);
    }

    @Override
    public NameRule nameRule() {
        return features.isEnabled(Feature.RELAXED_SERVICE_NAME_VALIDATION) ? NameRule.LABEL : NameRule.RFC_1035_LABEL;
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }

    @Override
    public Map<String, List<String>> selectableFields() {
        return Map.of("spec.clusterIP", List.of("spec", "clusterIP"), "spec.type", List.of("spec", "type"));
    }
}
