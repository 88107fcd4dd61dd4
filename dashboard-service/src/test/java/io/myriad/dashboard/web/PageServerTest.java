package io.myriad.dashboard.web;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.dashboard.properties.PageProperties;
import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class PageServerTest {
    private static final String OWN = "Host: localhost:1\r\nOrigin: http://localhost:1";

    @TempDir
    Path directory;
    private volatile Instant now = Instant.ofEpochSecond(1_000);
    private PageServer server;

    @BeforeEach
    void start() throws IOException {
        server = new PageServer(new PageProperties("127.0.0.1", 0, "https://Myriad.example.com:443/", directory, 0),
                new Logins(directory, () -> now), new ApiRoutes(null, null, null));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private String send(String request, String headers, String form) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(String.join("\r\n", request + " HTTP/1.1", headers, "Connection: close",
                    "Content-Type: application/x-www-form-urlencoded", "Content-Length: " + form.length(), "", form)
                    .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private String token() throws IOException {
        return URI.create(Files.readString(directory.resolve("link")).strip()).getFragment();
    }

    private String signIn() throws IOException {
        return OWN + "\r\nCookie: "
                + send("POST /api/session", OWN, token()).replaceFirst("(?s).*(myriad-session[^;]*);.*", "$1");
    }

    @Test
    void aLinkWorksOnce() throws IOException {
        String token = token();

        assertThat(send("POST /api/session", OWN, "token=wrong")).contains("\"signedIn\":false");
        assertThat(send("POST /api/session", OWN, token)).contains("\"signedIn\":true", "SameSite=Strict")
                .containsIgnoringCase("HttpOnly");
        assertThat(send("POST /api/session", OWN, token)).contains("\"signedIn\":false")
                .doesNotContain("myriad-session");
        for (String file : List.of("link", "session-key")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(file))))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    void aSessionOutlivesARestartButNeitherItsTimeNorAChange() throws IOException {
        String session = signIn();
        stop();
        start();

        assertThat(send("POST /api/session", session, "")).contains("\"signedIn\":true");
        assertThat(send("GET /api/node", session.replace("=", "=9"), "")).startsWith("HTTP/1.1 401");
        now = now.plus(Logins.SESSION);
        assertThat(send("GET /api/node", session, "")).startsWith("HTTP/1.1 401");
    }

    @Test
    void actionsAreOffAndNamesAreChecked() throws IOException {
        String session = signIn();

        assertThat(send("POST /api/fail", session, "selector=node-1")).startsWith("HTTP/1.1 403").contains("--actions");
        assertThat(send("GET /api/pod?namespace=a&name=../secrets/b", session, "")).startsWith("HTTP/1.1 400");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            GET /,                  127.0.0.1:9,           ,                           200
            GET /,                  localhost.example.com, ,                           403
            GET /api/stream,        localhost,             ,                           401
            POST /api/scale,        localhost,             http://localhost,           401
            GET /page/../flags.txt, localhost,             ,                           404
            GET /actuator/env,      localhost,             ,                           404
            POST /api/session,      localhost:1,           ,                           403
            POST /api/session,      localhost:1,           http://localhost:2,         403
            POST /api/session,      myriad.example.com,    http://myriad.example.com,  403
            POST /api/session,      myriad.example.com,    https://myriad.example.com, 200
            """)
    void checksHostOriginAndSession(String request, String host, String origin, int code) throws IOException {
        assertThat(send(request, "Host: " + host + (origin == null ? "" : "\r\nOrigin: " + origin), ""))
                .startsWith("HTTP/1.1 " + code).contains("Content-Security-Policy: default-src 'none'")
                .doesNotContain("unsafe");
    }

    @Test
    void refusedRequestsLeaveTheLinkValid() throws IOException {
        String token = token();

        assertThat(send("POST /ott/generate", OWN, "username=viewer")).startsWith("HTTP/1.1 404");
        assertThat(send("GET /login", OWN, "")).startsWith("HTTP/1.1 404");
        assertThat(send("POST /api/session", OWN + "0", token)).startsWith("HTTP/1.1 403");
        assertThat(send("POST /api/session", OWN, token)).contains("\"signedIn\":true");
    }

    @Test
    void aSessionSurvivesAUsedLinkButAdmitsNoOtherOrigin() throws IOException {
        String session = signIn();

        assertThat(send("POST /api/session", session, "token=used")).contains("\"signedIn\":true");
        assertThat(send("GET /api/node", session.replace("http://localhost:1", "null"), "")).startsWith("HTTP/1.1 403");
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 127.0.0.1", "192.0.2.5, 192.0.2.5", "::, [::1]", "2001:DB8:0:0::5, [2001:db8::5]"})
    void theLinkNamesAnAddressOnWhichTheServerListens(String bound, String host) {
        assertThat(PageAddress.of(InetAddress.ofLiteral(bound), "").url(8480)).isEqualTo("http://" + host + ":8480");
    }

    @ParameterizedTest
    @CsvSource({"NOT_FOUND, 404", "FORBIDDEN, 403", "UNAUTHORIZED, 502", "INTERNAL_ERROR, 502"})
    void anErrorOfTheClusterHasAnErrorStatus(StatusReason reason, int code) throws IOException {
        stop();
        server = new PageServer(new PageProperties("127.0.0.1", 0, "", directory, 0), new Logins(directory, () -> now),
                new ApiRoutes(_ -> {
                    throw new StatusException(Status.of(reason, "refused"));
                }, null, null));
        server.start();

        assertThat(send("GET /api/stream", signIn(), "")).startsWith("HTTP/1.1 " + code)
                .contains("{\"error\":\"refused\"}");
    }

    @Test
    void nothingIsComputedForASlowPageWhileOthersGoOn() {
        AtomicInteger computed = new AtomicInteger();
        BaseSubscriber<Integer> slow = ApiRoutes.onDemand(computed::incrementAndGet, Duration.ofMillis(1))
                .subscribeWith(new BaseSubscriber<Integer>() {
                    @Override
                    protected void hookOnSubscribe(Subscription subscription) {
                        request(1);
                    }
                });

        assertThat(ApiRoutes.onDemand(() -> 0, Duration.ofMillis(1)).take(200).count().block(Duration.ofMinutes(1)))
                .isEqualTo(200);
        assertThat(computed).hasValueLessThanOrEqualTo(2);
        slow.request(10);
        Await.until("the slow page gets updates again", () -> computed.get() > 10);
        slow.dispose();
    }
}
