package io.myriad.apiserver.kind.apiregistration;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/** The strategy of APIServices. */
public final class ApiServiceStrategy {
    private ApiServiceStrategy() {}

    public static Strategy create(InstantSource clock) {
        return DeclaredStrategy.withStatus().conditionalUpdates().defaults(object -> {
            if (object.path("spec").path("service") instanceof ObjectNode service) {
                Defaults.number(service, "port", 443);
            }
        }).rules(check -> {
            Check spec = check.at("spec");
            Check name = check.at("metadata").at("name");
            String expected = spec.at("version").text() + "." + spec.at("group").text();
            if (!name.is(expected)) {
                name.invalid("must be `spec.version+\".\"+spec.group`: \"" + expected + "\"");
            }
            priority(spec.at("groupPriorityMinimum"), 20_000);
            priority(spec.at("versionPriority"), 1000);
            boolean remote = spec.at("service").present();
            if (!remote && spec.at("insecureSkipTLSVerify").isTrue()) {
                spec.at("insecureSkipTLSVerify").invalid("must be false when service is nil");
            } else if (!remote && !spec.at("caBundle").empty()) {
                spec.at("caBundle").invalid("must be empty when service is nil");
            } else if (remote) {
                spec.at("service").at("name").required();
                spec.at("service").at("namespace").required();
            }
        }).onCreate(object -> {
            ObjectNode status = object.putObject("status");
            if (!object.path("spec").path("service").isObject()) {
                status.putArray("conditions").addObject().put("type", "Available").put("status", "True")
                        .put("lastTransitionTime", Timestamps.format(clock.instant().truncatedTo(ChronoUnit.SECONDS)))
                        .put("reason", "Local").put("message", "Local APIServices are always available");
            }
        }).named(NameRule.PATH_SEGMENT);
    }

    private static void priority(Check priority, int limit) {
        if (priority.number() <= 0 || priority.number() > limit) {
            priority.invalid("must be positive and at most " + limit);
        }
    }
}
