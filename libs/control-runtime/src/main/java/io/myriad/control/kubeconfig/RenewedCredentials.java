package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.certificates.CredentialChain;
import io.myriad.control.client.Credentials;

/**
 * Caches the credentials of a plugin or provider, and renews them when they expire or are rejected. If that fails, the
 * old ones stay in use and the caller gets the server's 401. Thread-safe.
 */
final class RenewedCredentials implements Credentials.Renewal {
    private static final Logger log = LoggerFactory.getLogger(RenewedCredentials.class);
    /** The minimum interval between renewals that fail or return expired credentials. */
    private static final Duration INTERVAL_MIN = Duration.ofSeconds(5);
    /** The number of renewals after a 401 that may follow each other at once; after that, one per interval. */
    private static final int BURST_MAX = 10;

    /** A token, a certificate or both. */
    record Issued(@Nullable String token, @Nullable CredentialChain identity, Instant expiration) {
        Issued until(Instant end) {
            return new Issued(token, identity, end);
        }
    }

    /** Obtains credentials; called by one thread at a time. */
    interface Issuer {
        Issued issue() throws IOException;
    }

    private final Issuer issuer;
    private final InstantSource clock;
    private volatile Issued issued;
    private Instant burstRefilled = Instant.MIN;

    /** Obtains the first credentials. */
    RenewedCredentials(Issuer issuer, InstantSource clock) throws IOException {
        this.issuer = issuer;
        this.clock = clock;
        this.issued = issue();
    }

    @Nullable
    String token() {
        return current().token;
    }

    @Nullable
    CredentialChain identity() {
        return current().identity;
    }

    private Issued current() {
        if (isExpired()) {
            synchronized (this) {
                if (isExpired()) {
                    replace();
                }
            }
        }
        return issued;
    }

    private boolean isExpired() { return !clock.instant().isBefore(issued.expiration); }

    @Override
    public synchronized void renew(@Nullable String rejectedToken, @Nullable CredentialChain rejectedIdentity) {
        Instant now = clock.instant();
        if (Objects.equals(rejectedToken, issued.token) && Objects.equals(rejectedIdentity, issued.identity)
                && !burstRefilled.isAfter(now.plus(INTERVAL_MIN.multipliedBy(BURST_MAX - 1)))) {
            burstRefilled = (burstRefilled.isAfter(now) ? burstRefilled : now).plus(INTERVAL_MIN);
            replace();
        }
    }

    private void replace() {
        try {
            issued = issue();
        } catch (IOException | IllegalArgumentException e) {
            log.warn("Failed to renew credentials: {}", e.getMessage());
            issued = issued.until(clock.instant().plus(INTERVAL_MIN));
            burstRefilled = clock.instant().plus(INTERVAL_MIN.multipliedBy(BURST_MAX));
        }
    }

    private Issued issue() throws IOException {
        Issued fresh = issuer.issue();
        Instant now = clock.instant();
        return fresh.expiration.isAfter(now) ? fresh : fresh.until(now.plus(INTERVAL_MIN));
    }
}
