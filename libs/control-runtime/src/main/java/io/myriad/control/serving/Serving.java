package io.myriad.control.serving;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Where and how a component serves.
 *
 * @param address
 *            where to listen, such as {@code 127.0.0.1}
 * @param port
 *            the port, 0 for any
 * @param certificate
 *            a PEM file; null for a self-signed certificate, which is made in the background
 * @param key
 *            its private key
 * @param clientAuthorities
 *            a PEM file with who vouches for the certificates of clients; null: clients need a token
 * @param flags
 *            all flags with their values, to be shown
 */
public record Serving(String address, int port, @Nullable Path certificate, @Nullable Path key,
        @Nullable Path clientAuthorities, Supplier<Map<String, String>> flags) {
    /** A component that has no command line. */
    public Serving(String address, int port, @Nullable Path certificate, @Nullable Path key,
            @Nullable Path clientAuthorities) {
        this(address, port, certificate, key, clientAuthorities, Map::of);
    }
}
