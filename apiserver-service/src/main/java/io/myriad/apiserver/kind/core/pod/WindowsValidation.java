package io.myriad.apiserver.kind.core.pod;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.validation.Check;

/** Validates the Windows options of pods and containers. */
final class WindowsValidation {
    private static final String NOT_FOR_WINDOWS = "cannot be set for a windows pod";
    private static final List<String> OF_PODS = List.of("appArmorProfile", "seLinuxOptions", "seccompProfile",
            "fsGroup",
            "fsGroupChangePolicy", "sysctls", "runAsUser", "runAsGroup", "supplementalGroups",
            "supplementalGroupsPolicy", "seLinuxChangePolicy");
    private static final List<String> OF_CONTAINERS = List.of("appArmorProfile", "seLinuxOptions", "seccompProfile",
            "capabilities", "readOnlyRootFilesystem", "privileged", "allowPrivilegeEscalation", "procMount",
            "runAsUser", "runAsGroup");
    private static final int CREDENTIALS_LIMIT = 64 * 1024;
    private static final int DOMAIN_LIMIT = 255;
    private static final int USER_LIMIT = 104;
    private static final Pattern NET_BIOS = Pattern.compile("[^\\\\/:*?\"<>|.][^\\\\/:*?\"<>|]{0,14}");
    private static final Pattern DNS = Pattern.compile("[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?(\\.[a-zA-Z0-9]"
            + "([-a-zA-Z0-9]*[a-zA-Z0-9])?)*");
    private static final Pattern NOT_OF_USERS = Pattern.compile("[\"/\\\\:;|=,+*?<>@\\[\\]]");

    private WindowsValidation() {}

    /** Rejects the fields that are not allowed for the pod's {@code spec.os.name}. */
    static void system(Check spec) {
        String system = spec.at("os").at("name").text();
        List<Check> contexts = new ArrayList<>(List.of(spec.at("securityContext")));
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            spec.at(list).items(container -> contexts.add(container.at("securityContext")));
        }
        if (system.equals("linux")) {
            for (Check context : contexts) {
                if (context.at("windowsOptions").present()) {
                    context.at("windowsOptions").forbidden("windows options cannot be set for a linux pod");
                }
            }
        } else if (system.equals("windows")) {
            notForWindows(contexts.getFirst(), OF_PODS);
            contexts.stream().skip(1).forEach(context -> notForWindows(context, OF_CONTAINERS));
            notForWindows(spec, List.of("hostUsers", "shareProcessNamespace"));
            for (String field : List.of("hostPID", "hostIPC")) {
                if (spec.at(field).isTrue()) {
                    spec.at(field).forbidden(NOT_FOR_WINDOWS);
                }
            }
        }
    }

    private static void notForWindows(Check owner, List<String> fields) {
        for (String field : fields) {
            Check value = owner.at(field);
            if (value.present() && !(value.value().isArray() && value.empty())) {
                value.fresh().forbidden(NOT_FOR_WINDOWS);
            }
        }
    }

    /** Validates the {@code windowsOptions} of a security context. */
    static void options(Check options) {
        options.at("gmsaCredentialSpecName").matches(Names::dns1123Subdomain);
        Check credentials = options.at("gmsaCredentialSpec");
        if (credentials.present() && (credentials.empty() || credentials.text().length() > CREDENTIALS_LIMIT)) {
            credentials.invalid("gmsaCredentialSpec must have between 1 and " + CREDENTIALS_LIMIT + " bytes");
        }
        options.at("runAsUserName").matches(WindowsValidation::userProblems);
    }

    /** Validates a {@code runAsUserName}, which may include a domain: {@code DOMAIN\\user}. */
    private static List<String> userProblems(String name) {
        int slash = name.indexOf('\\');
        if (name.isEmpty() || name.chars().anyMatch(Character::isISOControl) || slash != name.lastIndexOf('\\')) {
            return List.of(
                    "runAsUserName must be a name, or a domain, a backslash and a name, without control characters");
        }
        List<String> problems = new ArrayList<>();
        String domain = slash < 0 ? "" : name.substring(0, slash);
        String user = name.substring(slash + 1);
        if (domain.length() > DOMAIN_LIMIT) {
            problems.add("runAsUserName's Domain length must be under 256 characters");
        }
        if (slash >= 0 && !NET_BIOS.matcher(domain).matches() && !DNS.matcher(domain).matches()) {
            problems.add("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
        }
        if (user.isEmpty() || user.length() > USER_LIMIT) {
            problems.add("runAsUserName's User must have between 1 and " + USER_LIMIT + " characters");
        }
        if (!user.isEmpty() && user.matches("[. ]+")) {
            problems.add("runAsUserName's User cannot contain only periods or spaces");
        }
        if (NOT_OF_USERS.matcher(user).find()) {
            problems.add("runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]");
        }
        return problems;
    }

    /**
     * Requires that all or none of a pod's containers are HostProcess containers, which also need {@code hostNetwork}.
     */
    static void hostProcesses(Check spec) {
        JsonNode ofPod = hostProcess(spec);
        int all = 0;
        int onHost = 0;
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            for (int i = 0; i < spec.at(list).size(); i++) {
                Check container = spec.at(list).item(i);
                JsonNode own = hostProcess(container);
                if (own.isBoolean() && ofPod.isBoolean() && !own.equals(ofPod)) {
                    container.at("securityContext").at("windowsOptions").at("hostProcess")
                            .invalid("pod hostProcess value must be identical if both are specified, was " + ofPod);
                }
                all++;
                onHost += (own.isBoolean() ? own : ofPod).booleanValue(false) ? 1 : 0;
            }
        }
        if (onHost > 0 && onHost < all) {
            spec.fresh().invalid("If pod contains any hostProcess containers then all containers must be HostProcess "
                    + "containers");
        }
        if (onHost > 0 && !spec.at("hostNetwork").isTrue()) {
            spec.at("hostNetwork").invalid("hostNetwork must be true if pod contains any hostProcess containers");
        }
    }

    private static JsonNode hostProcess(Check owner) {
        return owner.at("securityContext").at("windowsOptions").at("hostProcess").value();
    }
}
