package io.myriad.apiserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.files.TextFile;

/**
 * Publishes the certificate authorities of this server's clients in the ConfigMap {@code
 * kube-system/extension-apiserver-authentication}, where extension API servers, schedulers and controller managers
 * read them.
 */
final class ClientTrust {
    private ClientTrust() {}

    /** Returns the ConfigMap's data; empty if the server accepts no client certificates. */
    static Map<String, String> of(ApiserverOptions.Authentication authentication) {
        Map<String, String> data = new TreeMap<>();
        try {
            if (authentication.clientCaFile() != null) {
                data.put("client-ca-file", TextFile.readAscii(authentication.clientCaFile()));
            }
            ApiserverOptions.FrontProxy proxy = authentication.frontProxy();
            if (proxy != null) {
                data.put("requestheader-client-ca-file", TextFile.readAscii(proxy.clientCaFile()));
                put(data, "allowed-names", proxy.allowedNames());
                put(data, "username-headers", proxy.userHeaders());
                if (!proxy.uidHeaders().isEmpty()) {
                    put(data, "uid-headers", proxy.uidHeaders());
                }
                put(data, "group-headers", proxy.groupHeaders());
                put(data, "extra-headers-prefix", proxy.extraPrefixes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return data;
    }

    private static void put(Map<String, String> data, String name, List<String> values) {
        data.put("requestheader-" + name, JsonMapper.shared().writeValueAsString(values));
    }
}
