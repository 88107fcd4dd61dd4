package io.myriad.apiserver.kind.core.pod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.myriad.api.FieldError;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.apiserver.kind.core.volume.VolumeSourceValidation;
import io.myriad.apiserver.kind.validation.Addresses;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.LabelValidation;
import io.myriad.apiserver.kind.validation.ResourceValidation;

/** Validates pod specs, in pods and in templates. Containers, volumes and scheduling have separate classes. */
public final class PodSpecValidation {
    private static final List<String> PROFILES = List.of("Localhost", "RuntimeDefault", "Unconfined");
    /** The maximum length of a localhost profile name: PATH_MAX without the terminating null byte. */
    private static final int APP_ARMOR_NAME_LIMIT = 4095;
    private static final int HOSTNAME_LIMIT = 64;
    private static final int NAMESERVERS_LIMIT = 3;
    private static final int SEARCHES_LIMIT = 32;
    private static final int SEARCH_LIST_LIMIT = 2048;

    private PodSpecValidation() {}

    /** Validates the metadata and spec of a pod template. */
    public static void validateTemplate(Check template) {
        PodTemplateValidation.metadata(template);
        validate(template.at("spec"), true);
    }

    public static void validate(Check spec, boolean template) {
        validate(spec, template, Set.of());
    }

    /** @param claimed additional volumes that containers may mount, from {@code volumeClaimTemplates} */
    public static void validate(Check spec, boolean template, Set<String> claimed) {
        Set<String> volumes = new HashSet<>(VolumeValidation.validate(spec.at("volumes"), template));
        volumes.addAll(claimed);
        Set<String> claims = resourceClaims(spec);
        Set<String> devices = new HashSet<>(claimed);
        spec.at("volumes").items(volume -> {
            if (volume.at("persistentVolumeClaim").present() || volume.at("ephemeral").present()) {
                devices.add(volume.at("name").text());
            }
        });
        ContainerValidation.Context context = new ContainerValidation.Context(
                new MountValidation.Volumes(volumes, devices), claims, template, spec.old());
        if (spec.at("containers").empty()) {
            spec.at("containers").required();
        }
        ContainerValidation.validate(spec, context);
        hostPorts(spec);
        spec.at("restartPolicy").required().oneOf("Always", "OnFailure", "Never");
        spec.at("dnsPolicy").required().oneOf("ClusterFirstWithHostNet", "ClusterFirst", "Default", "None");
        dnsConfig(spec);
        if (!template) {
            spec.at("terminationGracePeriodSeconds").min(0);
            tokens(spec);
        } else if (!spec.at("ephemeralContainers").empty()) {
            spec.at("ephemeralContainers").forbidden("ephemeral containers not allowed in pod template");
        }
        spec.at("activeDeadlineSeconds").range(1, Integer.MAX_VALUE);
        spec.at("nodeName").named(Names::dns1123Subdomain);
        spec.at("serviceAccountName").named(Names::dns1123Subdomain);
        spec.at("priorityClassName").named(Names::dns1123Subdomain);
        if (spec.at("runtimeClassName").present()) {
            spec.at("runtimeClassName").matches(Names::dns1123Subdomain);
        }
        spec.at("hostname").named(Names::dns1123Label);
        spec.at("subdomain").named(Names::dns1123Label);
        spec.at("hostAliases").items(alias -> {
            Addresses.address(alias.at("ip"), List.of());
            alias.at("hostnames").items(name -> name.matches(Names::dns1123Subdomain));
        });
        hostname(spec);
        LabelValidation.labels(spec.at("nodeSelector"));
        readinessGates(spec.at("readinessGates"));
        namespaces(spec);
        securityContext(spec);
        SchedulingValidation.validate(spec);
        PodLevelResources.validate(spec, claims);
        // Upstream reports overhead errors under overhead.limits.
        ResourceValidation.amounts(spec.at("overhead").at("limits").on(spec.at("overhead").value()));
        preemption(spec.at("preemptionPolicy"));
    }

    /** Forbids projected service account tokens in a pod without a service account. */
    private static void tokens(Check spec) {
        spec.at("volumes").items(volume -> volume.at("projected").at("sources").items(source -> {
            if (spec.at("serviceAccountName").empty() && source.at("serviceAccountToken").present()) {
                source.at("serviceAccountToken").forbidden("must not be specified when serviceAccountName is not set");
            }
        }));
    }

    /** With {@code hostNetwork}, requires that each {@code hostPort} equals its {@code containerPort}. */
    private static void hostPorts(Check spec) {
        if (!spec.at("hostNetwork").isTrue()) {
            return;
        }
        spec.at("containers").items(container -> container.at("ports").items(port -> {
            Check own = port.at("hostPort");
            if (own.number() != 0 && own.number() != port.at("containerPort").number()) {
                own.invalid("must match `containerPort` when `hostNetwork` is true");
            }
        }));
    }

    /** Validates {@code hostnameOverride}. */
    private static void hostname(Check spec) {
        Check name = spec.at("hostnameOverride");
        for (String other : new String[]{"setHostnameAsFQDN", "hostNetwork"}) {
            if (name.present() && spec.at(other).isTrue()) {
                name.fresh().forbidden("may not be specified when " + other + " is true");
            }
        }
        name.fresh().maxLength(HOSTNAME_LIMIT);
        name.matches(Names::dns1123Subdomain);
    }

    /** Validates the {@code preemptionPolicy} of a pod or PriorityClass. */
    public static void preemption(Check policy) {
        if (policy.present()) {
            policy.required().oneOf("Never", "PreemptLowerPriority");
        }
    }

    private static void dnsConfig(Check spec) {
        Check config = spec.at("dnsConfig");
        Check servers = config.at("nameservers");
        Check searches = config.at("searches");
        if (spec.at("dnsPolicy").is("None") && servers.empty()) {
            (config.present() ? servers : config)
                    .required("must provide at least one DNS nameserver when `dnsPolicy` is None");
            return;
        }
        if (servers.size() > NAMESERVERS_LIMIT) {
            servers.invalid("must not have more than " + NAMESERVERS_LIMIT + " nameservers");
        }
        servers.items(server -> Addresses.address(server, List.of()));
        if (searches.size() > SEARCHES_LIMIT) {
            searches.invalid("must not have more than " + SEARCHES_LIMIT + " search paths");
        }
        List<String> names = searches.value().valueStream().map(search -> search.stringValue("")).toList();
        if (String.join(" ", names).length() > SEARCH_LIST_LIMIT) {
            searches.invalid("must not have more than " + SEARCH_LIST_LIMIT
                    + " characters (including spaces) in the search list");
        }
        searches.items(search -> {
            String name = search.text();
            if (!name.equals(".")) {
                search.matches(text -> Names.dns1123SubdomainWithUnderscore(
                        name.endsWith(".") ? name.substring(0, name.length() - 1) : name));
            }
        });
        config.at("options").items(option -> {
            if (option.at("name").empty()) {
                option.add(FieldError.required(option.path(), "must not be empty"));
            }
        });
    }

    private static void readinessGates(Check gates) {
        gates.items(gate -> gate.at("conditionType").plain().matches(Names::qualifiedName));
    }

    private static void namespaces(Check spec) {
        boolean shared = spec.at("shareProcessNamespace").isTrue();
        if (spec.at("hostPID").isTrue() && shared) {
            spec.at("shareProcessNamespace").invalid("ShareProcessNamespace and HostPID cannot both be enabled");
        }
        if (spec.at("hostUsers").present() && !spec.at("hostUsers").isTrue()) {
            // Upstream's error paths use the Go names of some of these fields.
            for (String[] field : new String[][]{{"hostNetwork", "hostNetwork"}, {"hostPID", "HostPID"},
                    {"hostIPC", "HostIPC"}}) {
                if (spec.at(field[0]).isTrue()) {
                    spec.at(field[1]).forbidden("when `hostUsers` is false");
                }
            }
            for (String list : new String[]{"initContainers", "containers", "ephemeralContainers"}) {
                spec.at(list).items(container -> {
                    if (!container.at("volumeDevices").empty()) {
                        container.at("volumeDevices").forbidden("when `hostUsers` is false");
                    }
                });
            }
        }
    }

    private static void securityContext(Check spec) {
        Check context = spec.at("securityContext");
        for (String id : new String[]{"runAsUser", "runAsGroup", "fsGroup"}) {
            context.at(id).range(0, Integer.MAX_VALUE);
        }
        context.at("supplementalGroups").items(group -> group.range(0, Integer.MAX_VALUE));
        Check changePolicy = context.at("seLinuxChangePolicy");
        changePolicy.oneOfWhenPresent(context.has(Feature.SELINUX_MOUNT) || changePolicy.old().isString()
                ? new String[]{"MountOption", "Recursive"}
                : new String[]{"Recursive"});
        context.at("supplementalGroupsPolicy").oneOfWhenPresent("Merge", "Strict");
        context.at("fsGroupChangePolicy").oneOfWhenPresent("OnRootMismatch", "Always");
        SysctlValidation.validate(context.at("sysctls"), spec);
        profiles(context);
        WindowsValidation.options(context.at("windowsOptions"));
        WindowsValidation.hostProcesses(spec);
        if (spec.at("os").present()) {
            Check name = spec.at("os").at("name").required();
            if (!name.empty() && !List.of("linux", "windows").contains(name.text())) {
                spec.at("os")
                        .add(FieldError.notSupported(spec.at("os").path(), name.text(), List.of("linux", "windows")));
            }
        }
        WindowsValidation.system(spec);
    }

    /** Validates the seccomp and AppArmor profiles of a pod's or container's security context. */
    static void profiles(Check context) {
        Check seccomp = context.at("seccompProfile");
        if (seccomp.present()) {
            seccomp.at("type").required().oneOf(PROFILES);
            Check path = localProfile(seccomp, true);
            if (seccomp.at("type").is("Localhost")) {
                VolumeSourceValidation.descending(path);
            }
        }
        Check appArmor = context.at("appArmorProfile");
        if (appArmor.present()) {
            boolean known = appArmor.at("type").required().oneOf(PROFILES).passed();
            Check name = localProfile(appArmor, known);
            if (appArmor.at("type").is("Localhost") && name.present()) {
                if (!name.text().equals(name.text().strip())) {
                    name.invalid("must not be padded with whitespace");
                } else if (name.text().isEmpty()) {
                    name.required("must be set when type is Localhost");
                }
                name.fresh().maxLength(APP_ARMOR_NAME_LIMIT);
            }
        }
    }

    /** Requires {@code localhostProfile} for the type Localhost, and forbids it for other types. */
    private static Check localProfile(Check profile, boolean known) {
        Check name = profile.at("localhostProfile");
        boolean local = profile.at("type").is("Localhost");
        if (local && !name.present()) {
            name.required("must be set when type is Localhost");
        } else if (!local && name.present() && known) {
            name.invalid("can only be set when type is Localhost");
        }
        return name;
    }

    private static Set<String> resourceClaims(Check spec) {
        Set<String> names = new HashSet<>();
        spec.at("resourceClaims").items(claim -> {
            claim.at("name").required().named(Names::dns1123Label);
            boolean byName = claim.at("resourceClaimName").present();
            boolean byTemplate = claim.at("resourceClaimTemplateName").present();
            if (byName && byTemplate) {
                claim.invalid("at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified");
            } else if (!byName && !byTemplate) {
                claim.invalid("must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
            }
            claim.at("resourceClaimName").matches(Names::dns1123Subdomain);
            claim.at("resourceClaimTemplateName").matches(Names::dns1123Subdomain);
            names.add(claim.at("name").text());
        });
        spec.at("resourceClaims").uniqueBy("name");
        return names;
    }
}
