package io.myriad.apiserver.admission.plugin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.apiserver.admission.placement.PodNodeSelector;
import io.myriad.apiserver.admission.placement.PodTolerationRestriction;
import io.myriad.apiserver.config.ConfigFile;
import io.myriad.apiserver.config.ConfigNode;

/**
 * The plugin settings of the {@code AdmissionConfiguration} in {@code --admission-control-config-file}. As in
 * kube-apiserver, the first entry for a plugin wins. Entries for other plugins are ignored.
 *
 * @param podSecurity the configuration of PodSecurity
 * @param limited the configuration of ResourceQuota
 * @param nodeSelectors the configuration of PodNodeSelector
 * @param tolerations the configuration of PodTolerationRestriction
 * @param manifests the static manifest directories, by plugin name
 */
public record AdmissionSettings(PodSecuritySettings podSecurity, LimitedResources limited,
        PodNodeSelector.Settings nodeSelectors, PodTolerationRestriction.Settings tolerations,
        Map<String, Path> manifests) {
    /** The settings without a configuration file, which are upstream's defaults. */
    public static final AdmissionSettings NONE = new AdmissionSettings(PodSecuritySettings.NONE, LimitedResources.NONE,
            PodNodeSelector.Settings.NONE, PodTolerationRestriction.Settings.NONE, Map.of());

    private static final Logger log = LoggerFactory.getLogger(AdmissionSettings.class);
    private static final String VERSION = "apiserver.config.k8s.io/v1 ";
    private static final List<String> TYPES = List.of(VERSION + "AdmissionConfiguration",
            "apiserver.config.k8s.io/v1alpha1 AdmissionConfiguration",
            "apiserver.k8s.io/v1alpha1 AdmissionConfiguration");
    private static final Set<String> WEBHOOKS = Set.of("MutatingAdmissionWebhook", "ValidatingAdmissionWebhook");
    private static final Set<String> POLICIES = Set.of("MutatingAdmissionPolicy", "ValidatingAdmissionPolicy");

    /**
     * Reads the configuration file and the files it refers to.
     *
     * @throws IOException if one is unreadable or invalid; the message names the file and the field
     */
    public static AdmissionSettings read(Path file) throws IOException {
        return ConfigFile.read(file, document -> of(document, file));
    }

    /**
     * Decodes and validates a document.
     *
     * @param file the document's file, against which relative paths are resolved
     */
    public static AdmissionSettings of(ConfigNode document, Path file) throws IOException {
        Map<String, ConfigNode.Fields> plugins = new HashMap<>();
        for (ConfigNode item : document.document(TYPES, "plugins").at("plugins").items()) {
            ConfigNode.Fields plugin = item.fields("name", "path", "configuration");
            plugins.putIfAbsent(plugin.at("name").text(), plugin);
        }
        PodSecuritySettings pods = PodSecuritySettings.NONE;
        LimitedResources limited = LimitedResources.NONE;
        PodNodeSelector.Settings selectors = PodNodeSelector.Settings.NONE;
        PodTolerationRestriction.Settings tolerations = PodTolerationRestriction.Settings.NONE;
        Map<String, Path> manifests = new HashMap<>();
        for (Map.Entry<String, ConfigNode.Fields> entry : plugins.entrySet()) {
            String name = entry.getKey();
            ConfigNode.Fields plugin = entry.getValue();
            if (name.equals("PodSecurity")) {
                pods = configuration(plugin, file, PodSecuritySettings::of, pods);
            } else if (name.equals("ResourceQuota")) {
                limited = configuration(plugin, file, LimitedResources::of, limited);
            } else if (name.equals("PodNodeSelector")) {
                selectors = configuration(plugin, file, PodNodeSelector.Settings::of, selectors);
            } else if (name.equals("PodTolerationRestriction")) {
                tolerations = configuration(plugin, file, PodTolerationRestriction.Settings::of, tolerations);
            } else if (WEBHOOKS.contains(name) || POLICIES.contains(name)) {
                configuration(plugin, file, given -> manifests(name, given), Optional.<Path>empty())
                        .ifPresent(directory -> manifests.put(name, directory));
            } else {
                log.warn("{}: ignoring the entry for \"{}\", which is no admission plugin with settings", file, name);
            }
        }
        return new AdmissionSettings(pods, limited, selectors, tolerations, Map.copyOf(manifests));
    }

    private static <T> T configuration(ConfigNode.Fields plugin, Path file, ConfigFile.Decoder<T> decoder, T byDefault)
            throws IOException {
        String path = plugin.at("path").text();
        if (plugin.at("configuration").isSet()) {
            return decoder.decode(plugin.at("configuration"));
        }
        return path.isEmpty() ? byDefault : ConfigFile.read(file.toAbsolutePath().resolveSibling(path), decoder);
    }

    private static Optional<Path> manifests(String plugin, ConfigNode given) {
        ConfigNode.Fields fields;
        if (WEBHOOKS.contains(plugin)) {
            fields = given.document(List.of(VERSION + "WebhookAdmissionConfiguration"), "kubeConfigFile",
                    "staticManifestsDir");
            fields.at("kubeConfigFile").require(fields.at("kubeConfigFile").text().isEmpty(),
                    "is not supported, webhooks are called without credentials");
        } else {
            fields = given.document(List.of(VERSION + plugin + "Configuration"), "staticManifestsDir");
        }
        String directory = fields.at("staticManifestsDir").text();
        return directory.isEmpty() ? Optional.empty() : Optional.of(ManifestDirectory.check(directory));
    }
}
