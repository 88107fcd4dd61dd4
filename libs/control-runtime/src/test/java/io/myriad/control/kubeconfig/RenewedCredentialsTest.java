package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.time.Instant;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class RenewedCredentialsTest {
    private Instant now = Instant.EPOCH;
    private int runs;
    private boolean failing;

    private RenewedCredentials credentials() throws IOException {
        return new RenewedCredentials(() -> {
            runs++;
            if (failing) {
                throw new IOException("login cancelled");
            }
            return new RenewedCredentials.Issued("t" + runs, null, Instant.MAX);
        }, () -> now);
    }

    @Test
    void concurrentRejectionsOfOneTokenRenewItOnce() throws IOException {
        RenewedCredentials credentials = credentials();
        credentials.renew("t1", null);
        credentials.renew("t1", null);

        assertThat(credentials.token()).isEqualTo("t2");
    }

    @Test
    void limitsRenewalsIfEveryTokenIsRejected() throws IOException {
        RenewedCredentials credentials = credentials();
        for (int i = 0; i < 100; i++) {
            credentials.renew(credentials.token(), null);
        }
        assertThat(runs).isEqualTo(11);

        now = now.plusSeconds(5);
        credentials.renew(credentials.token(), null);
        assertThat(runs).isEqualTo(12);
    }

    @Test
    void keepsTheOldTokenUntilThePluginWorksAgain() throws IOException {
        RenewedCredentials credentials = credentials();
        failing = true;
        credentials.renew("t1", null);
        credentials.renew("t1", null);
        assertThat(credentials.token()).isEqualTo("t1");

        failing = false;
        now = now.plusSeconds(5);
        assertThat(credentials.token()).isEqualTo("t3");
    }
}
