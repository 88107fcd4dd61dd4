package io.myriad.apiserver.authentication;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.CertificateSubject;
import io.myriad.certificates.Credential;

import static org.assertj.core.api.Assertions.assertThat;

final class FormerCredentialsTest {
    private final CertificateAuthority current = CertificateAuthority.create("ca", InstantSource.system());
    private final CertificateAuthority former = CertificateAuthority.create("ca", InstantSource.system());
    private final FormerCredentials counted = new FormerCredentials(FormerCredentialsTest::identify,
            () -> List.of(current.credential().certificate(), former.credential().certificate()),
            token -> token.startsWith("old"));

    private static User identify(Authenticator.Credentials credentials) {
        String name = credentials.certificates().isEmpty()
                ? credentials.bearerToken()
                : CertificateSubject.of(credentials.certificates().getFirst()).commonName();
        return name.endsWith("invalid") ? null : new User(name, "", List.of(), Map.of());
    }

    @Test
    void countsOnlyAcceptedCredentialsOfFormerKeys() {
        for (Credential client : List.of(former.issueClient("jane", List.of()), former.issueClient("jane", List.of()),
                current.issueClient("joe", List.of()))) {
            counted.authenticate(new Authenticator.Credentials(List.of(client.certificate()), null));
        }
        Stream.of("old", "new", "old-invalid").forEach(this::present);

        assertThat(counted.requests()).isEqualTo(Map.of("jane", 2L, "old", 1L));
    }

    @Test
    void countsFurtherUsersTogether() {
        IntStream.range(0, 1_500).forEach(user -> present("old-" + user));

        assertThat(counted.requests()).hasSize(1_001).containsEntry("(others)", 500L);
    }

    private void present(String token) {
        counted.authenticate(new Authenticator.Credentials(List.of(), token));
    }
}
