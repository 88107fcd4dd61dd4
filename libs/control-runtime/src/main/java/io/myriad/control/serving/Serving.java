package io.myriad.control.serving;

import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.version.Features;
import io.myriad.certificates.TlsRules;

/**
 * The secure serving options of a component.
 *
 * @param address the bind address, such as {@code 127.0.0.1}
 * @param port the port, or 0 for an ephemeral one
 * @param certificate the PEM file of the serving certificate, or null to generate a self-signed one
 * @param key the file of its private key
 * @param clientAuthorities the PEM file of the client CAs, or null if clients must use a token
 * @param tls the allowed versions and cipher suites
 * @param flags supplies all flag values, for {@code /flagz}
 * @param features the emulated version and its feature gates, which enable {@code /flagz} and {@code /statusz}
 */
public record Serving(String address, int port, @Nullable Path certificate, @Nullable Path key,
        @Nullable Path clientAuthorities, TlsRules tls, Supplier<Map<String, String>> flags, Features features) {
    /** Creates the options of a component without command-line flags. */
    public Serving(String address, int port, @Nullable Path certificate, @Nullable Path key,
            @Nullable Path clientAuthorities) {
        this(address, port, certificate, key, clientAuthorities, TlsRules.DEFAULT, Map::of, Features.LATEST);
    }
}
