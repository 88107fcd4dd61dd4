package io.myriad.store;

import java.util.ArrayList;
import java.util.List;

import io.myriad.certificates.CipherSuites;
import io.myriad.certificates.TlsRules;
import io.myriad.flags.InvalidFlagException;

/** The flags for TLS versions and cipher suites, with etcd's values, rules and error texts. */
final class EtcdTlsFlags {
    private static final String TLS_1_2 = "TLS1.2";
    private static final String TLS_1_3 = "TLS1.3";

    private EtcdTlsFlags() {}

    /**
     * Parses the values of etcd's flags.
     *
     * @param maxVersion empty for the newest
     * @param suites comma-separated; empty for the defaults
     */
    static TlsRules rules(String minVersion, String maxVersion, String suites) {
        checkVersion(minVersion);
        checkVersion(maxVersion);
        String from = minVersion.isEmpty() ? TLS_1_2 : minVersion;
        String to = maxVersion.isEmpty() ? TLS_1_3 : maxVersion;
        if (from.equals(TLS_1_3) && to.equals(TLS_1_2)) {
            throw new InvalidFlagException("min version (" + from + ") is greater than max version (" + to + ")");
        }
        if (from.equals(TLS_1_3) && !suites.isEmpty()) {
            throw new InvalidFlagException("cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        List<String> protocols = new ArrayList<>();
        if (to.equals(TLS_1_3)) {
            protocols.add("TLSv1.3");
        }
        if (from.equals(TLS_1_2)) {
            protocols.add("TLSv1.2");
        }
        return new TlsRules(List.copyOf(protocols), suites.isEmpty() ? List.of() : ciphers(suites, protocols));
    }

    private static void checkVersion(String version) {
        if (!version.isEmpty() && !version.equals(TLS_1_2) && !version.equals(TLS_1_3)) {
            throw new InvalidFlagException(
                    "unexpected TLS version \"" + version + "\" (must be one of: TLS1.2, TLS1.3)");
        }
    }

    private static List<String> ciphers(String suites, List<String> protocols) {
        List<String> ciphers = new ArrayList<>();
        for (String each : suites.split(",", -1)) {
            switch (CipherSuites.kindOf(each)) {
                case TLS_1_2 -> ciphers.add(CipherSuites.standardName(each));
                case TLS_1_3 -> {}
                case INSECURE -> throw new InvalidFlagException(
                        "insecure TLS cipher suite \"" + each + "\" is not supported");
                case UNKNOWN -> throw new InvalidFlagException("unexpected TLS cipher suite \"" + each + "\"");
            }
        }
        if (protocols.contains("TLSv1.3")) {
            ciphers.addAll(CipherSuites.ofTls13());
        }
        return List.copyOf(ciphers);
    }
}
