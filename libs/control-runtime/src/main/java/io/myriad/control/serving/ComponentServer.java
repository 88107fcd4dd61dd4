package io.myriad.control.serving;

import java.io.IOException;

/** Serves {@link ComponentPages} over TLS, like the secure port of upstream's components. */
public final class ComponentServer implements AutoCloseable {
    private final SecurePort server = new SecurePort("component", 1);

    private ComponentServer() {}

    /**
     * Starts the server.
     *
     * @param serving the address and TLS settings
     * @throws IOException if the port cannot be bound or the TLS files cannot be read; the message says which
     */
    public static ComponentServer start(Serving serving, ComponentPages pages) throws IOException {
        ComponentServer component = new ComponentServer();
        component.server.listen(serving, exchange -> {
            exchange.query(); // rejects a malformed query
            ComponentPages.Page page = pages.find(exchange.asked());
            exchange.answer(page == null ? ComponentPages.Page.text(404, "404 page not found\n") : page);
        });
        return component;
    }

    /** Returns the bound port. */
    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
    }
}
