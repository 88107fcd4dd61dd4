package io.myriad.hollow.server;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.serving.ClientAuthorizer;
import io.myriad.control.serving.ComponentPages;
import io.myriad.control.serving.Serving;
import io.myriad.interpreter.limit.ProgramExecutor;

/** A server with pods that tests make, and its client. */
final class TestKubelets implements PodReader, AutoCloseable {
    private final CertificateAuthority authority = CertificateAuthority.create("test", Clock.systemUTC());
    private final Map<String, ObjectNode> objects = new ConcurrentHashMap<>();
    volatile Instant now = Instant.parse("2026-01-02T03:04:05Z");
    final ProgramExecutor programs = new ProgramExecutor();
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    /** Runs whenever the server reads the clock, or a ConfigMap. */
    volatile Runnable onClock = () -> {};
    volatile Runnable onConfigMap = () -> {};
    final KubeletServer server;
    final SSLContext tls;
    final HttpClient client;

    TestKubelets(Path directory) throws IOException, GeneralSecurityException {
        Path certificate = directory.resolve("server.crt");
        Path key = directory.resolve("server.key");
        authority.issueServer("localhost", List.of("127.0.0.1")).write(certificate, key);
        Path authorities = directory.resolve("ca.crt");
        Files.writeString(authorities, authority.credential().certificatePem());
        ClientAuthorizer authorizer = new ClientAuthorizer((resource, review) -> {
            ObjectNode answer = JsonNodeFactory.instance.objectNode();
            answer.putObject("status").put("allowed", isAllowed(review.path("spec")));
            return answer;
        }, System::nanoTime);
        server = KubeletServer.start(new Serving("127.0.0.1", 0, certificate, key, authorities),
                new ComponentPages(Map.of(), () -> "a 1\n", authorizer), authorizer, this,
                node -> node.startsWith("node-"), programs, () -> {
                    onClock.run();
                    return now;
                }, registry);
        tls = tls(authority.issueClient("apiserver", List.of()));
        client = client(tls);
    }

    /** The user {@code apiserver} may use all nodes. Other users are named for the one thing that they may do. */
    private static boolean isAllowed(JsonNode review) {
        JsonNode node = review.path("resourceAttributes");
        String user = review.path("user").asString();
        if (node.isMissingNode()) {
            return user.equals("get " + review.path("nonResourceAttributes").path("path").asString());
        }
        return user.equals("apiserver") || user.equals(node.path("verb").asString() + " "
                + node.path("name").asString("") + "/" + node.path("subresource").asString());
    }

    SSLContext tls(@Nullable Credential user) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(user == null ? null : new KeyManager[]{SingleKeyManager.of(CredentialChain.of(user))},
                new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
        return context;
    }

    Credential user(String name) {
        return authority.issueClient(name, List.of());
    }

    static HttpClient client(SSLContext tls) {
        return HttpClient.newBuilder().sslContext(tls).version(HttpClient.Version.HTTP_1_1).build();
    }

    HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + target))
                .timeout(Duration.ofSeconds(20));
    }

    HttpResponse<String> get(String target) throws IOException, InterruptedException {
        return client.send(request(target).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Creates or replaces an object, and tells the server. */
    void put(String json) {
        ObjectNode object = (ObjectNode) JsonMapper.shared().readTree(json);
        String name = object.path("metadata").path("name").asString();
        objects.put(object.path("kind").asString("Pod") + "/" + name, object);
        server.podChanged("default", name);
    }

    /** Deletes a pod, and tells the server. */
    void delete(String pod) {
        objects.remove("Pod/" + pod);
        server.podChanged("default", pod);
    }

    @Override
    public @Nullable ObjectNode pod(String namespace, String name) {
        return objects.get("Pod/" + name);
    }

    @Override
    public List<ObjectNode> pods(String node) {
        return objects.values().stream().filter(one -> one.path("spec").path("nodeName").asString("").equals(node))
                .toList();
    }

    @Override
    public ObjectNode node(String name) {
        return JsonMapper.shared().createObjectNode().set("metadata",
                JsonMapper.shared().createObjectNode().put("name", name));
    }

    @Override
    public @Nullable ObjectNode configMap(String namespace, String name) {
        onConfigMap.run();
        return objects.get("ConfigMap/" + name);
    }

    @Override
    public @Nullable ObjectNode secret(String namespace, String name) {
        return objects.get("Secret/" + name);
    }

    @Override
    public void close() {
        client.close();
        server.close();
        programs.close();
    }
}
