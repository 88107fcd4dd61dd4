package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpExchange;

import io.myriad.apiserver.TestKeys;
import io.myriad.apiserver.client.LoopbackServer;
import io.myriad.certificates.KeyPairs;

/**
 * OpenID Connect issuers on the loopback, one at each {@code /NAME}. They publish the keys {@code ec} and {@code rsa};
 * some names change how they answer.
 */
final class MockIssuer implements AutoCloseable {
    private static final Pattern NOW = Pattern.compile("\\$NOW([-+][0-9]{1,9})");

    private final Map<String, KeyPair> keys = Map.of("rsa", TestKeys.RSA, "ec", KeyPairs.generate(), "new",
            KeyPairs.generate());
    private final Set<String> rotated = ConcurrentHashMap.newKeySet();
    private final AtomicInteger keyFetches = new AtomicInteger();
    private final LoopbackServer server;

    MockIssuer() throws IOException, GeneralSecurityException {
        server = new LoopbackServer(this::answer, "127.0.0.1");
    }

    /** Replaces {@code $BASE} and {@code $CA} in a configuration. */
    String configuration(String template) {
        String pem = new String(Base64.getDecoder().decode(server.authorities()), StandardCharsets.US_ASCII);
        return template.replace("$BASE", base()).replace("$CA", "\"" + pem.replace("\n", "\\n") + "\"");
    }

    private String base() {
        return "https://127.0.0.1:" + server.port();
    }

    /** From now on, an issuer publishes the key {@code new} under the ID {@code ec}. */
    void rotate(String issuer) {
        rotated.add(issuer);
    }

    int keyFetches() {
        return keyFetches.get();
    }

    /**
     * A token.
     *
     * @param signing an algorithm and the name of a key
     * @param header JSON, or empty for the algorithm and the key's name as its ID
     * @param claims JSON, in which {@code $VALID} stands for issuer, audience and expiry
     */
    String token(String issuer, String signing, String header, String claims) {
        String[] how = signing.split(" ");
        String payload = NOW
                .matcher(claims.replace("$VALID", "\"iss\":\"$ISSUER\",\"aud\":\"app\",\"exp\":$NOW+600")
                        .replace("$ISSUER", base() + "/" + issuer).replace("$BASE", base()))
                .replaceAll(time -> Long.toString(Instant.now().getEpochSecond() + Long.parseLong(time.group(1))));
        String signed = Base64URL
                .encode(header.isEmpty() ? "{\"alg\":\"" + how[0] + "\",\"kid\":\"" + how[1] + "\"}" : header) + "."
                + Base64URL.encode(payload);
        try {
            return signed + "." + (how[0].equals("none")
                    ? ""
                    : signer(how[1]).sign(new JWSHeader(JWSAlgorithm.parse(how[0])),
                            signed.getBytes(StandardCharsets.US_ASCII)));
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private JWSSigner signer(String key) throws JOSEException {
        return switch (key) {
            case "rsa" -> new RSASSASigner(keys.get(key).getPrivate());
            case "public" -> new MACSigner(keys.get("rsa").getPublic().getEncoded());
            default -> new ECDSASigner((ECPrivateKey) keys.get(key).getPrivate());
        };
    }

    private void answer(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/");
        String issuer = path[1];
        String page = path[path.length - 1];
        if (issuer.equals("redirect") && !page.endsWith("-moved")) {
            exchange.getResponseHeaders().set("Location", page + "-moved");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
            return;
        }
        if (issuer.equals("cached")) {
            exchange.getResponseHeaders().set("Cache-Control", "public, max-age=3600");
        }
        boolean authorized = "Bearer access".equals(exchange.getRequestHeaders().getFirst("Authorization"));
        String body = switch (page.replace("-moved", "")) {
            case "openid-configuration" -> issuer.equals("elsewhere") ? "" : discovery(issuer);
            case "discovery" -> discovery(issuer);
            case "keys" -> keySet(issuer);
            case "groups" -> token(issuer, "ES256 ec", "", "{$VALID,\"groups\":[\"far\"]}") + "\n";
            case "private-groups" -> authorized ? token(issuer, "ES256 ec", "", "{$VALID,\"groups\":\"own\"}") : "";
            case "forged-groups" -> token(issuer, "ES256 new", "", "{$VALID,\"groups\":[\"far\"]}");
            case "expired-groups" -> token(issuer, "ES256 ec", "", "{$VALID,\"exp\":1,\"groups\":[\"far\"]}");
            case "foreign-groups" -> token(issuer, "ES256 ec", "", "{$VALID,\"aud\":\"x\",\"groups\":[\"far\"]}");
            case "no-groups" -> token(issuer, "ES256 ec", "", "{$VALID}");
            default -> "";
        };
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(body.isEmpty() ? 404 : 200, body.isEmpty() ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private String discovery(String issuer) {
        String url = base() + "/" + issuer;
        return "{\"issuer\":\"" + url + (issuer.equals("mismatch") ? "/" : "") + "\",\"jwks_uri\":\"" + url
                + "/keys\"}";
    }

    private String keySet(String issuer) {
        keyFetches.incrementAndGet();
        ECPublicKey ec = (ECPublicKey) keys.get(rotated.contains(issuer) ? "new" : "ec").getPublic();
        return new JWKSet(List.of(new ECKey.Builder(Curve.P_256, ec).keyID("ec").build(),
                new RSAKey.Builder((RSAPublicKey) keys.get("rsa").getPublic()).keyID("rsa").build())).toString();
    }

    @Override
    public void close() {
        server.close();
    }
}
