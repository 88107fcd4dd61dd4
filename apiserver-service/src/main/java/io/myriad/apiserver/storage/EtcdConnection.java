package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContextBuilder;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.ReloadingKeyManager;
import io.myriad.certificates.TrustedAuthorities;

/**
 * The connection settings of the store: {@code --etcd-servers}, {@code --etcd-cafile}, {@code --etcd-certfile},
 * {@code --etcd-keyfile}.
 *
 * @param endpoints at least one client URL, all {@code http} or all {@code https}; or a single
 *         {@code in-process://HOST:PORT} for a store in this JVM that listens on that address
 * @param caFile the CA bundle in PEM; null for the system's CAs
 * @param certificateFile the client certificate chain in PEM, or null
 * @param keyFile the client's private key in PEM, or null
 * @param requestTimeoutMillis the request timeout, including the wait for a connection
 */
public record EtcdConnection(List<URI> endpoints, @Nullable Path caFile, @Nullable Path certificateFile,
        @Nullable Path keyFile, long requestTimeoutMillis) {
    public static final long DEFAULT_REQUEST_TIMEOUT_MILLIS = 10_000;

    /** The maximum response size, which must fit one page of a range. */
    static final int MAX_MESSAGE_BYTES = 512 << 20;

    private static final String IN_PROCESS = "in-process";
    /** The minimum keepalive interval that gRPC allows. */
    static final int KEEP_ALIVE_SECONDS = 10;
    private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 5;
    /** Without a timeout, the OS retries connecting to a vanished address for minutes. */
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    static {
        LoadBalancerRegistry.getDefaultRegistry()
                .register(new MemberBalancer.Provider(MemberBalancer.POLICY, System::nanoTime));
    }

    public EtcdConnection {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no store endpoint configured");
        }
        for (URI endpoint : endpoints) {
            boolean alone = IN_PROCESS.equals(endpoint.getScheme()) && endpoints.size() == 1;
            if (endpoint.getHost() == null || !isSecure(endpoint) && !"http".equals(endpoint.getScheme()) && !alone) {
                throw new IllegalArgumentException("invalid store endpoint: " + endpoint);
            }
            if (isSecure(endpoint) != isSecure(endpoints.getFirst())) {
                throw new IllegalArgumentException("store endpoints must all use the same scheme");
            }
        }
        if ((certificateFile == null) != (keyFile == null)) {
            throw new IllegalArgumentException("client certificate and key must be configured together");
        }
    }

    /** Returns a connection without TLS and with the default timeout. */
    public static EtcdConnection plain(URI... endpoints) {
        return new EtcdConnection(List.of(endpoints), null, null, null, DEFAULT_REQUEST_TIMEOUT_MILLIS);
    }

    private static boolean isSecure(URI endpoint) {
        return "https".equals(endpoint.getScheme());
    }

    /** Returns a name resolver for the endpoints that uses the given DNS lookup. */
    MemberAddresses addresses(MemberAddresses.Lookup lookup) {
        return new MemberAddresses(endpoints, lookup);
    }

    /**
     * Opens a channel to all endpoints. It connects lazily and reconnects as needed.
     *
     * @param balancing the name of the gRPC load balancing policy
     */
    ManagedChannel open(MemberAddresses addresses, String balancing) throws IOException {
        if (IN_PROCESS.equals(endpoints.getFirst().getScheme())) {
            return InProcessChannelBuilder.forName(endpoints.getFirst().getAuthority()).directExecutor()
                    .maxInboundMessageSize(MAX_MESSAGE_BYTES).build();
        }
        return openSockets(addresses, balancing);
    }

    @SuppressWarnings("deprecation") // sets a resolver per channel instead of registering one for the JVM
    private ManagedChannel openSockets(MemberAddresses addresses, String balancing) throws IOException {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget("etcd:///store")
                .nameResolverFactory(addresses)
                .addTransportFilter(addresses.counter())
                .defaultLoadBalancingPolicy(balancing)
                .directExecutor()
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (!isSecure(endpoints.getFirst())) {
            return builder.usePlaintext().build();
        }
        SslContextBuilder tls = GrpcSslContexts.forClient().trustManager(TrustedAuthorities.read(caFile));
        if (certificateFile != null && keyFile != null) {
            tls.keyManager(ReloadingKeyManager.read(certificateFile, keyFile));
        }
        return builder.sslContext(tls.build()).build();
    }
}
