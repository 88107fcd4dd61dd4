package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** Validates regular, init and ephemeral containers. */
final class ContainerValidation {
    private static final List<String> PULL_POLICIES = List.of("Always", "IfNotPresent", "Never");
    private static final List<String> PROTOCOLS = List.of("TCP", "UDP", "SCTP");

    private static final List<String> LISTS = List.of("containers", "initContainers", "ephemeralContainers");
    private static final List<String> INIT = List.of("initContainers");
    private static final int RESTART_RULES_LIMIT = 20;
    private static final int EXIT_CODES_LIMIT = 255;

    /**
     * The parts of a pod that its containers can refer to.
     *
     * @param volumes its volumes
     * @param claims the names of its resource claims
     * @param template whether it is a pod template
     * @param old the stored spec, or a missing node
     */
    record Context(MountValidation.Volumes volumes, Set<String> claims, boolean template, JsonNode old) {
        /** Whether a container of the stored spec has a property, which all containers may then have (ratcheting). */
        private boolean had(List<String> lists, Predicate<JsonNode> property) {
            return lists.stream().flatMap(list -> old.path(list).valueStream()).anyMatch(property);
        }
    }

    private ContainerValidation() {}

    static void validate(Check spec, Context context) {
        Set<String> names = new HashSet<>();
        Set<String> hostPorts = new HashSet<>();
        for (String list : LISTS) {
            Set<String> before = Set.copyOf(names);
            spec.at(list).items(container -> {
                Check name = container.at("name").required().named(Names::dns1123Label);
                if (names.contains(name.text())) {
                    name.fresh().duplicate();
                } else if (!name.empty() || !list.equals("initContainers")) {
                    names.add(name.text());
                }
                container(container, list, context, list.equals("containers") ? hostPorts : new HashSet<>());
                EnvironmentValidation.validate(container, spec.at("volumes").value());
                resizing(container.at("resizePolicy"), spec.at("restartPolicy").text());
                securityContext(container.at("securityContext"), spec.at("hostUsers"), context);
                if (list.equals("ephemeralContainers")) {
                    EphemeralContainers.validate(container, before);
                } else {
                    restartRules(container, list.equals("initContainers"), context);
                    boolean runsOnce = list.equals("initContainers") && !container.at("restartPolicy").is("Always");
                    ProbeValidation.validate(container, !runsOnce, spec.at("terminationGracePeriodSeconds").number());
                    if (runsOnce && spec.has(Feature.VALIDATED_INIT_CONTAINER_RESIZE_POLICY)
                            && !context.had(INIT, ContainerValidation::restartsOnResize)) {
                        notRestarted(container.at("resizePolicy"));
                    }
                }
            });
        }
    }

    private static void container(Check container, String list, Context context, Set<String> hostPorts) {
        Check image = container.at("image");
        if (image.empty() && !context.template() || image.empty() && list.equals("ephemeralContainers")) {
            image.required();
        } else if (!image.text().equals(image.text().strip())) {
            image.invalid("must not have leading or trailing whitespace");
        } else if (image.empty()) {
            image.required();
        }
        container.at("imagePullPolicy").required().oneOf(PULL_POLICIES);
        container.at("terminationMessagePolicy").required().oneOf("File", "FallbackToLogsOnError");
        container.at("terminationMessagePath").required();
        ports(container.at("ports"), hostPorts);
        MountValidation.validate(container, context.volumes());
        ResourceValidation.container(container.at("resources"), context.claims());
    }

    static boolean isSidecar(JsonNode initContainer) {
        return initContainer.path("restartPolicy").stringValue("").equals("Always");
    }

    private static boolean restartsOnResize(JsonNode initContainer) {
        return !isSidecar(initContainer) && initContainer.path("resizePolicy").valueStream()
                .anyMatch(policy -> policy.path("restartPolicy").stringValue("").equals("RestartContainer"));
    }

    private static void notRestarted(Check policies) {
        policies.items(policy -> {
            if (policy.at("restartPolicy").is("RestartContainer")) {
                policy.at("restartPolicy")
                        .invalid("must not be set to 'RestartContainer' for non-sidecar initContainers");
            }
        });
    }

    /** Validates a container's {@code resizePolicy}. Most of upstream's error paths have no list index. */
    private static void resizing(Check policies, String restartPolicy) {
        policies.unique("", policy -> policy.path("resourceName").stringValue(""));
        policies.items(policy -> {
            oneOf(policies, policy.at("resourceName"), List.of("cpu", "memory"));
            Check restart = policy.at("restartPolicy");
            oneOf(policies, restart, List.of("NotRequired", "RestartContainer"));
            if (restartPolicy.equals("Never") && !restart.is("NotRequired")) {
                policies.fresh().invalidKey(restart.text(),
                        "must be 'NotRequired' when pod `restartPolicy` is 'Never'");
            }
        });
    }

    private static void oneOf(Check errorField, Check text, List<String> supported) {
        errorField.on(text.value()).required().oneOf(supported);
    }

    /** Validates a container's {@code restartPolicy} and {@code restartPolicyRules}. */
    private static void restartRules(Check container, boolean init, Context context) {
        Check policy = container.at("restartPolicy").oneOfWhenPresent("Always", "Never", "OnFailure");
        Check rules = container.at("restartPolicyRules");
        if (rules.empty()) {
            return;
        }
        if (!policy.present() && (!init || container.has(Feature.INIT_CONTAINER_RESTART_RULES))) {
            policy.required("must specify restartPolicy when restart rules are used");
        }
        if (init && !policy.present()) {
            return;
        }
        boolean restartsAll = container.has(Feature.RESTART_ALL_CONTAINERS_ON_CONTAINER_EXITS)
                || ContainerTransitions.mayRestartAll(context.old())
                || context.had(INIT, old -> isSidecar(old) && !old.path("restartPolicyRules").isEmpty());
        if (init && isSidecar(container.value()) && !restartsAll) {
            rules.forbidden("restartPolicyRules are not allowed for init containers with restart policy Always");
            return;
        }
        rules.fresh().tooMany(RESTART_RULES_LIMIT);
        rules.items(rule -> {
            rule.at("action")
                    .oneOfAlways(restartsAll
                            ? new String[]{"Restart", "RestartAllContainers"}
                            : new String[]{"Restart"});
            Check codes = rule.at("exitCodes");
            if (codes.present()) {
                codes.at("operator").oneOfAlways("In", "NotIn");
                codes.at("values").tooMany(EXIT_CODES_LIMIT);
            } else {
                codes.required("must be specified");
            }
        });
    }

    private static void ports(Check ports, Set<String> hostPorts) {
        Set<String> names = new HashSet<>();
        ports.items(port -> {
            Check name = port.at("name").named(Names::portName);
            if (!name.empty() && name.passed() && !names.add(name.text())) {
                name.duplicate();
            }
            Check number = port.at("containerPort");
            if (number.number() == 0) {
                number.add(FieldError.required(number.path(), ""));
            } else {
                number.range(1, 65535);
            }
            Check hostPort = port.at("hostPort");
            if (hostPort.number() != 0) {
                hostPort.range(1, 65535);
                String key = port.at("protocol").text() + "/" + port.at("hostIP").text() + "/" + hostPort.number();
                if (hostPort.passed() && !hostPorts.add(key)) {
                    hostPort.add(FieldError.duplicate(hostPort.path(), key));
                }
            }
            port.at("protocol").required().oneOf(PROTOCOLS);
        });
    }

    private static void securityContext(Check context, Check hostUsers, Context pod) {
        if (!context.present()) {
            return;
        }
        context.at("runAsUser").range(0, Integer.MAX_VALUE);
        context.at("runAsGroup").range(0, Integer.MAX_VALUE);
        Check mount = context.at("procMount").oneOfWhenPresent("Default", "Unmasked");
        if (mount.is("Unmasked") && (!hostUsers.present() || hostUsers.isTrue())) {
            mount.invalid("`hostUsers` must be false to use `Unmasked`");
        }
        PodSpecValidation.profiles(context);
        WindowsValidation.options(context.at("windowsOptions"));
        boolean escalationRefused = context.at("allowPrivilegeEscalation").present()
                && !context.at("allowPrivilegeEscalation").isTrue();
        if (escalationRefused && context.at("privileged").isTrue()) {
            context.invalid("cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
        }
        if (escalationRefused && isUnescalatedAdministrator(context.value())
                && !(context.has(Feature.STORED_SYS_ADMIN_CAPABILITY)
                        && pod.had(LISTS, old -> isUnescalatedAdministrator(old.path("securityContext"))))) {
            context.invalid("cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN");
        }
    }

    private static boolean isUnescalatedAdministrator(JsonNode context) {
        return !context.path("allowPrivilegeEscalation").booleanValue(false) && context.path("capabilities").path("add")
                .valueStream().anyMatch(capability -> capability.stringValue("").equals("CAP_SYS_ADMIN"));
    }
}
