package io.myriad.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.JsonWriter;
import io.myriad.api.tree.JsonNodes;
import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.CredentialChain;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Credentials;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** Serves an admission or conversion webhook on the loopback interface, with a certificate of its own CA. */
public final class WebhookServer implements AutoCloseable {

    /** The address of the server, which only an API server on this machine can reach. */
    public static final String HOST = "127.0.0.1";

    /** Answers a review. */
    public interface Reviewer {

        /** Fills in a response that already has the request's UID. */
        void review(JsonNode request, ObjectNode response) throws InterruptedException;
    }

    static {
        // Otherwise the body of each response waits 40 ms for the acknowledgement of its headers.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final CertificateAuthority authority = CertificateAuthority.create("myriad-bench", InstantSource.system());
    private final LongAdder calls = new LongAdder();
    private final HttpsServer server;

    /** Starts the server on a free port. */
    public WebhookServer(Reviewer reviewer) throws IOException {
        Credential own = authority.issueServer("webhook", List.of(HOST));
        CredentialChain chain = new CredentialChain(own.privateKey(), List.of(own.certificate()));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(new Credentials(() -> chain, null, () -> null).tls()));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> answer(exchange, reviewer));
        server.start();
    }

    /** Returns the field {@code clientConfig} of the webhook's registration. */
    public ObjectNode clientConfig() {
        return JsonNodes.FACTORY.objectNode().put("url", "https://" + HOST + ":" + server.getAddress().getPort()).put(
                "caBundle",
                Base64.getEncoder().encodeToString(authority.credential().certificatePem().getBytes(US_ASCII)));
    }

    /** Returns the number of reviews so far. */
    public long calls() {
        return calls.sum();
    }

    private void answer(HttpExchange exchange, Reviewer reviewer) throws IOException {
        try (exchange) {
            calls.increment();
            ObjectNode review = JsonMapper.shared().readTree(exchange.getRequestBody()).asObject();
            JsonNode request = review.remove("request");
            reviewer.review(request, review.putObject("response").put("uid", request.path("uid").asString()));
            byte[] body = JsonWriter.write(review);
            exchange.getResponseHeaders().set("Content-Type", ApiRequest.JSON);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
