package io.myriad.whatif.manifest;

import java.util.List;
import java.util.Map;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.throwaway.Manifest;

/** Stands in for the decryption of a Secret that SOPS has encrypted. */
public final class Sops {
    private static final String METADATA = "sops";
    private static final String CIPHERTEXT = "ENC[";

    private Sops() {}

    public static boolean isEncrypted(Manifest manifest) {
        return manifest.kind().equals("Secret") && manifest.object().path(METADATA).isObject();
    }

    /** Returns an encrypted Secret with its keys and placeholder values; any other manifest as it is. */
    public static Manifest withPlaceholders(Manifest manifest) {
        if (!isEncrypted(manifest)) {
            return manifest;
        }
        Manifest secret = manifest.copy();
        secret.object().remove(METADATA);
        // An empty JSON object is valid for every type of Secret.
        Map.of("data", "e30=", "stringData", "{}").forEach((field, placeholder) -> {
            if (secret.object().path(field) instanceof ObjectNode entries) {
                List.copyOf(entries.propertyNames()).stream()
                        .filter(key -> entries.path(key).stringValue("").startsWith(CIPHERTEXT))
                        .forEach(key -> entries.put(key, placeholder));
            }
        });
        return secret;
    }
}
