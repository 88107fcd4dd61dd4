package io.myriad.apiserver;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.stereotype.Component;

import io.myriad.apiserver.http.ApiServer;
import io.myriad.apiserver.http.metrics.TopClients;

/** {@code /actuator/clients}: the costs of the largest clients, by user and user agent. */
@Component
@Endpoint(id = "clients")
public final class ClientsEndpoint {
    private final ObjectProvider<ApiServer> server;

    public ClientsEndpoint(ObjectProvider<ApiServer> server) {
        this.server = server;
    }

    /** Returns null, which is HTTP 404, if no API server runs in this process. */
    @ReadOperation
    public TopClients.@Nullable Report clients() {
        ApiServer running = server.getIfAvailable();
        return running == null ? null : running.topClients();
    }
}
