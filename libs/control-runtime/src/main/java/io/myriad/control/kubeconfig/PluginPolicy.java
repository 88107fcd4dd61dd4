package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.files.TextFile;

/** The {@code credentialPluginPolicy} in kubectl's kuberc file, which limits the programs that a kubeconfig may run. */
final class PluginPolicy {
    private PluginPolicy() {}

    /** @throws IllegalArgumentException if the program is not allowed, or the policy is invalid */
    static void check(String program, Host host) throws IOException {
        String named = host.variable("KUBERC");
        Path file = named.isEmpty() ? Path.of(host.variable("HOME"), ".kube", "kuberc") : Path.of(named);
        if (named.equals("off") || host.variable("KUBECTL_KUBERC").equalsIgnoreCase("false")
                || (named.isEmpty() && Files.notExists(file))) {
            return;
        }
        List<JsonNode> documents;
        try {
            documents = YamlReader.readAll(TextFile.readUtf8(file));
        } catch (StatusException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage() + "; correct it, or set KUBERC=off", e);
        }
        for (JsonNode document : documents) {
            KubeConfigEntry preference = new KubeConfigEntry(file, document);
            if (!allows(preference, program, host)) {
                throw preference.invalid("credentialPluginPolicy does not allow the plugin " + program);
            }
        }
    }

    private static boolean allows(KubeConfigEntry preference, String program, Host host) {
        List<KubeConfigEntry> allowlist = preference.list("credentialPluginAllowlist");
        return switch (preference.text("credentialPluginPolicy")) {
            case "", "AllowAll" -> allowlist.isEmpty(); // kubectl rejects an allowlist that would have no effect.
            case "Allowlist" -> allowlist.stream().map(entry -> entry.text(entry.isSet("command") ? "command" : "name"))
                    .anyMatch(allowed -> locate(allowed, host).equals(locate(program, host)));
            default -> false;
        };
    }

    private static String locate(String program, Host host) {
        return ProgramPath.find(program, host.variable("PATH")).map(Path::toString).orElse(program);
    }
}
