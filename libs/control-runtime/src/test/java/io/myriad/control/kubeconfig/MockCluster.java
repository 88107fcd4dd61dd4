package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.Credentials;
import io.myriad.testing.MockProxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** An API server with two nodes in two pages, an OIDC issuer, and proxies in front of them. */
final class MockCluster implements AutoCloseable {
    private static final CertificateAuthority CA = CertificateAuthority.create("ca", InstantSource.system());
    private static final Credential SERVER = CA.issueServer("server",
            List.of("127.0.0.1", "0.0.0.0", "api.invalid", "kubernetes"));
    private static final Map<String, Credential> FILES = Map.of("ca", CA.credential(), "other",
            CertificateAuthority.create("other", InstantSource.system()).credential(), "ec",
            CA.issueClient("ec", List.of()), "rsa", user("rsa"), "ed25519", user("ed25519"));
    private static final String VALID = jwt(4_102_444_800L);
    private static final String NODES = "/api/v1/nodes";
    /** Longer than the timeout of the services' clients. */
    private static final int DELAY_SECONDS = 32;

    private final HttpsServer secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0);
    private final HttpServer plain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Path directory;
    private final Queue<String> faults;
    private final boolean legacyDiscovery;
    private final MockProxy proxy;
    private final MockProxy secureProxy;
    private volatile Map<String, String> lastList = Map.of();

    /** Writes certificates and keys to the directory. The proxies lead to the port with or without TLS. */
    MockCluster(Path directory, List<String> faults, boolean tls) throws Exception {
        this.directory = directory;
        this.faults = new ConcurrentLinkedQueue<>(faults);
        this.legacyDiscovery = this.faults.remove("legacy-discovery");
        for (var file : FILES.entrySet()) {
            Files.writeString(directory.resolve(file.getKey() + ".crt"), file.getValue().certificatePem());
            Files.writeString(directory.resolve(file.getKey() + ".key"), file.getValue().privateKeyPem());
        }
        SSLContext context = new Credentials(() -> CredentialChain.of(SERVER),
                TrustedAuthorities.of(List.of(CA.credential().certificate())), () -> null).tls();
        secure.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = context.getDefaultSSLParameters();
                wanted.setWantClientAuth(true);
                parameters.setSSLParameters(wanted);
            }
        });
        for (HttpServer server : List.of(secure, plain)) {
            server.setExecutor(Thread::startVirtualThread);
            server.createContext("/", this::handle);
            server.start();
        }
        int port = (tls ? secure : plain).getAddress().getPort();
        proxy = new MockProxy(ServerSocketFactory.getDefault(), port);
        secureProxy = new MockProxy(context.getServerSocketFactory(), port);
    }

    private static Credential user(String algorithm) {
        try {
            return CA.issueUser(KeyPairGenerator.getInstance(algorithm).generateKeyPair(), algorithm, List.of());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String jwt(long expiration) {
        return "e30." + base64("{\"exp\":" + expiration + "}").replace("=", "") + ".x";
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    String expand(String text) {
        Map<String, Object> values = Map.of("PORT", secure.getAddress().getPort(), "PLAIN",
                plain.getAddress().getPort(), "PROXY", proxy.port(), "SECURE_PROXY", secureProxy.port(), "DIR",
                directory, "CA64", base64(CA.credential().certificatePem()), "CERTIFICATE64",
                base64(FILES.get("ec").certificatePem()), "KEY64", base64(FILES.get("ec").privateKeyPem()), "VALID",
                VALID, "EXPIRED", jwt(1));
        return Pattern.compile("@([A-Z]\\w+)@").matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(values.get(name.group(1)).toString()));
    }

    /** Describes how the last list request arrived. */
    Map<String, String> lastList() {
        return lastList;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String authorization = exchange.getRequestHeaders().getFirst("authorization");
        if ("Bearer revoked-1".equals(authorization)) {
            fail(exchange, 401, "Unauthorized");
        } else if (path.equals("/.well-known/openid-configuration")) {
            send(exchange, 200, expand("{token_endpoint: 'https://127.0.0.1:@PORT@/token'}"));
        } else if (path.equals("/token")) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean valid = form.contains("refresh_token=unspent") && (form.contains("client_secret=in-form")
                    || ("Basic " + base64("k:in-header")).equals(authorization));
            send(exchange, valid ? 200 : 400,
                    valid
                            ? "{access_token: a, refresh_token: rotated, id_token: " + VALID + "}"
                            : "{error: invalid_grant}");
        } else if (path.endsWith(NODES)) {
            record(exchange, path.substring(0, path.length() - NODES.length()));
            list(exchange, Objects.requireNonNullElse(faults.poll(), "none"));
        } else {
            discover(exchange, path.substring(path.lastIndexOf('/') + 1));
        }
    }

    private void discover(HttpExchange exchange, String document) throws IOException {
        if (legacyDiscovery) {
            send(exchange, 200, switch (document) {
                case "api" -> "{kind: APIVersions, versions: [v1]}";
                case "apis" -> "{kind: APIGroupList, groups: []}";
                default ->
                    "{kind: APIResourceList, groupVersion: v1, resources: [{name: nodes, kind: Node, verbs: [list]}]}";
            });
            return;
        }
        exchange.getResponseHeaders().set("content-type",
                "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList");
        send(exchange, 200, "{apiVersion: apidiscovery.k8s.io/v2, kind: APIGroupDiscoveryList, items: [%s]}"
                .formatted(document.equals("api")
                        ? """
                                {versions: [{version: v1, resources: [
                                  {resource: nodes, scope: Cluster, responseKind: {version: v1, kind: Node}, verbs: [list]}]}]}"""
                        : ""));
    }

    private void record(HttpExchange exchange, String prefix) {
        Map<String, String> seen = new TreeMap<>(
                Map.of("prefix", prefix, "proxy", proxy.lastRequest() + secureProxy.lastRequest()));
        exchange.getRequestHeaders().forEach((name, values) -> {
            if (name.matches("(?i)authorization|accept-encoding|impersonate-.*")) {
                seen.put(name.toLowerCase(Locale.ROOT),
                        new String(String.join(",", values).getBytes(ISO_8859_1), UTF_8));
            }
        });
        if (exchange instanceof HttpsExchange https && https.getSSLSession() instanceof ExtendedSSLSession session) {
            session.getRequestedServerNames().forEach(name -> seen.put("sni", new String(name.getEncoded(), UTF_8)));
            try {
                seen.put("certificate", session.getPeerPrincipal().getName());
            } catch (SSLPeerUnverifiedException e) {
                seen.put("certificate", "");
            }
        }
        seen.values().removeIf(String::isEmpty);
        lastList = seen;
    }

    private void list(HttpExchange exchange, String fault) throws IOException {
        String query = Objects.toString(exchange.getRequestURI().getQuery(), "");
        String page = query.contains("continue=")
                ? page("", "b")
                : query.contains("limit=") ? page("next", "a") : page("", "a", "b");
        switch (fault) {
            case "none" -> send(exchange, 200, page);
            case "stale-page" -> send(exchange, 200, page("next", "deleted"));
            case "throttle", "unavailable" -> {
                exchange.getResponseHeaders().set("retry-after", "0");
                fail(exchange, fault.equals("throttle") ? 429 : 503, "fault");
            }
            case "close" -> throw new IOException("the server closes the connection");
            case "truncate" -> {
                exchange.sendResponseHeaders(200, 100);
                exchange.getResponseBody().write('{');
                exchange.getResponseBody().flush();
                throw new IOException("the server closes the connection");
            }
            case "redirect", "redirect-away" -> {
                exchange.getResponseHeaders().set("location",
                        (fault.equals("redirect") ? "/moved" : expand("http://127.0.0.1:@PLAIN@")) + NODES + "?"
                                + query);
                send(exchange, 307, "{}");
            }
            case "cookie" -> {
                exchange.getResponseHeaders().set("set-cookie", "session=" + "x".repeat(20_000));
                send(exchange, 200, page);
            }
            case "html" -> {
                exchange.getResponseHeaders().set("content-type", "text/html");
                send(exchange, 200, "<html>Log in</html>".getBytes(UTF_8));
            }
            case "delay" -> send(exchange, 200,
                    new CompletableFuture<String>().completeOnTimeout(page, DELAY_SECONDS, TimeUnit.SECONDS).join());
            default -> fail(exchange, Integer.parseInt(fault), "fault");
        }
    }

    private static String page(String continueToken, String... nodes) {
        return "{apiVersion: v1, kind: NodeList, metadata: {continue: '%s'}, items: %s}".formatted(continueToken,
                Stream.of(nodes).map(name -> "{metadata: {name: " + name + "}}").toList());
    }

    private static void fail(HttpExchange exchange, int code, String message) throws IOException {
        send(exchange, code,
                "{apiVersion: v1, kind: Status, status: Failure, code: %d, message: %s}".formatted(code, message));
    }

    private static void send(HttpExchange exchange, int code, String yaml) throws IOException {
        send(exchange, code, JsonWriter.write(YamlReader.read(yaml.getBytes(UTF_8))));
    }

    private static void send(HttpExchange exchange, int code, byte[] body) throws IOException {
        boolean gzip = "gzip".equals(exchange.getRequestHeaders().getFirst("accept-encoding"));
        if (gzip) {
            exchange.getResponseHeaders().set("content-encoding", "gzip");
        }
        exchange.getResponseHeaders().putIfAbsent("content-type", List.of("application/json"));
        exchange.sendResponseHeaders(code, 0);
        try (OutputStream output = gzip
                ? new GZIPOutputStream(exchange.getResponseBody())
                : exchange.getResponseBody()) {
            output.write(body);
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        secureProxy.close();
        secure.stop(0);
        plain.stop(0);
    }
}
