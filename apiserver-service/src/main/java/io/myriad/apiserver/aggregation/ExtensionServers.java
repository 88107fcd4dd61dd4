package io.myriad.apiserver.aggregation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.client.Endpoint;
import io.myriad.apiserver.client.HttpsClients;
import io.myriad.apiserver.client.ServiceAddresses;
import io.myriad.apiserver.client.TlsContexts;
import io.myriad.apiserver.proxy.Backend;
import io.myriad.apiserver.proxy.BackendClient;
import io.myriad.apiserver.proxy.HeaderValues;
import io.myriad.apiserver.proxy.RequestTarget;
import io.myriad.apiserver.proxy.Route;

/**
 * Finds the routes to extension servers. They know this server by its front proxy certificate, and the user by the
 * headers {@code X-Remote-*}. Thread-safe.
 */
public final class ExtensionServers {
    private final ServiceAddresses services;
    private final TlsContexts contexts;
    private final BackendClient client;

    /** @param contexts have the front proxy certificate */
    public ExtensionServers(ServiceAddresses services, TlsContexts contexts, BackendClient client) {
        this.services = services;
        this.contexts = contexts;
        this.client = client;
    }

    /** The client that has the connections to these servers. */
    public BackendClient client() {
        return client;
    }

    /**
     * The route of a user's request.
     *
     * @throws IOException when the server has no endpoint, or the user cannot be named in headers
     */
    public Route route(ExtensionApi api, User user, RequestTarget target) throws IOException {
        Endpoint.Service server = api.server();
        InetSocketAddress address = services.find(server);
        Backend backend = new Backend(address, server.host(),
                contexts.of(new HttpsClients.Server(server.host(), server.authorities(), api.verified())),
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
