package io.myriad.starter.flags;

import java.util.List;
import java.util.stream.Stream;

import io.myriad.certificates.CipherSuites;
import io.myriad.certificates.TlsRules;
import io.myriad.flags.InvalidFlagException;

/**
 * The flags {@code --tls-min-version} and {@code --tls-cipher-suites} of Kubernetes. They may allow old versions and
 * insecure suites, as hardening guides do, but a server never offers these.
 */
public final class TlsFlags {
    private static final String SUITES = "--tls-cipher-suites";
    private static final TlsRules ONLY_TLS_1_3 = new TlsRules(List.of("TLSv1.3"), List.of());

    private TlsFlags() {}

    /** Returns the rules that the values of the flags give. */
    public static TlsRules rules(String minVersion, List<String> suites) {
        List<String> ofTls12 = ofTls12(suites);
        return switch (minVersion) {
            case "VersionTLS13" -> ONLY_TLS_1_3;
            case "", "VersionTLS10", "VersionTLS11", "VersionTLS12" -> {
                if (suites.isEmpty()) {
                    yield TlsRules.DEFAULT;
                }
                yield ofTls12.isEmpty()
                        ? ONLY_TLS_1_3
                        : new TlsRules(TlsRules.DEFAULT.protocols(),
                                Stream.concat(CipherSuites.ofTls13().stream(), ofTls12.stream()).toList());
            }
            default -> throw InvalidFlagException.expecting("--tls-min-version", minVersion,
                    "VersionTLS12 or VersionTLS13");
        };
    }

    private static List<String> ofTls12(List<String> suites) {
        for (String suite : suites) {
            if (CipherSuites.kindOf(suite) == CipherSuites.Kind.UNKNOWN) {
                throw InvalidFlagException.expecting(SUITES, suite,
                        "a name such as TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
            }
        }
        if (!suites.isEmpty()
                && suites.stream().map(CipherSuites::kindOf).allMatch(CipherSuites.Kind.INSECURE::equals)) {
            throw InvalidFlagException.expecting(SUITES, String.join(",", suites), "at least one secure suite");
        }
        return suites.stream().filter(suite -> CipherSuites.kindOf(suite) == CipherSuites.Kind.TLS_1_2)
                .map(CipherSuites::standardName).distinct().toList();
    }
}
