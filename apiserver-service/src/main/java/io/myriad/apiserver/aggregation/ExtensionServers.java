package io.myriad.apiserver.aggregation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.client.Endpoint;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.client.TlsContexts;
import io.myriad.apiserver.proxy.Backend;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.proxy.HeaderValues;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;

/**
 * Resolves routes to extension API servers. They authenticate this server by its front proxy certificate, and take the
 * user from the {@code X-Remote-*} headers. Thread-safe.
 */
public final class ExtensionServers {
    private final ServiceAddresses services;
    private final TlsContexts contexts;
    private final BackendClient client;

    /** @param contexts TLS contexts with the front proxy client certificate */
    public ExtensionServers(ServiceAddresses services, TlsContexts contexts, BackendClient client) {
        this.services = services;
        this.contexts = contexts;
        this.client = client;
    }

    /** Returns the client that pools the connections to extension servers. */
    public BackendClient client() {
        return client;
    }

    /**
     * Returns the route for proxying a user's request.
     *
     * @throws IOException if the Service has no endpoint, or the user's identity cannot be sent in headers
     */
    public Route route(ExtensionApi api, User user, RequestTarget target) throws IOException {
        Endpoint.Service server = api.server();
        InetSocketAddress address = services.find(server);
        Backend backend = new Backend(address, server.host(),
                contexts.of(new TlsContexts.Server(server.host(), server.authorities(), api.verified())),
                Backend.CONNECT_TIMEOUT);
        HttpHeaders headers = new DefaultHttpHeaders();
        add(headers, "X-Remote-User", List.of(user.name()));
        add(headers, "X-Remote-Uid", user.uid().isEmpty() ? List.of() : List.of(user.uid()));
        add(headers, "X-Remote-Group", user.groups());
        for (Map.Entry<String, List<String>> extra : user.extra().entrySet()) {
            add(headers, "X-Remote-Extra-" + HeaderValues.escapeKey(extra.getKey()), extra.getValue());
        }
        return new Route(backend, target, headers);
    }

    private static void add(HttpHeaders headers, String name, List<String> values) throws IOException {
        for (String value : values) {
            headers.add(name, HeaderValues.encode(name, value));
        }
    }
}
