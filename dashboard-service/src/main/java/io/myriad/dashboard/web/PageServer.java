package io.myriad.dashboard.web;

import java.io.IOException;
import java.net.InetAddress;

import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.WebServerException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;

import io.myriad.dashboard.properties.PageProperties;

/** Serves the page on a port of its own, so that browsers cannot reach the Actuator. */
public final class PageServer {
    private final PageProperties properties;
    private final Logins logins;
    private final PageAddress address;
    private final WebServer server;

    public PageServer(PageProperties properties, Logins logins, ApiRoutes api) throws IOException {
        this.properties = properties;
        this.logins = logins;
        InetAddress bound = InetAddress.getByName(properties.bindAddress());
        this.address = PageAddress.of(bound, properties.externalUrl());
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory(properties.port());
        factory.setAddress(bound);
        factory.setShutdown(Shutdown.IMMEDIATE);
        this.server = factory.getWebServer(WebHttpHandlerBuilder
                .webHandler(RouterFunctions.toWebHandler(Logins.routes().and(api.routes()).and(StaticFiles.routes())))
                .filter(new PageSecurity(address, logins, StaticFiles.contentSecurityPolicy()).filter())
                .exceptionHandler(Failure::handle).build());
    }

    /** Listens, and publishes the first link. */
    public void start() throws IOException {
        try {
            server.start();
        } catch (WebServerException e) {
            throw new IOException("cannot listen on " + properties.bindAddress() + ":" + properties.port() + " ("
                    + NestedExceptionUtils.getMostSpecificCause(e).getMessage() + "); choose another --port", e);
        }
        logins.publish(address.url(port()));
    }

    int port() {
        return server.getPort();
    }

    public void stop() {
        server.stop();
    }
}
