package io.myriad.starter.actuator;

import java.net.InetAddress;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.http.server.reactive.HttpHandler;

/**
 * Serves the management port on the loopback address over plain HTTP, while Spring Boot serves it on another address
 * with TLS. Health checks inside a container and forwarded ports then need no certificate.
 */
final class LoopbackServer implements ApplicationListener<WebServerInitializedEvent>, AutoCloseable {
    private @Nullable WebServer server;

    @Override
    public synchronized void onApplicationEvent(WebServerInitializedEvent event) {
        if (event.getApplicationContext().getParent() == null) {
            NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory(event.getWebServer().getPort());
            factory.setAddress(InetAddress.getLoopbackAddress());
            factory.setShutdown(Shutdown.IMMEDIATE);
            WebServer started = factory.getWebServer(event.getApplicationContext().getBean(HttpHandler.class));
            started.start();
            server = started;
        }
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.stop();
        }
    }
}
