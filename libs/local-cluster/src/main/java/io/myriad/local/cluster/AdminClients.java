package io.myriad.local.cluster;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import javax.net.ssl.TrustManager;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ClientOptions;
import io.myriad.control.client.Credentials;

/** Creates API clients that authenticate as the administrator of a cluster that this command manages. */
public final class AdminClients {
    private static final String USER_AGENT = "myriad";

    private AdminClients() {}

    /** Creates a client for all API servers of a cluster. */
    public static ApiClient of(Cluster cluster) throws IOException {
        return of(cluster.directory().pki(), cluster.apiServerUrls());
    }

    /** Creates a client that tries each server once. It does not use {@code admin.conf}, which users may edit. */
    public static ApiClient of(Pki pki, List<String> servers) throws IOException {
        CredentialChain admin = CredentialChain.of(pki.credential(Pki.Identity.ADMIN));
        TrustManager trust = TrustedAuthorities.read(pki.certificate(Pki.Authority.CLUSTER));
        Credentials credentials = new Credentials(() -> admin, trust, () -> null);
        return ApiClient.create(ClientOptions.of(servers.stream().map(URI::create).toList(), credentials, USER_AGENT)
                .withConnections(1).withRetriesMax(servers.size() - 1), new CompositeMeterRegistry());
    }
}
