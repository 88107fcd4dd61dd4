package io.myriad.apiserver.trust;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Pem;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** Presents chains to every place in which the programs verify a peer. */
final class Verifiers implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int SOCKET_TIMEOUT_MILLIS = 60_000;

    private final Programs programs;
    private final Path directory;
    private final List<Chain> all;
    /** The chains without a server name, which only kubeconfig files can give. */
    private final List<Chain> unnamed;
    /** Those of them that are presented in every place. */
    private final List<Chain> chains;
    private final CertificateAuthority authority = CertificateAuthority.create("own", InstantSource.system());
    private final TrustedAuthorities trust = TrustedAuthorities.of(List.of(authority.credential().certificate()));
    private final HttpClient admin = HttpClient.newBuilder().sslContext(trust.context(null)).build();
    private final int apiPort = FreePorts.one();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final Map<String, Map<String, Boolean>> verdicts = new LinkedHashMap<>();

    /** @param everywhere the chains for all places; others are tried only as API clients and in kubeconfig files */
    Verifiers(Programs programs, List<Chain> all, Predicate<Chain> everywhere, Path directory) throws IOException {
        this.programs = programs;
        this.directory = directory;
        this.all = all;
        this.unnamed = all.stream().filter(chain -> chain.serverName().isEmpty()).toList();
        this.chains = unnamed.stream().filter(everywhere).toList();
        authority.issuePeer("own", List.of("localhost", "127.0.0.1")).write(file("own.crt"), file("own.key"));
        write("bundle.crt", Pem.encode(authority.credential().certificate())
                + unnamed.stream().map(Chain::authorities).collect(Collectors.joining()));
    }

    /** Returns, by the name of each chain, whether each place has accepted it. */
    Map<String, Map<String, Boolean>> run() throws Exception {
        int plainPort = FreePorts.one();
        int clientPort = FreePorts.one();
        store(plainPort, clientPort);
        Map<Chain, ProbeServer> issuers = probes(chains);
        Map<Chain, ProbeServer> authorizers = probes(all);
        // It ends early, because it would check all extension servers again and again.
        try (AutoCloseable _ = startApiServer(plainPort, issuers, authorizers)) {
            Await.until("the API server is ready", PATIENCE,
                    () -> send("admin", "GET", "/readyz", "").statusCode() == 200
                            && send("admin", "GET", "/api/v1/namespaces/default", "").statusCode() == 200);
            issuers(issuers);
            clients();
            assertThat(send("ann", "GET", "/api/v1/secrets", "").statusCode()).isIn(403, 500);
            await("kubeconfig of a webhook", authorizers, false);
            admissionWebhooks();
            kubelets();
            extensionServers();
        }
        kubeconfigClient();
        storeAsServer(clientPort);
        peerAsServer();
        return verdicts;
    }

    private List<String> storeFlags(String name, String clientUrls, int peerPort, String otherMembers) {
        String peer = "https://127.0.0.1:" + peerPort;
        List<String> flags = new ArrayList<>(List.of("--name=" + name, "--data-dir=" + file(name), "--unsafe-no-fsync",
                "--listen-client-urls=" + clientUrls, "--advertise-client-urls=" + clientUrls,
                "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + name + "=" + peer + otherMembers));
        for (String prefix : List.of("--", "--peer-")) {
            flags.addAll(List.of(prefix + "cert-file=" + file("own.crt"), prefix + "key-file=" + file("own.key"),
                    prefix + "trusted-ca-file=" + file("bundle.crt")));
        }
        return flags;
    }

    private void store(int plainPort, int clientPort) throws IOException {
        int peerPort = FreePorts.one();
        running.push(programs.store(storeFlags("store",
                "http://127.0.0.1:" + plainPort + ",https://127.0.0.1:" + clientPort, peerPort, "")));
        Await.until("the store serves", PATIENCE, () -> admin.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + plainPort + "/health")).timeout(PATIENCE)
                        .build(),
                HttpResponse.BodyHandlers.discarding()).statusCode() == 200);
        for (Chain chain : chains) {
            record("clients of the store", chain,
                    exchange(clientPort, chain, "GET /version", "").contains("etcdserver"));
            // In TLS 1.2, the handshake ends only after the server has verified the client.
            try (SSLSocket socket = connect(peerPort, chain)) {
                socket.setEnabledProtocols(new String[]{"TLSv1.2"});
                socket.startHandshake();
                record("connecting peers", chain, true);
            } catch (IOException e) {
                record("connecting peers", chain, false);
            }
        }
    }

    private List<String> apiServerFlags(int port) {
        return List.of("--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                "--secure-port=" + port, "--tls-cert-file=" + file("own.crt"),
                "--tls-private-key-file=" + file("own.key"), "--service-account-issuer=https://accounts.example.com",
                "--service-account-key-file=" + file("own.crt"),
                "--service-account-signing-key-file=" + file("own.key"),
                "--service-cluster-ip-range=10.0.0.0/24", "--disable-admission-plugins=ServiceAccount");
    }

    private AutoCloseable startApiServer(int storePort, Map<Chain, ProbeServer> issuers,
            Map<Chain, ProbeServer> authorizers)
            throws IOException {
        List<Object> modes = new ArrayList<>(List.of(Map.of("type", "RBAC", "name", "rbac")));
        for (Chain chain : all) {
            modes.add(Map.of("type", "Webhook", "name", chain.name(), "webhook",
                    Map.of("timeout", "30s", "subjectAccessReviewVersion", "v1", "failurePolicy", "NoOpinion",
                            "connectionInfo", Map.of("type", "KubeConfigFile", "kubeConfigFile",
                                    kubeconfig(chain, authorizers.get(chain), "webhook").toString()))));
        }
        List<?> jwt = chains.stream().map(chain -> Map.of("issuer",
                Map.of("url", issuers.get(chain).url(), "audiences", List.of("api"), "certificateAuthority",
                        chain.authorities()),
                "claimMappings", Map.of("username", Map.of("claim", "sub", "prefix", "")))).toList();
        Path bundle = file("bundle.crt");
        return programs.apiServer(Stream.concat(apiServerFlags(apiPort).stream(), Stream.of(
                "--etcd-servers=http://127.0.0.1:" + storePort, "--client-ca-file=" + bundle,
                "--requestheader-client-ca-file=" + bundle, "--requestheader-username-headers=X-Remote-User",
                "--requestheader-allowed-names=localhost", "--kubelet-certificate-authority=" + bundle,
                "--token-auth-file=" + write("tokens.csv", "admin,admin,1,system:masters\nann,ann,2\n"),
                "--authentication-config=" + configuration("Authentication", "jwt", jwt),
                "--authorization-config=" + configuration("Authorization", "authorizers", modes))).toList());
    }

    private Path configuration(String subject, String field, List<?> items) throws IOException {
        return write(subject + ".json", json(
                Map.of("apiVersion", "apiserver.config.k8s.io/v1", "kind", subject + "Configuration", field, items)));
    }

    private void clients() {
        String review = "POST /apis/authentication.k8s.io/v1/selfsubjectreviews";
        for (Chain chain : unnamed) {
            record("clients", chain, exchange(apiPort, chain, review, "").contains("\"username\":\"localhost\""));
            record("front proxy", chain,
                    exchange(apiPort, chain, review, "X-Remote-User: ann\r\n").contains("\"username\":\"ann\""));
        }
    }

    private void issuers(Map<Chain, ProbeServer> issuers) throws Exception {
        for (ProbeServer issuer : issuers.values()) {
            String token = Stream.of("{\"alg\":\"ES256\"}",
                    json(Map.of("iss", issuer.url(), "aud", "api", "sub", "ann", "exp", 4_000_000_000L)),
                    "s".repeat(64))
                    .map(part -> Base64.getUrlEncoder().withoutPadding()
                            .encodeToString(part.getBytes(StandardCharsets.UTF_8)))
                    .collect(Collectors.joining("."));
            assertThat(send(token, "GET", "/version", "").statusCode()).isEqualTo(401);
        }
        await("OIDC", issuers, false);
    }

    private void admissionWebhooks() throws Exception {
        Map<Chain, ProbeServer> webhooks = probes(chains);
        create("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", "all", "webhooks",
                chains.stream().map(chain -> Map.of("name", chain.name() + ".example.com", "clientConfig",
                        Map.of("url", webhooks.get(chain).url(), "caBundle", base64(chain)), "rules",
                        List.of(Map.of("operations", List.of("CREATE"), "apiGroups", List.of(""), "apiVersions",
                                List.of("v1"), "resources", List.of("secrets"))),
                        "failurePolicy", "Ignore", "sideEffects", "None", "timeoutSeconds", 30,
                        "admissionReviewVersions", List.of("v1"))).toList());
        Await.until("the webhooks are called", PATIENCE, () -> {
            create("/api/v1/namespaces/default/secrets?dryRun=All", "a", "data", Map.of());
            return webhooks.values().stream().anyMatch(probe -> probe.accepted.isDone());
        });
        await("admission webhooks", webhooks, false);
    }

    private void kubelets() throws Exception {
        Map<Chain, ProbeServer> kubelets = probes(chains);
        for (Chain chain : chains) {
            create("/api/v1/nodes", chain.name(), "status",
                    Map.of("addresses", List.of(Map.of("type", "Hostname", "address", "localhost")), "daemonEndpoints",
                            Map.of("kubeletEndpoint", Map.of("Port", kubelets.get(chain).port()))));
            create("/api/v1/namespaces/default/pods", chain.name(), "spec",
                    Map.of("nodeName", chain.name(), "containers", List.of(Map.of("name", "c", "image", "c"))));
        }
        for (Chain chain : chains) {
            ProbeServer kubelet = kubelets.get(chain);
            Await.until("the kubelet is asked for logs", PATIENCE, () -> send("admin", "GET",
                    "/api/v1/namespaces/default/pods/" + chain.name() + "/log", "").statusCode() == 200
                    || kubelet.abandoned.isDone());
        }
        await("kubelets", kubelets, false);
    }

    /** The check for availability verifies no certificate, so only a forwarded request tells. */
    private void extensionServers() throws Exception {
        Map<Chain, ProbeServer> servers = probes(chains);
        for (Chain chain : chains) {
            // Once the Service exists, each new APIService makes the server connect to all others.
            if (chain.equals(chains.getLast())) {
                create("/api/v1/namespaces/default/services", "hook", "spec",
                        Map.of("type", "ExternalName", "externalName", "localhost"));
            }
            String group = chain.name() + ".example.com";
            create("/apis/apiregistration.k8s.io/v1/apiservices", "v1." + group, "spec",
                    Map.of("group", group, "version", "v1", "groupPriorityMinimum", 1, "versionPriority", 1, "caBundle",
                            base64(chain), "service",
                            Map.of("namespace", "default", "name", "hook", "port", servers.get(chain).port())));
        }
        for (Chain chain : chains) {
            String group = chain.name() + ".example.com";
            Await.until("a request is forwarded to " + group, PATIENCE, () -> {
                HttpResponse<String> response = send("admin", "GET", "/apis/" + group + "/v1/things", "");
                record("extension servers", chain, response.statusCode() == 200);
                return response.statusCode() == 200 || response.body().contains("x509: ")
                        || send("admin", "GET", "/apis/apiregistration.k8s.io/v1/apiservices/v1." + group, "").body()
                                .contains("x509: ");
            });
        }
    }

    private void kubeconfigClient() throws Exception {
        Map<Chain, ProbeServer> servers = probes(all);
        for (Chain chain : all) {
            programs.request(kubeconfig(chain, servers.get(chain), "user"));
        }
        await("kubeconfig client", servers, false);
    }

    private void storeAsServer(int clientPort) throws Exception {
        Map<Chain, ProbeServer> stores = probes(chains);
        try (AutoCloseable _ = programs.connectToStores(stores.values().stream().map(ProbeServer::url).toList(),
                "https://127.0.0.1:" + clientPort, file("bundle.crt"),
                Stream.concat(apiServerFlags(FreePorts.one()).stream(),
                        Stream.of("--etcd-certfile=" + file("own.crt"), "--etcd-keyfile=" + file("own.key")))
                        .toList())) {
            await("the store", stores, true);
        }
    }

    private void peerAsServer() throws Exception {
        Map<Chain, ProbeServer> peers = probes(chains);
        try (AutoCloseable _ = programs.store(storeFlags("member", "http://127.0.0.1:" + FreePorts.one(),
                FreePorts.one(), chains.stream().map(chain -> "," + chain.name() + "=" + peers.get(chain).url())
                        .collect(Collectors.joining())))) {
            await("listening peers", peers, true);
        }
    }

    private Map<Chain, ProbeServer> probes(List<Chain> presented) {
        Map<Chain, ProbeServer> probes = new LinkedHashMap<>();
        presented.forEach(chain -> probes.put(chain, new ProbeServer(chain)));
        probes.values().forEach(running::push);
        return probes;
    }

    /** @param reconnects whether the program connects again after a timeout, which then is no rejection */
    private void await(String place, Map<Chain, ProbeServer> probes, boolean reconnects) {
        probes.forEach((chain, probe) -> {
            Await.until(place + ": a verdict on " + chain.name(), PATIENCE,
                    () -> probe.accepted.isDone() || (reconnects ? probe.alerted : probe.abandoned).isDone());
            record(place, chain, probe.accepted.isDone());
            // A program that reconnects at once would spin on a probe that closes at once.
            if (!reconnects) {
                probe.endHandshakes();
            }
        });
    }

    private void record(String place, Chain chain, boolean accepted) {
        verdicts.computeIfAbsent(chain.name(), name -> new TreeMap<>()).put(place, accepted);
    }

    private SSLSocket connect(int port, Chain chain) throws IOException {
        SSLSocket socket = (SSLSocket) trust.context(SingleKeyManager.of(chain.presented())).getSocketFactory()
                .createSocket("127.0.0.1", port);
        socket.setSoTimeout(SOCKET_TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    /** Sends a request with a client certificate, and returns the response, or nothing if the handshake fails. */
    private String exchange(int port, Chain chain, String request, String headers) {
        try (SSLSocket socket = connect(port, chain)) {
            socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n" + headers
                    + "Content-Type: application/json\r\nContent-Length: 2\r\n\r\n{}")
                    .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    private HttpResponse<String> send(String token, String method, String path, String body) throws Exception {
        return admin.send(HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + apiPort + path)).timeout(PATIENCE)
                .header("Authorization", "Bearer " + token).header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private void create(String path, String name, String field, Object value) throws Exception {
        HttpResponse<String> response = send("admin", "POST", path,
                json(Map.of("metadata", Map.of("name", name), field, value)));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private Path kubeconfig(Chain chain, ProbeServer server, String use) throws IOException {
        return write(chain.name() + "-" + use + ".conf", """
                apiVersion: v1
                kind: Config
                clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: %s, tls-server-name: "%s"}}]
                users: [{name: u, user: {token: secret}}]
                contexts: [{name: x, context: {cluster: c, user: u}}]
                current-context: x
                """.formatted(server.url(), base64(chain), chain.serverName()));
    }

    private static String base64(Chain chain) {
        return Base64.getEncoder().encodeToString(chain.authorities().getBytes(StandardCharsets.US_ASCII));
    }

    private static String json(Object value) {
        return JsonMapper.shared().writeValueAsString(value);
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(file(name), content);
    }

    @Override
    public void close() throws Exception {
        admin.shutdownNow();
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }
}
