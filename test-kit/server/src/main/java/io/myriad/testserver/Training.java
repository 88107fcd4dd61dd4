package io.myriad.testserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;

import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Pki;
import io.myriad.throwaway.Await;
import io.myriad.throwaway.ControlPlane;

import static java.nio.charset.StandardCharsets.UTF_8;

/** {@code Training DIRECTORY MANIFESTS}: does what a test does, while the JVM records its startup cache. */
public final class Training {
    private Training() {}

    public static void main(String... arguments) {
        ClusterDirectory directory = new ClusterDirectory(Path.of(arguments[0]));
        Operations operations = new Operations(directory);
        Thread.ofPlatform().uncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace(System.err);
            System.exit(1);
        }).start(() -> {
            train(operations, Path.of(arguments[1]));
            System.exit(0);
        });
        ControlPlane.runServices(directory, operations::beans);
    }

    private static void train(Operations operations, Path manifests) {
        String source = "source=" + URLEncoder.encode(manifests.toUri().toString(), UTF_8);
        for (String request : List.of("start nodes=2", "create-namespace prefix=training", "apply " + source,
                "service-account name=operator&" + source, "kubeconfig ", "describe namespace=default",
                "release handle=1")) {
            String reply = TestServer.reply(operations, "1 " + request);
            if (!reply.startsWith("reply 1 ok")) {
                throw new IllegalStateException(URLDecoder.decode(reply, UTF_8));
            }
        }
        ControlPlane plane = operations.controlPlane();
        for (HttpClient.Version version : HttpClient.Version.values()) {
            try (HttpClient client = HttpClient.newBuilder().version(version)
                    .sslContext(plane.tls(Pki.Identity.SUPER_ADMIN)).build()) {
                HttpRequest list = HttpRequest.newBuilder(URI.create(plane.url() + "/apis/apps/v1/deployments"))
                        .build();
                Await.until("the pods are not ready", () -> client
                        .sendAsync(list, HttpResponse.BodyHandlers.ofString()).join().body().contains("readyReplicas"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
