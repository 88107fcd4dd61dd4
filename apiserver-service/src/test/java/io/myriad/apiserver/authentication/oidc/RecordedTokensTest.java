package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.apiserver.authentication.Authenticator;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.config.RealApiServer;
import io.myriad.apiserver.config.RecordedCase;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

/** The tokens of {@code tokens.txt} get the verdicts that kube-apiserver has given with the same mock issuer. */
class RecordedTokensTest {
    private static final String TABLE = "tokens.txt";
    private static final String REFUSED = "refused";
    private static final String JANE = "{$VALID,\"sub\":\"jane\"}";

    @TempDir
    private Path directory;
    private MockIssuer issuer;
    private Path file;

    @BeforeEach
    void start() throws Exception {
        issuer = new MockIssuer();
        file = Files.writeString(directory.resolve("issuers.yaml"),
                issuer.configuration(RecordedCase.resource(getClass(), "issuers.yaml")));
    }

    @AfterEach
    void stop() {
        issuer.close();
    }

    private String token(RecordedCase one) {
        List<String> columns = one.columns();
        if (columns.get(1).endsWith(" rotated")) {
            issuer.rotate(columns.get(0));
        }
        String token = issuer.token(columns.get(0), columns.get(1), columns.get(2), columns.get(3));
        return columns.size() > 4 ? token + columns.get(4) : token;
    }

    private static String verdict(@Nullable User user) {
        return user == null
                ? REFUSED
                : "user=" + user.name() + " uid=" + user.uid() + " groups=" + user.groups() + " extra="
                        + new TreeMap<>(user.extra());
    }

    private static @Nullable User user(Authenticator authenticator, String token) {
        User user = authenticator.authenticate(new Authenticator.Credentials(List.of(), token));
        return user == null ? null : user.authenticated();
    }

    private Authenticator ours() throws IOException {
        return AuthenticationConfiguration.read(file, List.of(), InstantSource.system())
                .authenticator(new SimpleMeterRegistry());
    }

    @Test
    void tokensGetTheRecordedVerdicts() throws IOException {
        Authenticator ours = ours();
        List<RecordedCase> cases = RecordedCase.read(getClass(), TABLE);

        assertSoftly(softly -> cases.forEach(
                one -> softly.assertThat(verdict(user(ours, token(one)))).as(one.input()).isEqualTo(one.verdict())));
    }

    @Test
    @Tag("peers")
    void theVerdictsAreThoseOfKubeApiserver() throws Exception {
        try (RealApiServer real = new RealApiServer(directory)) {
            assertThat(real.start("--authentication-config=" + file)).as(real.log()).isTrue();
            // It discovers issuers in the background, that of distributed claims when it first needs it.
            for (RecordedCase one : RecordedCase.read(getClass(), TABLE)) {
                if (one.input().contains("\"sub\":\"first\"")) {
                    Await.until(one.input(), () -> real.review(token(one)).statusCode() == 201);
                }
            }
            RecordedCase.record(getClass(), TABLE, one -> verdict(reviewed(real.review(token(one)))));
        }
    }

    private static @Nullable User reviewed(HttpResponse<String> response) {
        if (response.statusCode() == 401) {
            return null;
        }
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        JsonNode user = JsonMapper.shared().readTree(response.body()).path("status").path("userInfo");
        Map<String, List<String>> extra = new TreeMap<>();
        user.path("extra").forEachEntry((key, values) -> extra.put(key, texts(values)));
        return new User(user.path("username").asString(""), user.path("uid").asString(""), texts(user.path("groups")),
                extra);
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).toList();
    }

    @Test
    void flagsDescribeAnIssuer() throws IOException {
        Path authorities = Files.writeString(directory.resolve("ca.crt"),
                JsonMapper.shared().readTree(issuer.configuration("$CA")).asString());
        String url = issuer.configuration("$BASE/sub");
        Authenticator flags = AuthenticationConfiguration.of(new AuthenticationConfiguration.Flags(url, "app",
                authorities, "sub", "", "teams", "t:", Map.of("hd", "ours"), List.of("RS256")), List.of(),
                InstantSource.system()).authenticator(new SimpleMeterRegistry());
        String claims = "{$VALID,\"sub\":\"jane\",\"teams\":\"red\",\"hd\":\"ours\"}";

        assertThat(user(flags, issuer.token("sub", "RS256 rsa", "", claims)))
                .isEqualTo(new User(url + "#jane", "", List.of("t:red"), Map.of()).authenticated());
        assertThat(user(flags, issuer.token("sub", "ES256 ec", "", claims))).isNull();
        assertThat(user(flags, issuer.token("sub", "RS256 rsa", "", JANE))).isNull();
    }

    @Test
    void forgedTokensShareTheirFetchesOfKeys() throws Exception {
        Authenticator ours = ours();
        String forged = issuer.token("sub", "ES256 new", "", JANE);
        List<Future<@Nullable User>> users = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 200; i++) {
                users.add(threads.submit(() -> user(ours, forged)));
            }
        }

        assertThat(users).allSatisfy(user -> assertThat(user.resultNow()).isNull());
        assertThat(issuer.keyFetches()).isBetween(1, 50);
    }
}
