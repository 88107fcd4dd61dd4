package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.Authority;
import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The {@code user} of a context, which client-go calls AuthInfo. */
record UserEntry(String name, KubeConfigEntry entry) {
    static final Set<String> CREDENTIALS = Set.of("client-certificate", "client-certificate-data", "client-key",
            "client-key-data", "token", "tokenFile", "username", "password", "auth-provider", "exec");

    /** Rejects credentials that would make requests anonymous. Services wait for such files to appear instead. */
    void requireComplete() throws IOException {
        if (entry.isSet("tokenFile") && !entry.isSet("token")) {
            readTokenFile();
        }
        if (entry.data("client-certificate") != null && entry.data("client-key") == null) {
            throw entry.invalid("client-certificate needs client-key or client-key-data");
        }
    }

    /** Static credentials take precedence over a plugin. A certificate is combined with a token, password or provider. */
    Credentials credentials(ClusterEntry cluster, @Nullable TrustManager trust, Host host) throws IOException {
        if (entry.isSet("exec") && entry.isSet("auth-provider")) {
            throw entry.invalid("a user cannot have both exec and auth-provider");
        }
        boolean hasToken = entry.isSet("token") || entry.isSet("tokenFile");
        if (hasToken && (entry.isSet("username") || entry.isSet("password"))) {
            throw entry.invalid("a user cannot have both a token and a username or password");
        }
        List<String> headers = impersonation();
        Supplier<@Nullable CredentialChain> identity = identity(host);
        String basic = basicAuthorization(Authority.of(cluster.url()));
        if (basic != null) {
            headers.addAll(List.of("authorization", basic));
        } else if (entry.isSet("tokenFile")) {
            Reread<String> file = new Reread<>(this::readTokenFile, inlineToken(), host.nanoTime());
            return new Credentials(identity, trust, file, headers, (token, chain) -> file.refresh());
        } else if (!hasToken && entry.isSet("auth-provider")) {
            RenewedCredentials issued = new RenewedCredentials(new OidcProvider(this, host), host.clock());
            return new Credentials(identity, trust, issued::token, headers,
                    (token, chain) -> issued.renew(token, null));
        } else if (!hasToken && entry.isSet("exec") && identity.get() == null) {
            RenewedCredentials issued = new RenewedCredentials(new ExecPlugin(entry.child("exec"), cluster, host),
                    host.clock());
            return new Credentials(issued::identity, trust, issued::token, headers, issued);
        }
        String inline = basic == null ? inlineToken() : null;
        return new Credentials(identity, trust, () -> inline, headers, (token, chain) -> {});
    }

    private @Nullable String basicAuthorization(Authority url) {
        String user = url.user();
        if (user != null) {
            return Authority.basicAuthorization(user, url.password());
        }
        return entry.isSet("username")
                ? Authority.basicAuthorization(entry.text("username"), entry.text("password"))
                : null;
    }

    private @Nullable String inlineToken() {
        return entry.isSet("token") ? entry.headerValue("token", entry.text("token")) : null;
    }

    private @Nullable String readTokenFile() throws IOException {
        String token = entry.headerValue("tokenFile", TextFile.read(entry.resolve(entry.text("tokenFile"))));
        return token.isEmpty() ? null : token;
    }

    private Supplier<@Nullable CredentialChain> identity(Host host) throws IOException {
        CredentialChain first = readIdentity();
        boolean inline = entry.isSet("client-certificate-data") && entry.isSet("client-key-data");
        return first == null || inline ? () -> first : new Reread<>(this::readIdentity, first, host.nanoTime());
    }

    private @Nullable CredentialChain readIdentity() throws IOException {
        byte[] certificate = entry.data("client-certificate");
        try {
            return certificate == null ? null : Credentials.identity(certificate, entry.data("client-key"));
        } catch (GeneralSecurityException e) {
            throw entry.invalid(String.valueOf(e.getMessage()));
        }
    }

    private List<String> impersonation() {
        List<String> headers = new ArrayList<>();
        BiConsumer<String, String> add = (header, value) -> {
            if (!value.isEmpty()) {
                headers.addAll(List.of("impersonate-" + header, entry.headerValue("an impersonated name", value)));
            }
        };
        add.accept("user", entry.text("as"));
        add.accept("uid", entry.text("as-uid"));
        entry.texts("as-groups").forEach(group -> add.accept("group", group));
        KubeConfigEntry extra = entry.child("as-user-extra");
        for (String key : extra.values().propertyNames()) {
            String escaped = URLEncoder.encode(key, UTF_8).replace("+", "%20").toLowerCase(Locale.ROOT);
            extra.texts(key).forEach(value -> add.accept("extra-" + escaped, value));
        }
        if (!headers.isEmpty() && !entry.isSet("as")) {
            throw entry.invalid("as-uid, as-groups and as-user-extra need a user to impersonate in as");
        }
        return headers;
    }
}
