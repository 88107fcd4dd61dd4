package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.net.ssl.TrustManager;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.client.TransportException;
import io.myriad.control.http.Authority;
import io.myriad.control.http.Route;
import io.myriad.files.ControlCharacters;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A kubeconfig's {@code auth-provider: oidc}. Like kubectl, it refreshes an expired ID token and saves the new tokens in
 * the kubeconfig, since an issuer may accept each refresh token only once.
 */
final class OidcProvider implements RenewedCredentials.Issuer {
    private static final Duration EXPIRATION_MARGIN = Duration.ofSeconds(10);
    private static final String ID_TOKEN = "id-token";
    private static final String REFRESH_TOKEN = "refresh-token";

    private final UserEntry user;
    private final Host host;

    OidcProvider(UserEntry user, Host host) {
        String name = user.entry().child("auth-provider").text("name");
        if (!name.equals("oidc")) {
            throw user.entry().invalid("kubectl and Myriad have no auth-provider \"" + name
                    + "\"; use a credential plugin, such as gke-gcloud-auth-plugin or kubelogin");
        }
        this.user = user;
        this.host = host;
    }

    @Override
    public RenewedCredentials.Issued issue() throws IOException {
        // kubectl may have refreshed the tokens meanwhile. A pipe can be read only once.
        Path file = user.entry().file();
        KubeConfigEntry config = (Files.isRegularFile(file)
                ? KubeConfigEntry.read(file).named("user", user.name()).orElse(user.entry())
                : user.entry()).child("auth-provider").child("config");
        String token = config.text(ID_TOKEN);
        if (token.isEmpty() || !expiration(token).isAfter(host.clock().instant())) {
            token = refresh(config);
        }
        return new RenewedCredentials.Issued(config.headerValue(ID_TOKEN, token), null, expiration(token));
    }

    private Instant expiration(String token) {
        String[] parts = token.split("\\.", -1);
        try {
            JsonNode claims = JsonReader.read(Base64.getUrlDecoder().decode(parts.length == 3 ? parts[1] : ""), null)
                    .object();
            return Instant.ofEpochSecond((long) claims.path("exp").asDouble(0)).minus(EXPIRATION_MARGIN);
        } catch (IllegalArgumentException | StatusException | DateTimeException e) {
            throw user.entry().invalid("the OIDC id-token is not a JWT");
        }
    }

    private String refresh(KubeConfigEntry config) throws IOException {
        if (!config.isSet(REFRESH_TOKEN)) {
            throw failure("the kubeconfig has no refresh-token");
        }
        KubeConfigEditor editor = new KubeConfigEditor(config.file().toAbsolutePath());
        editor.check(); // A refresh token must not be spent unless its successor can be saved.
        KubeConfigEntry tokens;
        try {
            tokens = requestTokens(config);
        } catch (StatusException | TransportException | GeneralSecurityException e) {
            throw failure(ControlCharacters.escape(String.valueOf(e.getMessage())));
        }
        editor.change(root -> {
            Node node = KubeConfigEditor.list(root, "users").getValue().stream()
                    .filter(entry -> KubeConfigEditor.nameOf(entry).equals(user.name())).findFirst().orElse(null);
            for (String key : List.of("user", "auth-provider", "config")) {
                node = node instanceof MappingNode parent ? KubeConfigEditor.value(parent, key) : null;
            }
            if (!(node instanceof MappingNode saved)) {
                throw config.invalid("cannot save the new OIDC tokens: user \"" + user.name() + "\" has no config");
            }
            for (String key : List.of(ID_TOKEN, REFRESH_TOKEN)) {
                String value = tokens.text(key.replace('-', '_'));
                if (!value.isEmpty()) {
                    KubeConfigEditor.set(saved, key, KubeConfigEditor.quoted(value));
                }
            }
        });
        if (!tokens.isSet("id_token")) {
            throw failure("the issuer returned no id_token");
        }
        return tokens.text("id_token");
    }

    /** Issuers expect the client's secret either in a header or in the form, so both are tried. */
    private KubeConfigEntry requestTokens(KubeConfigEntry config) throws IOException, GeneralSecurityException {
        // client-go resolves this file against the working directory.
        TrustManager own = Credentials
                .trust(new KubeConfigEntry(config.file().getFileName(), config.values())
                        .data("idp-certificate-authority"));
        TrustManager trust = own == null ? TrustedAuthorities.ofSystem(host.environment()) : own;
        String endpoint = send(
                config.required("idp-issuer-url").replaceFirst("/$", "") + "/.well-known/openid-configuration", trust,
                List.of(), Map.of()).required("token_endpoint");
        String id = config.required("client-id");
        String secret = config.text("client-secret");
        Map<String, String> form = new TreeMap<>(
                Map.of("grant_type", "refresh_token", "refresh_token", config.text(REFRESH_TOKEN)));
        try {
            return send(endpoint, trust, List.of("authorization",
                    Authority.basicAuthorization(URLEncoder.encode(id, UTF_8), URLEncoder.encode(secret, UTF_8))),
                    form);
        } catch (StatusException e) {
            form.putAll(Map.of("client_id", id, "client_secret", secret));
            return send(endpoint, trust, List.of(), form);
        }
    }

    /** Posts a form, or gets the URL if the form is empty. */
    private KubeConfigEntry send(String location, TrustManager trust, List<String> headers, Map<String, String> form)
            throws IOException {
        URI url = URI.create(location);
        if (!url.isAbsolute()) {
            throw failure(location + " is not a URL");
        }
        ApiRequest request = ApiRequest.of(form.isEmpty() ? "GET" : "POST", url.getRawPath())
                .withQuery(Objects.toString(url.getRawQuery(), ""));
        if (!form.isEmpty()) {
            request = request.withBody("application/x-www-form-urlencoded", ApiRequest.query(form).getBytes(UTF_8));
        }
        ClientOptions options = ClientOptions
                .of(List.of(url.resolve("/")),
                        new Credentials(() -> null, trust, () -> null, headers, (token, chain) -> {}), "myriad")
                .withRoute(Route.remote(ProxyVariables.select(url, host.environment()).orElse(null), "", false));
        try (ApiClient client = ApiClient.create(options, new CompositeMeterRegistry())) {
            return new KubeConfigEntry(user.entry().file(), client.send(request).tree());
        }
    }

    private IOException failure(String cause) {
        return new IOException(
                user.entry().file() + ": cannot refresh the expired OIDC id-token: " + cause + "; log in again");
    }
}
