package io.myriad.apiserver;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.version.Features;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.audit.AuditOptions;
import io.myriad.apiserver.authentication.TokenWebhook;
import io.myriad.apiserver.authentication.oidc.AuthenticationConfiguration;
import io.myriad.apiserver.authorization.config.AuthorizationMode;
import io.myriad.apiserver.authorization.webhook.WebhookSettings;
import io.myriad.apiserver.proxy.KubeletClientConfig;
import io.myriad.certificates.TlsRules;

/**
 * The validated settings of the API server, which {@link ApiserverOptionsConfiguration} derives from its properties.
 *
 * @param store the connection to the store
 * @param serving the secure port and its limits
 * @param authentication the authenticators
 * @param authorization the authorizers
 * @param admission the admission plugins
 * @param services the cluster IP and node port ranges
 * @param api the enabled APIs and their settings
 * @param features the emulated version and its feature gates
 * @param verbosity the log verbosity; 4 logs failed requests, 6 all requests
 * @param audit the audit policy and backends
 * @param kubelets the connection to kubelets
 * @param aggregation the connection to extension API servers
 * @param flags all flags with their values, for {@code /flagz}
 */
public record ApiserverOptions(Store store, Serving serving, Authentication authentication,
        Authorization authorization, Admission admission, Services services, Api api, Features features, int verbosity,
        AuditOptions audit, KubeletClientConfig kubelets, Aggregation aggregation,
        Supplier<Map<String, String>> flags) {

    /**
     * @param servers the store's client URLs
     * @param overrides per-resource stores: {@code group/resource} to URLs
     * @param caFile the CA bundle for the store's certificate, or null
     * @param certFile the client certificate, or null
     * @param keyFile the key of {@code certFile}, or null
     * @param prefix the prefix of all keys
     * @param compactionInterval the compaction interval, zero for never
     * @param initializationTimeout the timeout for reaching the store at startup
     * @param encryption the encryption configuration file, or null
     * @param reloadsEncryption whether that file is reloaded when it changes
     */
    public record Store(List<URI> servers, Map<String, List<URI>> overrides, @Nullable Path caFile,
            @Nullable Path certFile, @Nullable Path keyFile, String prefix, Duration compactionInterval,
            Duration initializationTimeout, @Nullable Path encryption, boolean reloadsEncryption) {}

    /**
     * @param bindAddress the address to listen on
     * @param securePort the port, 0 for any free one
     * @param advertiseAddress the address advertised to the cluster
     * @param advertisePort the advertised port, 0 for the bound one
     * @param advertiseHost a DNS name whose addresses are advertised instead, or empty
     * @param certFile the serving certificate chain, or null to generate a self-signed one
     * @param keyFile the key of {@code certFile}, or null
     * @param namedCertificates the SNI certificates
     * @param tls the allowed versions and cipher suites
     * @param certDirectory the directory for the self-signed certificate
     * @param maxRequestsInFlight the limit for non-mutating requests in flight
     * @param maxMutatingRequestsInFlight the limit for mutating requests in flight
     * @param priorityAndFairness whether priority levels share the sum of both limits
     * @param requestTimeout the timeout for requests that are not long-running
     * @param minRequestTimeout the minimum timeout of a watch that specifies none; the maximum is twice that
     * @param goAwayChance the probability that an HTTP/2 request triggers a GOAWAY
     * @param maxStreams the maximum number of concurrent streams per HTTP/2 connection
     * @param shutdownDelay how long requests are still served after readiness starts failing
     * @param nodeLevels the priority levels whose writes are ordered as those of nodes
     * @param controllerLevels the priority levels whose writes are ordered as those of controllers and schedulers
     */
    public record Serving(InetAddress bindAddress, int securePort, InetAddress advertiseAddress, int advertisePort,
            String advertiseHost,
            @Nullable Path certFile, @Nullable Path keyFile, List<NamedCertificate> namedCertificates, TlsRules tls,
            Path certDirectory, int maxRequestsInFlight,
            int maxMutatingRequestsInFlight, boolean priorityAndFairness, Duration requestTimeout,
            Duration minRequestTimeout, double goAwayChance,
            int maxStreams, Duration shutdownDelay, List<String> nodeLevels, List<String> controllerLevels) {
        String advertisedHostPort() {
            return (advertiseHost.isEmpty() ? advertiseAddress.getHostAddress() : advertiseHost) + ":" + advertisePort;
        }
    }

    /**
     * @param certFile an SNI certificate chain
     * @param keyFile its private key
     * @param names the host names or local addresses that select it; the certificate's own names if empty
     */
    public record NamedCertificate(Path certFile, Path keyFile, List<String> names) {}

    /**
     * @param anonymous whether requests without credentials get the anonymous user rather than 401
     * @param anonymousGiven whether {@code --anonymous-auth} was set, which the configuration file then must not do
     * @param clientCaFile the CA bundle for client certificates, or null
     * @param tokenFile the static token file, or null
     * @param issuers the service account issuers; the first is used for new tokens
     * @param verificationKeyFiles the keys that verify service account tokens
     * @param signingKeyFile the key that signs service account tokens, or null
     * @param audiences the accepted token audiences
     * @param jwksUri the published JWKS URI, or null for this server's
     * @param maxTokenLifetime the maximum lifetime of issued tokens, zero for no limit
     * @param extendTokens whether automatically mounted tokens are extended to a year
     * @param frontProxy the request header authentication, or null
     * @param bootstrapTokens whether bootstrap tokens are accepted
     * @param configuration the authentication configuration file, or null
     * @param oidc the {@code --oidc-*} flags, or null
     * @param webhook the token webhook, or null
     */
    public record Authentication(boolean anonymous, boolean anonymousGiven,
            @Nullable Path clientCaFile, @Nullable Path tokenFile,
            List<String> issuers, List<Path> verificationKeyFiles, @Nullable Path signingKeyFile,
            List<String> audiences, @Nullable String jwksUri, Duration maxTokenLifetime, boolean extendTokens,
            @Nullable FrontProxy frontProxy, boolean bootstrapTokens, @Nullable Path configuration,
            AuthenticationConfiguration.@Nullable Flags oidc, TokenWebhook.@Nullable Settings webhook) {}

    /**
     * @param clientCaFile the CA bundle for the proxy's client certificate
     * @param allowedNames the allowed common names of that certificate, empty for any
     * @param userHeaders the headers with the user name; the first one present wins
     * @param uidHeaders the headers with the user's UID
     * @param groupHeaders the headers with the groups
     * @param extraPrefixes the prefixes of headers with extra attributes
     */
    public record FrontProxy(Path clientCaFile, List<String> allowedNames, List<String> userHeaders,
            List<String> uidHeaders, List<String> groupHeaders, List<String> extraPrefixes) {}

    /**
     * @param modes the authorizers, in order
     * @param webhook the {@code --authorization-webhook-*} flags, or null
     * @param configuration the authorization configuration file, which replaces the other settings, or null
     */
    public record Authorization(List<AuthorizationMode> modes, @Nullable WebhookSettings webhook,
            @Nullable Path configuration) {}

    /**
     * @param enabled the plugins enabled in addition to the default ones
     * @param disabled the default plugins that are disabled
     * @param privileged whether containers may be privileged
     * @param notReadySeconds the default {@code tolerationSeconds} for the not-ready taint
     * @param unreachableSeconds the default {@code tolerationSeconds} for the unreachable taint
     * @param settings the admission configuration file, or null
     */
    public record Admission(List<String> enabled, List<String> disabled, boolean privileged, long notReadySeconds,
            long unreachableSeconds, @Nullable Path settings) {}

    /**
     * @param clusterIpRange the range of cluster IPs in CIDR notation
     * @param firstNodePort the lowest node port
     * @param lastNodePort the highest node port
     */
    public record Services(String clusterIpRange, int firstNodePort, int lastNodePort) {
        List<AddressRange> ranges() {
            return AddressRange.parseAll(clusterIpRange());
        }
    }

    /** How the endpoints of the {@code kubernetes} Service are maintained. */
    public enum EndpointReconciler {
        /** Each server renews a lease, and the endpoints are the servers with an unexpired one. */
        LEASE,
        /** The endpoints are not reconciled. */
        NONE
    }

    /**
     * @param eventTtl the time to live of Events
     * @param runtimeConfig the enabled and disabled group versions and resources
     * @param endpointReconciler the reconciler of the {@code kubernetes} Service's endpoints
     * @param bootstrapObjectsFile a file with additional objects to create at startup, or null
     * @param isolated whether the server leaves alone the webhooks and other machines that objects name
     */
    public record Api(Duration eventTtl, Map<String, Boolean> runtimeConfig,
            EndpointReconciler endpointReconciler, @Nullable Path bootstrapObjectsFile, boolean isolated) {}

    /**
     * @param certificate the front proxy client certificate for extension API servers, or null
     * @param key the key of {@code certificate}, or null
     * @param simulatedMetrics whether the metrics APIs are simulated while no other server provides them
     */
    public record Aggregation(@Nullable Path certificate, @Nullable Path key, boolean simulatedMetrics) {}
}
