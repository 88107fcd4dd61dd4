package io.myriad.apiserver.authentication.oidc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.apiserver.authentication.Authenticator.Credentials;
import io.myriad.apiserver.authentication.AuthenticatorChain;
import io.myriad.apiserver.authentication.User;
import io.myriad.certificates.Reloaded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class AuthenticationFileTest {
    private static final String PROBES = "anonymous: {enabled: true, conditions: [{path: /livez}, {path: /readyz}]}";

    @TempDir
    private Path directory;

    private Path write(String fields) throws IOException {
        return Files.writeString(directory.resolve("authentication.yaml"),
                "{apiVersion: apiserver.config.k8s.io/v1, kind: AuthenticationConfiguration, " + fields + "}");
    }

    private static AuthenticationFile source(Path file, boolean anonymousFlag) {
        return new AuthenticationFile(file, List.of(), anonymousFlag, InstantSource.system());
    }

    @Test
    void onlySomePathsAreOpenToEverybody() throws IOException {
        AuthenticationConfiguration configuration = source(write(PROBES), false).read();

        assertThat(configuration.anonymous()).isNotNull();
        AuthenticatorChain chain = new AuthenticatorChain(
                List.of(configuration.authenticator(new SimpleMeterRegistry())), configuration.anonymous());
        assertThat(chain.authenticate(new Credentials(List.of(), null, "/readyz"))).isEqualTo(User.ANONYMOUS);
        assertThat(chain.authenticate(new Credentials(List.of(), null, "/readyz/etcd"))).isNull();
        assertThat(chain.authenticate(new Credentials(List.of(), null, "/api"))).isNull();
    }

    @Test
    void anonymousAccessIsSetInOnePlace() {
        assertThatIOException().isThrownBy(() -> source(write(PROBES), true).read())
                .withMessageContaining("--anonymous-auth");
    }

    @Test
    void anInvalidChangeKeepsThePreviousSettings() throws IOException {
        Path file = write(PROBES);
        List<String> warnings = new ArrayList<>();
        try (Reloaded<AuthenticationConfiguration> reloaded = Reloaded.every(Duration.ofDays(1), List.of(file),
                source(file, false), info -> {}, warnings::add)) {
            AuthenticationConfiguration first = reloaded.get();
            for (String invalid : List.of(PROBES + ", jwts: []", "anonymous: {enabled: true}")) {
                write(invalid);
                reloaded.refresh();
                assertThat(reloaded.get()).isSameAs(first);
            }
            assertThat(warnings).satisfiesExactly(warning -> assertThat(warning).contains("unknown field \"jwts\""),
                    warning -> assertThat(warning).contains("anonymous: cannot be changed"));

            write(PROBES + ", jwt: []");
            reloaded.refresh();
            assertThat(reloaded.get()).isNotSameAs(first);
        }
    }
}
