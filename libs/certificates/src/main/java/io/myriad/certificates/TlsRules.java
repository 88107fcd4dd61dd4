package io.myriad.certificates;

import java.util.List;

/**
 * The allowed TLS versions and cipher suites.
 *
 * @param protocols the versions, as Java names them
 * @param ciphers the cipher suites, the preferred ones first; empty for the defaults
 */
public record TlsRules(List<String> protocols, List<String> ciphers) {
    public static final TlsRules DEFAULT = new TlsRules(List.of("TLSv1.3", "TLSv1.2"), List.of());
}
