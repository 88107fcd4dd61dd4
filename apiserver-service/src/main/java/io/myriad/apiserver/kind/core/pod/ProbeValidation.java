package io.myriad.apiserver.kind.core.pod;

import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the probes and the lifecycle hooks of containers. */
public final class ProbeValidation {
    private static final String NOT_ALLOWED = "may not be set for init containers without restartPolicy=Always";

    private ProbeValidation() {}

    /**
     * @param allowed whether the container may have probes and hooks; regular init containers may not
     * @param graceSeconds the pod's termination grace period
     */
    static void validate(Check container, boolean allowed, long graceSeconds) {
        for (String kind : new String[]{"livenessProbe", "readinessProbe", "startupProbe"}) {
            Check probe = container.at(kind);
            if (probe.present() && !allowed) {
                probe.forbidden(NOT_ALLOWED);
            } else if (probe.present()) {
                probe(probe, kind);
            }
        }
        Check lifecycle = container.at("lifecycle");
        if (lifecycle.present() && !allowed) {
            lifecycle.forbidden(NOT_ALLOWED);
            return;
        }
        for (String kind : new String[]{"postStart", "preStop"}) {
            Check hook = lifecycle.at(kind);
            if (hook.present()) {
                handler(hook, List.of("exec", "httpGet", "tcpSocket", "sleep"), graceSeconds);
            }
        }
    }

    private static void probe(Check probe, String kind) {
        for (String field : new String[]{"initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold",
                "failureThreshold"}) {
            probe.at(field).min(0);
        }
        handler(probe, List.of("exec", "httpGet", "tcpSocket", "grpc"), 0);
        if (!kind.equals("readinessProbe") && probe.at("successThreshold").number() != 1) {
            probe.at("successThreshold").invalid("must be 1");
        }
        Check grace = probe.at("terminationGracePeriodSeconds");
        if (grace.present() && grace.number() <= 0) {
            grace.invalid("must be greater than 0");
        }
        if (grace.present() && kind.equals("readinessProbe")) {
            grace.fresh().invalid("must not be set for readinessProbes");
        }
    }

    /** Requires exactly one handler type. If there are several, only the first is validated further. */
    private static void handler(Check handler, List<String> kinds, long graceSeconds) {
        handler.exactlyOne(kinds, none -> none.add(FieldError.required(none.path(), "must specify a handler type")));
        String kind = kinds.stream().filter(one -> handler.at(one).present()).findFirst().orElse("");
        Check action = handler.at(kind);
        switch (kind) {
            case "exec" -> action.at("command").required();
            case "httpGet" -> {
                action.at("path").required();
                port(action.at("port"));
                action.at("scheme").oneOfAlways("HTTP", "HTTPS");
                action.at("httpHeaders").items(header -> Names.httpHeader(header.at("name").text()).forEach(
                        message -> action.at("httpHeaders").invalidKey(header.at("name").text(), message)));
            }
            case "tcpSocket", "grpc" -> port(action.at("port"));
            case "sleep" -> {
                long seconds = action.at("seconds").number();
                if (seconds < 0 || seconds > graceSeconds) {
                    action.invalid("must be non-negative and less than terminationGracePeriodSeconds (" + graceSeconds
                            + ")");
                }
            }
            default -> {}
        }
    }

    /** Validates a port number or name. */
    public static void port(Check port) {
        JsonNode value = port.value();
        if (value.isString()) {
            port.matches(Names::portName);
        } else {
            Names.portNumber(port.number()).forEach(port::invalid);
        }
    }
}
