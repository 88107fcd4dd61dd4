package io.myriad.apiserver.kind.resource;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Names;
import io.myriad.api.value.Timestamps;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ConditionValidation;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.NameRule;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** The strategies of the dynamic resource allocation kinds. */
public final class DeviceStrategies {
    private static final int CONFIGURATIONS_LIMIT = 32;
    private static final int CONDITIONS_LIMIT = 8;

    private DeviceStrategies() {}

    public static Strategy claim() {
        return DeclaredStrategy.withStatus().statusKeepsMetadata()
                .defaults(claim -> {
                    claimDefaults(claim.path("spec"));
                    claim.path("status").path("allocation").path("devices").path("results")
                            .forEach(DeviceStrategies::tolerationDefaults);
                })
                .createRules(check -> DeviceClaimValidation.validate(check.at("spec")))
                .updateRules((check, old) -> check.at("spec").unchanged(old.path("spec")))
                .onStatusUpdate(DeviceAllocationValidation::dropReleased)
                .statusRules(DeviceAllocationValidation::validate);
    }

    public static Strategy taintRule(InstantSource clock, Features features) {
        return DeclaredStrategy.withStatus().statusKeepsMetadata().generation().conditionalUpdates()
                .defaults(rule -> taintDefaults(rule.path("spec").path("taint"), clock)).onUpdate((rule, old) -> {
                    JsonNode before = old.path("spec").path("taint");
                    // Reset timeAdded when the effect changes, unless the client also changed it.
                    if (features.isEnabled(Feature.RESET_TAINT_TIME)
                            && rule.path("spec").path("taint") instanceof ObjectNode taint
                            && !taint.path("effect").equals(before.path("effect"))
                            && taint.path("timeAdded").equals(before.path("timeAdded"))) {
                        taint.remove("timeAdded");
                        taintDefaults(taint, clock);
                    }
                }).createRules(check -> taintRule(check.at("spec"), true)).updateRules((check, old) -> {
                    String effect = old.path("spec").path("taint").path("effect").stringValue("");
                    taintRule(check.at("spec"), !check.at("spec").at("taint").at("effect").is(effect));
                }).statusRules((check, old) -> {
                    Check conditions = check.at("status").at("conditions");
                    ConditionValidation.validate(conditions);
                    conditions.tooMany(CONDITIONS_LIMIT);
                });
    }

    private static void taintDefaults(JsonNode taint, InstantSource clock) {
        if (taint instanceof ObjectNode object) {
            Defaults.optionalText(object, "timeAdded",
                    Timestamps.format(clock.instant().truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    private static void taintRule(Check spec, boolean newEffect) {
        Check selector = spec.at("deviceSelector");
        if (selector.at("driver").present()) {
            DeviceValidation.driver(selector.at("driver"));
        }
        if (selector.at("pool").present()) {
            DeviceValidation.pool(selector.at("pool"));
        }
        selector.at("device").matches(Names::dns1123Label);
        DeviceValidation.taint(spec.at("taint"), newEffect);
    }

    public static Strategy claimTemplate() {
        return DeclaredStrategy.plain().defaults(template -> claimDefaults(template.path("spec").path("spec")))
                .createRules(DeviceStrategies::templateRules).updateRules((check, old) -> {
                    // Ratcheting: an unchanged spec stays valid, even if its selectors exceed newer limits.
                    if (!check.at("spec").unchanged(old.path("spec")).passed()) {
                        templateRules(check);
                    }
                });
    }

    private static void templateRules(Check template) {
        LabelValidation.claimTemplate(template.at("spec").at("metadata"));
        DeviceClaimValidation.validate(template.at("spec").at("spec"));
    }

    private static void claimDefaults(JsonNode spec) {
        for (JsonNode request : spec.path("devices").path("requests")) {
            requestDefaults(request.path("exactly"));
            request.path("firstAvailable").forEach(DeviceStrategies::requestDefaults);
        }
    }

    private static void requestDefaults(JsonNode devices) {
        if (!(devices instanceof ObjectNode request)) {
            return;
        }
        Defaults.text(request, "allocationMode", "ExactCount");
        if (request.path("allocationMode").stringValue("").equals("ExactCount")) {
            Defaults.positive(request, "count", 1);
        }
        tolerationDefaults(request);
    }

    /** Defaults the tolerations of a device request or allocation result. */
    private static void tolerationDefaults(JsonNode tolerating) {
        for (JsonNode toleration : tolerating.path("tolerations")) {
            if (toleration instanceof ObjectNode object) {
                Defaults.text(object, "operator", "Equal");
            }
        }
    }

    public static Strategy deviceClass(Features features) {
        return DeclaredStrategy.plain().generation().named(NameRule.finalSubdomain(features)).rules(check -> {
            Check spec = check.at("spec");
            // Ratcheting: unchanged selectors are not compiled again.
            if (!spec.at("selectors").value().equals(spec.at("selectors").old())) {
                DeviceValidation.selectors(spec.at("selectors"));
            }
            spec.at("config").items(CONFIGURATIONS_LIMIT, DeviceValidation::configuration);
            Check resource = spec.at("extendedResourceName");
            resource.matches(DeviceStrategies::extendedResourceProblems);
        });
    }

    private static List<String> extendedResourceProblems(String name) {
        List<String> problems = new ArrayList<>();
        if (name.indexOf('/') < 0) {
            problems.add("a name must be a domain-prefixed path, such as 'example.com/my-prop'");
        } else if (!name.startsWith("/") && !ResourceValidation.isExtended(name)) {
            problems.add("must be a valid extended resource name");
        }
        problems.addAll(Names.qualifiedName("requests." + name));
        return problems;
    }

    public static Strategy slice(InstantSource clock, Features features) {
        return DeclaredStrategy.plain().generation().defaults(slice -> {
            for (JsonNode device : slice.path("spec").path("devices")) {
                device.path("taints").forEach(taint -> taintDefaults(taint, clock));
            }
        })
                .createRules(check -> ResourceSliceValidation.validate(check.at("spec"), MissingNode.getInstance()))
                .updateRules((check, old) -> {
                    Check spec = check.at("spec");
                    JsonNode before = old.path("spec");
                    ResourceSliceValidation.validate(spec, before);
                    spec.at("pool").at("name").unchanged(before.path("pool").path("name"));
                    spec.at("driver").unchanged(before.path("driver"));
                    spec.at("nodeName").unchanged(before.path("nodeName"));
                }).warns(slice -> {
                    String driver = slice.path("spec").path("driver").stringValue("");
                    return driver.equals(driver.toLowerCase(Locale.ROOT))
                            || !features.isEnabled(Feature.DRIVER_NAME_WARNING)
                                    ? List.of()
                                    : List.of("spec.driver: driver names should be lowercase; \"" + driver
                                            + "\" contains uppercase characters");
                }).selectable(Map.of("spec.nodeName", List.of("spec", "nodeName"), "spec.driver",
                        List.of("spec", "driver"), "spec.pool.name", List.of("spec", "pool", "name")))
                .notSelectableByNamespace();
    }
}
