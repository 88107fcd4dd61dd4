package io.myriad.allinone;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** A store and an API server in a process with little memory, and clients that write more than it has. */
@Tag("faults")
class SmallHeapTest {
    /** What every process of a cluster gets, also on the smallest machine. */
    private static final String HEAP = "-Xmx320m";
    private static final int OBJECT_BYTES = 800_000;
    /** Together far more than the share of replaced objects. */
    private static final int PATCHES = 60;
    private static final int WRITERS = 3;
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration LIMIT = Duration.ofSeconds(180);
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir
    Path directory = Path.of("");

    private final String value = "x".repeat(OBJECT_BYTES);
    private URI server = URI.create("https://127.0.0.1");
    private HttpClient client;
    private Process process;
    private int generation;
    private String flagsOfStore = "";
    private String flagsOfServer = "";

    @BeforeEach
    void start() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("test-ca", InstantSource.system());
        Pem.writePublic(directory.resolve("ca.crt"), Pem.encode(authority.credential().certificate()));
        authority.issueServer("kube-apiserver", List.of("127.0.0.1")).write(directory.resolve("apiserver.crt"),
                directory.resolve("apiserver.key"));
        KeyPair accounts = KeyPairs.generate();
        Pem.writeSecret(directory.resolve("sa.key"), Pem.encode(accounts.getPrivate()));
        Pem.writePublic(directory.resolve("sa.pub"), Pem.encode(accounts.getPublic()));
        client = HttpClient.newBuilder().sslContext(tls(authority, authority.issueClient("admin",
                List.of("system:masters")))).build();
        int port = FreePorts.one();
        int store = FreePorts.one();
        server = URI.create("https://127.0.0.1:" + port);
        flagsOfStore = """
                --name=s
                --data-dir=%1$s/store
                --listen-client-urls=http://127.0.0.1:%2$d
                --advertise-client-urls=http://127.0.0.1:%2$d
                --unsafe-no-fsync
                --management-port=0
                """.formatted(directory, store);
        flagsOfServer = """
                --etcd-servers=in-process://127.0.0.1:%3$d
                --bind-address=127.0.0.1
                --advertise-address=127.0.0.1
                --secure-port=%2$d
                --tls-cert-file=%1$s/apiserver.crt
                --tls-private-key-file=%1$s/apiserver.key
                --client-ca-file=%1$s/ca.crt
                --authorization-mode=RBAC
                --service-account-issuer=https://kubernetes.default.svc
                --service-account-key-file=%1$s/sa.pub
                --service-account-signing-key-file=%1$s/sa.key
                --service-cluster-ip-range=10.0.0.0/16
                --management-port=0
                """.formatted(directory, port, store);
        process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), HEAP,
                "-XX:+UseZGC", "-XX:TieredStopAtLevel=1", "-XX:+UseCompactObjectHeaders",
                "-XX:+ExitOnOutOfMemoryError", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-cp", System.getProperty("java.class.path"),
                AllInOneApplication.class.getName(), "--arguments=" + directory.resolve("arguments"))
                .redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile()).start();
        run();
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        process.destroyForcibly().waitFor();
    }

    /** Has both services run; those that run already are started anew. */
    private void run() throws IOException, InterruptedException {
        generation++;
        Path next = directory.resolve("next");
        Files.writeString(next, "generation " + generation + "\n[store restart " + generation + "]\n" + flagsOfStore
                + "[apiserver restart " + generation + "]\n" + flagsOfServer);
        Files.move(next, directory.resolve("arguments"), java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        Path applied = directory.resolve("arguments.applied");
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!Files.exists(applied) || !Files.readString(applied).equals(generation + "\n")) {
            assertThat(process.isAlive()).as(log()).isTrue();
            assertThat(System.nanoTime()).as(log()).isLessThan(deadline);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    @Test
    void writesThatDoNotFitAreRejectedAndEverythingCanBeDeleted() throws Exception {
        assertThat(create("hot").statusCode()).isEqualTo(201);
        for (int i = 0; i < PATCHES; i++) {
            HttpResponse<String> patched = send("PATCH", MAPS + "/hot", "{\"data\":{\"value\":\"" + i + value + "\"}}");
            assertThat(patched.statusCode()).as(patched.body()).isEqualTo(200);
        }

        List<String> created = fill();
        assertThat(created).as("some of the heap is for objects").hasSizeGreaterThan(20);
        HttpResponse<String> rejected = create("one-more");
        assertThat(rejected.statusCode()).isEqualTo(INSUFFICIENT_STORAGE);
        assertThat(rejected.body()).contains("insufficient storage: objects use ", "delete objects");
        assertThat(send("PATCH", MAPS + "/hot", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}").statusCode())
                .as("what adds next to nothing is accepted").isEqualTo(200);

        run();
        for (String name : created) {
            HttpResponse<String> deleted = send("DELETE", MAPS + "/" + name, "");
            assertThat(deleted.statusCode()).as(deleted.body()).isEqualTo(200);
        }
        assertThat(create("one-more").statusCode()).as("there is room again").isEqualTo(201);
        assertThat(process.isAlive()).as(log()).isTrue();
    }

    /** Several clients create objects until each is told that there is no room; returns what was created. */
    private List<String> fill() throws Exception {
        AtomicInteger next = new AtomicInteger();
        List<String> created = new ArrayList<>();
        try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
            Callable<List<String>> writer = () -> {
                List<String> own = new ArrayList<>();
                while (true) {
                    String name = "map-" + next.getAndIncrement();
                    HttpResponse<String> answer = create(name);
                    if (answer.statusCode() == INSUFFICIENT_STORAGE) {
                        return own;
                    }
                    if (answer.statusCode() != TOO_MANY_REQUESTS) {
                        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
                        own.add(name);
                    }
                }
            };
            for (Future<List<String>> each : writers.invokeAll(java.util.Collections.nCopies(WRITERS, writer),
                    LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                created.addAll(each.get());
            }
        }
        return created;
    }

    private HttpResponse<String> create(String name) throws IOException, InterruptedException {
        return send("POST", MAPS, "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"value\":\"" + value + "\"}}");
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(server.resolve(path)).timeout(LIMIT)
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .method(method, BodyPublishers.ofString(body)).build();
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (IOException broken) {
            throw new IOException(log(), broken);
        }
    }

    private static SSLContext tls(CertificateAuthority authority, Credential admin)
            throws GeneralSecurityException, IOException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("admin", admin.privateKey(), new char[0], new Certificate[]{admin.certificate()});
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(keys, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(),
                new TrustManager[]{TrustedAuthorities.of(List.of(authority.credential().certificate()))}, null);
        return context;
    }
}
