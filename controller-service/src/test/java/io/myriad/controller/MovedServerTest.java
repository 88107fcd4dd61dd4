package io.myriad.controller;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Configuration;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;
import io.myriad.control.http.Route;
import io.myriad.starter.jvm.DnsCacheTtl;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An API server that starts again at another address, under its old name. The JVM reads once how long it may believe an address,
 * so that this is a process of its own.
 */
class MovedServerTest {
    /** The JVM's own habit is thirty. */
    private static final int PATIENCE_SECONDS = 15;

    @Test
    void isFoundThere(@TempDir Path directory) throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(InetAddressResolverProvider.class.getName()), Names.class.getName());
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-cp",
                directory + System.getProperty("path.separator") + System.getProperty("java.class.path"),
                Moving.class.getName()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(() -> read(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Knows one name, whose address changes. */
    public static final class Names extends InetAddressResolverProvider {
        static volatile String address = "127.0.0.1";

        @Override
        public InetAddressResolver get(Configuration configuration) {
            return new InetAddressResolver() {
                @Override
                public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) {
                    return Stream.of(InetAddress.ofLiteral(address));
                }

                @Override
                public String lookupByAddress(byte[] bytes) {
                    return "api.test";
                }
            };
        }

        @Override
        public String name() {
            return "moving";
        }
    }

    /** The process: a client of a server that moves. */
    static final class Moving {
        private Moving() {}

        public static void main(String... arguments) throws Exception {
            DnsCacheTtl.shorten();
            HttpServer first = server(Names.address, 0);
            int port = first.getAddress().getPort();
            ClientOptions options = new ClientOptions(List.of(URI.create("http://api.test:" + port)), Credentials.NONE,
                    "test",
                    1, 10, 10, TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS), 100, Route.DIRECT);
            try (ApiClient client = ApiClient.create(options, new SimpleMeterRegistry())) {
                ApiClient.await(client.sendAsync(ApiRequest.of("GET", "/readyz")));
                first.stop(0);
                Names.address = "::1";
                HttpServer second = server(Names.address, port);
                ApiClient.await(client.sendAsync(ApiRequest.of("GET", "/readyz")));
                second.stop(0);
            }
            System.exit(0);
        }

        private static HttpServer server(String address, int port) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), port), 5);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, -1);
                exchange.close();
            });
            server.start();
            return server;
        }
    }
}
