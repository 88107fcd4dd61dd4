package io.myriad.apiserver.admission.plugin;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.KubernetesVersion;

/**
 * The pod security policy defined by a namespace's labels.
 *
 * @param enforced the standard whose violations reject pods
 * @param audited the standard whose violations add audit annotations
 * @param warned the standard whose violations in pods and pod templates cause warnings
 */
record PodSecurityPolicy(Standard enforced, Standard audited, Standard warned) {
    static final String PREFIX = "pod-security.kubernetes.io/";

    private static final String LATEST = "latest";

    private static final Pattern VERSION = Pattern.compile("v1\\.(0|[1-9][0-9]{0,3})");
    private static final String[] MODES = {"enforce", "audit", "warn"};

    /** The policy when neither the namespace's labels nor the plugin's configuration set one. */
    static final PodSecurityPolicy PRIVILEGED = new PodSecurityPolicy(Standard.PRIVILEGED, Standard.PRIVILEGED,
            Standard.PRIVILEGED);

    /**
     * A pod security level, pinned to a Kubernetes version.
     *
     * @param version {@code latest} or {@code v1.x}
     */
    record Standard(PodSecurityLevel level, String version) {
        static final Standard PRIVILEGED = new Standard(PodSecurityLevel.PRIVILEGED, LATEST);

        /** Returns the violations of a pod or pod template; empty if it complies. */
        List<String> violations(KubernetesVersion latest, JsonNode metadata, JsonNode spec) {
            int minor = version.equals(LATEST)
                    ? latest.minor()
                    : Math.min(latest.minor(), Integer.parseInt(version.substring("v1.".length())));
            return PodSecurityChecks.violations(level, minor, metadata, spec);
        }

        @Override
        public String toString() {
            return level.shown() + ":" + version;
        }
    }

    /** Parses the defaults of the plugin's configuration, given in the form of namespace labels. */
    static PodSecurityPolicy defaults(JsonNode labels) {
        return new PodSecurityPolicy(standard(labels, "enforce", Standard.PRIVILEGED),
                standard(labels, "audit", Standard.PRIVILEGED), standard(labels, "warn", Standard.PRIVILEGED));
    }

    /** Returns the policy of a namespace with these labels. */
    static PodSecurityPolicy of(JsonNode labels, PodSecurityPolicy defaults) {
        Standard enforced = standard(labels, "enforce", defaults.enforced);
        Standard warned = standard(labels, "warn", defaults.warned);
        PodSecurityLevel said = PodSecurityLevel.parse(labels.path(PREFIX + "enforce").asString(""));
        if (said != null && !labels.has(PREFIX + "warn") && said.compareTo(warned.level) > 0) {
            // Templates are never rejected, so warn their authors that the pods will be.
            warned = new Standard(said, labels.has(PREFIX + "warn-version") ? warned.version : enforced.version);
        }
        return new PodSecurityPolicy(enforced, standard(labels, "audit", defaults.audited), warned);
    }

    /** Parses the labels of one mode. An invalid enforce level counts as restricted, so that a typo fails closed. */
    private static Standard standard(JsonNode labels, String mode, Standard byDefault) {
        JsonNode level = labels.path(PREFIX + mode);
        JsonNode version = labels.path(PREFIX + mode + "-version");
        return new Standard(level.isMissingNode() ? byDefault.level : level(level.asString(""), mode),
                version.isMissingNode() ? byDefault.version : version(version.asString("")));
    }

    private static PodSecurityLevel level(String text, String mode) {
        PodSecurityLevel level = PodSecurityLevel.parse(text);
        return level != null
                ? level
                : mode.equals("enforce") ? PodSecurityLevel.RESTRICTED : PodSecurityLevel.PRIVILEGED;
    }

    private static String version(String text) {
        return VERSION.matcher(text).matches() ? text : LATEST;
    }

    /** Whether all three modes are privileged, so that nothing needs to be checked. */
    boolean isPrivileged() {
        return enforced.level == PodSecurityLevel.PRIVILEGED && isSilent();
    }

    /** Whether the audit and warn modes are privileged. */
    boolean isSilent() {
        return audited.level == PodSecurityLevel.PRIVILEGED && warned.level == PodSecurityLevel.PRIVILEGED;
    }

    /** Validates the pod security labels of a namespace. */
    static List<FieldError> problems(JsonNode labels) {
        List<FieldError> errors = new ArrayList<>();
        for (String mode : MODES) {
            String level = labels.path(PREFIX + mode).asString("privileged");
            if (PodSecurityLevel.parse(level) == null) {
                errors.add(FieldError.invalid("metadata.labels[" + PREFIX + mode + "]", level,
                        "must be one of privileged, baseline, restricted"));
            }
            String version = labels.path(PREFIX + mode + "-version").asString(LATEST);
            if (!version.equals(LATEST) && !VERSION.matcher(version).matches()) {
                errors.add(FieldError.invalid("metadata.labels[" + PREFIX + mode + "-version]", version,
                        "must be \"latest\" or \"v1.x\""));
            }
        }
        return errors;
    }
}
