package io.myriad.apiserver.kind.networking;

import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.service.ServiceValidation;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Defaults;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.AddressWarnings;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;

/** The strategies of Ingresses and IngressClasses. */
public final class IngressStrategies {
    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";
    private static final int CONTROLLER_LIMIT = 250;

    private static final List<String> NOT_IN_PATHS = List.of("//", "/./", "/../", "%2f", "%2F");
    private static final List<String> NOT_ENDING_PATHS = List.of("/..", "/.");

    private IngressStrategies() {}

    public static Strategy ingress() {
        return DeclaredStrategy.withStatus().generation().rules(check -> {
            Check spec = check.at("spec");
            if (spec.at("rules").empty() && !spec.at("defaultBackend").present()) {
                spec.invalid("either `defaultBackend` or `rules` must be specified");
            }
            boolean relaxed = check.has(Feature.RELAXED_SERVICE_NAME_VALIDATION) || spec.old().findValues("service")
                    .stream().anyMatch(service -> !Names.dns1035Label(service.path("name").stringValue("")).isEmpty());
            if (spec.at("defaultBackend").present()) {
                backend(spec.at("defaultBackend"), relaxed);
            }
            spec.at("rules").items(rule -> ingressRule(rule, relaxed));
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
        }).statusRules((check, old) -> {
            Check ingress = check.at("status").at("loadBalancer").at("ingress");
            ingress.items(point -> {
                ServiceValidation.balancerAddress(point, ingress);
                ServiceValidation.hostName(point.at("hostname"));
            });
        }).warnsOfStatus(AddressWarnings::ofLoadBalancer)
                .warnsOfChange((ingress, old) -> old != null || ingress.path("spec").hasNonNull("ingressClassName")
                        || !ingress.path("metadata").path("annotations").has(CLASS_ANNOTATION)
                                ? List.of()
                                : List.of("annotation \"" + CLASS_ANNOTATION
                                        + "\" is deprecated, please use 'spec.ingressClassName' instead"));
    }

    private static void ingressRule(Check rule, boolean relaxed) {
        Check host = rule.at("host");
        if (!host.empty()) {
            if (Addresses.isAddress(host.text())) {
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
            backend(path.at("backend"), relaxed);
        });
    }

    private static void host(Check host) {
        host.fresh().matches(host.text().contains("*") ? Names::wildcardDns1123Subdomain : Names::dns1123Subdomain);
    }

    /** @param relaxed whether the name of a Service may start with a digit */
    private static void backend(Check backend, boolean relaxed) {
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
        service.at("name").required().named(
                relaxed ? Names::dns1123Label : Names::dns1035Label);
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

    public static Strategy ingressClass() {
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
}
