package io.myriad.store;

import java.net.URI;
import java.util.List;

import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.store.properties.ListenProperties;

/**
 * The listen and advertise URLs of a member.
 *
 * @param clients for gRPC clients, and for HTTP clients unless {@code http} is set
 * @param advertised the client URLs that are published to the cluster
 * @param peers for other members
 * @param isForPeers whether {@code peers} was set explicitly, so that a cluster of one can grow
 * @param http separate URLs for HTTP clients
 * @param metrics additional URLs for health and metrics
 */
record ListenOptions(List<URI> clients, List<String> advertised, List<URI> peers, boolean isForPeers, List<URI> http,
        List<URI> metrics) {
    private static final String CLIENTS = "--listen-client-urls";
    private static final String PEERS = "--listen-peer-urls";
    private static final String HTTP = "--listen-client-http-urls";
    private static final String METRICS = "--listen-metrics-urls";

    static ListenOptions of(ListenProperties listen, Flags flags, TlsOptions tls) {
        ListenOptions options = new ListenOptions(required(CLIENTS, listen.listenClientUrls()), advertised(listen),
                required(PEERS, listen.listenPeerUrls()),
                flags.isGiven(PEERS), requirePorts(HTTP, listen.listenClientHttpUrls()),
                requirePorts(METRICS, listen.listenMetricsUrls()));
        String clientFiles = "--cert-file and --key-file, or --auto-tls";
        requireKeyPair(options.metrics, tls.clients(), METRICS, clientFiles);
        requireKeyPair(options.http, tls.clients(), HTTP, clientFiles);
        requireKeyPair(options.clients, tls.clients(), CLIENTS, clientFiles);
        requireKeyPair(options.peers, tls.peers(), PEERS, "--peer-cert-file and --peer-key-file, or --peer-auto-tls");
        return options;
    }

    private static List<String> advertised(ListenProperties listen) {
        List<URI> given = requirePorts("--advertise-client-urls", listen.advertiseClientUrls());
        return (given.isEmpty() ? listen.listenClientUrls() : given).stream().map(URI::toString).toList();
    }

    private static List<URI> required(String name, List<URI> urls) {
        if (urls.isEmpty()) {
            throw InvalidFlagException.expecting(name, "", FlagValues.URL);
        }
        return requirePorts(name, urls);
    }

    /** Requires an explicit port in each URL, as etcd does. */
    static List<URI> requirePorts(String name, List<URI> urls) {
        for (URI url : urls) {
            requirePort(name, url);
        }
        return urls;
    }

    static URI requirePort(String name, URI url) {
        if (url.getPort() < 0) {
            throw InvalidFlagException.expecting(name, url.toString(), FlagValues.URL);
        }
        return url;
    }

    private static void requireKeyPair(List<URI> urls, TlsFiles tls, String name, String needed) {
        for (URI url : urls) {
            if ("https".equals(url.getScheme()) && !tls.isConfigured()) {
                throw new InvalidFlagException(name + ": " + url + " needs " + needed);
            }
        }
    }
}
