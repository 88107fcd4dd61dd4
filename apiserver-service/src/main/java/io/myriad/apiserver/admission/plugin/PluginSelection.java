package io.myriad.apiserver.admission.plugin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.admission.AdmissionPlugin;

/**
 * The enabled admission plugins: upstream's defaults and NodeRestriction unless they are disabled, and those that are
 * explicitly enabled. NodeRestriction is on by default because every cluster with nodes needs it.
 *
 * @param features the feature gates, on which some plugins depend
 * @param enabled {@code --enable-admission-plugins}
 * @param disabled {@code --disable-admission-plugins}
 * @param pods the flags that concern pods
 * @param settings the admission configuration file
 */
public record PluginSelection(Features features, Collection<String> enabled, Collection<String> disabled,
        PodSettings pods,
        AdmissionSettings settings) {
    /**
     * The admission flags that concern pods.
     *
     * @param privileged whether containers may be privileged
     * @param notReadySeconds the default {@code tolerationSeconds} for the not-ready taint
     * @param unreachableSeconds the default {@code tolerationSeconds} for the unreachable taint
     */
    public record PodSettings(boolean privileged, long notReadySeconds, long unreachableSeconds) {}

    private static final Set<String> OFF_BY_DEFAULT = Set.of("AlwaysPullImages", "DenyServiceExternalIPs",
            "ExtendedResourceToleration", "OwnerReferencesPermissionEnforcement", "PodNodeSelector",
            "PodTolerationRestriction");
    private static final Map<String, Feature> GATED = Map.of("ClusterTrustBundleAttest", Feature.CLUSTER_TRUST_BUNDLE,
            "MutatingAdmissionPolicy", Feature.MUTATING_ADMISSION_POLICY, "PodResizeValidator",
            Feature.POD_RESIZE_VALIDATOR, "PodTopologyLabels", Feature.POD_TOPOLOGY_LABELS_ADMISSION);
    /** Upstream plugin names for which this server has no plugin. */
    static final Set<String> UNSUPPORTED = Set.of("AlwaysDeny", "EventRateLimit",
            "ImagePolicyWebhook", "LimitPodHardAntiAffinityTopology",
            "NamespaceAutoProvision", "NamespaceExists", "NodeDeclaredFeatureValidator",
            "PodGroupProtection");
    /** Accepted as a plugin name, but a no-op. */
    private static final String ALWAYS_ADMIT = "AlwaysAdmit";

    /**
     * Validates the enabled and disabled plugin names.
     *
     * @param names the implemented plugins
     * @throws IllegalArgumentException with a one-line message that names the flag and the plugin
     */
    void check(List<String> names) {
        if (!settings.manifests().isEmpty() && !features.isEnabled(Feature.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG)) {
            throw new IllegalArgumentException(
                    "--admission-control-config-file: staticManifestsDir requires the feature gate "
                            + Feature.MANIFEST_BASED_ADMISSION_CONTROL_CONFIG.gate());
        }
        for (String name : enabled) {
            if (disabled.contains(name)) {
                throw new IllegalArgumentException(
                        "--enable-admission-plugins and --disable-admission-plugins both name \"" + name + "\"");
            }
            if (UNSUPPORTED.contains(name)) {
                throw new IllegalArgumentException("--enable-admission-plugins: \"" + name
                        + "\" is not supported; there are " + names);
            }
            requireKnown("--enable-admission-plugins", name, names);
        }
        for (String name : disabled) {
            if (!UNSUPPORTED.contains(name)) {
                requireKnown("--disable-admission-plugins", name, names);
            }
        }
    }

    private static void requireKnown(String flag, String name, List<String> names) {
        if (!names.contains(name) && !name.equals(ALWAYS_ADMIT)) {
            throw new IllegalArgumentException(
                    flag + ": unknown admission plugin \"" + name + "\"; there are " + names);
        }
    }

    boolean isEnabled(AdmissionPlugin plugin) {
        Feature gate = GATED.get(plugin.name());
        return (gate == null || features.isEnabled(gate)) && !disabled.contains(plugin.name())
                && (!OFF_BY_DEFAULT.contains(plugin.name()) || enabled.contains(plugin.name()));
    }
}
