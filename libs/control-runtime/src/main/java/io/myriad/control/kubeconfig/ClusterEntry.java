package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.InsecureTrustManager;
import io.myriad.control.http.Authority;
import io.myriad.control.http.Proxy;

/** The {@code cluster} of a context. */
record ClusterEntry(KubeConfigEntry entry) {
    /** Returns the URL as it is written. As in client-go, one without a scheme means plain HTTP. */
    URI url() {
        String text = entry.required("server");
        int scheme = text.indexOf("://");
        try {
            URI url = new URI(scheme < 0
                    ? "http://" + text
                    : text.substring(0, scheme).toLowerCase(Locale.ROOT) + text.substring(scheme));
            if (("http".equals(url.getScheme()) || "https".equals(url.getScheme())) && Authority.of(url).port() > 0) {
                return url;
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            // Reported below, without the URL: it may contain a password.
        }
        throw entry.invalid("server is not a URL such as https://HOST:PORT");
    }

    /** Returns the URL without credentials, query and trailing slash. */
    URI server() {
        return URI.create(origin() + url().getRawPath().replaceFirst("/+$", ""));
    }

    /** Returns the URL without credentials. */
    URI endpoint() {
        URI url = url();
        return URI.create(origin() + url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    private String origin() {
        URI url = url();
        String authority = url.getRawAuthority();
        return url.getScheme() + "://" + authority.substring(authority.lastIndexOf('@') + 1);
    }

    String serverName() {
        return entry.text("tls-server-name");
    }

    Optional<Proxy> proxy() {
        return entry.isSet("proxy-url")
                ? Optional.of(Proxy.parse(entry.text("proxy-url"))
                        .orElseThrow(() -> entry.invalid("proxy-url must be an http://, https:// or socks5:// URL")))
                : Optional.empty();
    }

    byte @Nullable [] authorities() throws IOException {
        return entry.data("certificate-authority");
    }

    /** Returns how the server's certificate is verified; null if the entry does not say. */
    @Nullable
    TrustManager trust() throws IOException {
        byte[] authorities = authorities();
        if (entry.flag("insecure-skip-tls-verify")) {
            if (authorities != null) {
                throw entry.invalid("insecure-skip-tls-verify is not allowed with a certificate-authority");
            }
            return new InsecureTrustManager();
        }
        try {
            return Credentials.trust(authorities);
        } catch (GeneralSecurityException e) {
            throw entry.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Returns {@code spec.cluster} of the ExecCredential that a plugin with {@code provideClusterInfo} gets. */
    ObjectNode describe() throws IOException {
        ObjectNode cluster = JsonNodes.FACTORY.objectNode();
        Stream.of("server", "tls-server-name", "proxy-url").filter(entry::isSet)
                .forEach(key -> cluster.put(key, entry.text(key)));
        Stream.of("insecure-skip-tls-verify", "disable-compression").filter(entry::flag)
                .forEach(key -> cluster.put(key, true));
        byte[] authorities = authorities();
        if (authorities != null) {
            cluster.put("certificate-authority-data", Base64.getEncoder().encodeToString(authorities));
        }
        return cluster.set("config", entry.named("extension", "client.authentication.k8s.io/exec")
                .map(KubeConfigEntry::values).filter(value -> !value.isMissingNode()).orElse(cluster.nullNode()));
    }
}
