package io.myriad.dashboard.web;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Locale;

import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.WebServerException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.web.reactive.function.server.HandlerStrategies;
import org.springframework.web.reactive.function.server.RouterFunctions;

import io.myriad.dashboard.properties.PageProperties;

/** Serves the page on a port of its own, so that browsers cannot reach the Actuator. */
public final class PageServer {
    private final PageProperties properties;
    private final Logins logins;
    private final String externalUrl;
    private final WebServer server;

    public PageServer(PageProperties properties, Logins logins, ApiRoutes api) throws IOException {
        this.properties = properties;
        this.logins = logins;
        // Browsers send origins in lower case, and without the default port.
        this.externalUrl = properties.externalUrl().toLowerCase(Locale.ROOT).replaceFirst("/$", "")
                .replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2");
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory(properties.port());
        factory.setAddress(InetAddress.getByName(properties.bindAddress()));
        factory.setShutdown(Shutdown.IMMEDIATE);
        this.server = factory.getWebServer(
                RouterFunctions.toHttpHandler(new SessionRoutes(logins).protect(api.routes()).and(StaticFiles.routes()),
                        HandlerStrategies.builder()
                                .webFilter(new BrowserFilter(externalUrl, StaticFiles.contentSecurityPolicy()))
                                .build()));
    }

    /** Listens, and publishes the first link. */
    public void start() throws IOException {
        try {
            server.start();
        } catch (WebServerException e) {
            throw new IOException("cannot listen on " + properties.bindAddress() + ":" + properties.port() + " ("
                    + NestedExceptionUtils.getMostSpecificCause(e).getMessage() + "); choose another --port", e);
        }
        String host = properties.bindAddress().contains(":") ? "[::1]" : "127.0.0.1";
        logins.publish(externalUrl.isEmpty() ? "http://" + host + ":" + port() : externalUrl);
    }

    int port() {
        return server.getPort();
    }

    public void stop() {
        server.stop();
    }
}
