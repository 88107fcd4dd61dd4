package io.myriad.local.cluster;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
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

    /**
     * Creates a client that tries each server once. It prefers the emergency credential, which depends on no binding,
     * and does not use a kubeconfig file, which users may edit.
     */
    public static ApiClient of(Pki pki, List<String> servers) throws IOException {
        return of(pki, Files.exists(pki.key(Pki.Identity.SUPER_ADMIN)) ? Pki.Identity.SUPER_ADMIN : Pki.Identity.ADMIN,
                servers);
    }

    /** Creates such a client for a certain identity. */
    public static ApiClient of(Pki pki, Pki.Identity identity, List<String> servers) throws IOException {
        CredentialChain admin = CredentialChain.of(pki.credential(identity));
        TrustManager trust = TrustedAuthorities.read(pki.certificate(Pki.Authority.CLUSTER));
        Credentials credentials = new Credentials(() -> admin, trust, () -> null);
        return ApiClient.create(ClientOptions.of(servers.stream().map(URI::create).toList(), credentials, USER_AGENT)
                .withConnections(1).withRetriesMax(servers.size() - 1), new CompositeMeterRegistry());
    }
}
