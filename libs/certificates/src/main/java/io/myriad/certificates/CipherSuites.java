package io.myriad.certificates;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The names of cipher suites in the flags of etcd and Kubernetes, which are Go's. */
public final class CipherSuites {
    /** The kinds of names. As in Go, only the suites of TLS 1.2 can be chosen. */
    public enum Kind {
        TLS_1_3, TLS_1_2, INSECURE, UNKNOWN
    }

    private static final Set<String> OF_TLS_1_3 = Set.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256");
    private static final Set<String> OF_TLS_1_2 = Set.of("TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");
    /** The cipher suites that Go lists as insecure and that Java no longer supports. */
    private static final Set<String> INSECURE = Set.of("TLS_RSA_WITH_RC4_128_SHA", "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA", "TLS_RSA_WITH_AES_256_CBC_SHA", "TLS_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_RSA_WITH_AES_128_GCM_SHA256", "TLS_RSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
            "TLS_ECDHE_RSA_WITH_RC4_128_SHA", "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256");
    private static final Map<String, String> OLD_NAMES = Map.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");

    private CipherSuites() {}

    /** Returns the name that Java has for a suite. */
    public static String standardName(String name) {
        return OLD_NAMES.getOrDefault(name, name);
    }

    public static Kind kindOf(String name) {
        if (OF_TLS_1_3.contains(name)) {
            return Kind.TLS_1_3;
        }
        if (OF_TLS_1_2.contains(standardName(name))) {
            return Kind.TLS_1_2;
        }
        return INSECURE.contains(name) ? Kind.INSECURE : Kind.UNKNOWN;
    }

    /** Returns all suites of TLS 1.3. */
    public static List<String> ofTls13() {
        return OF_TLS_1_3.stream().sorted().toList();
    }
}
