package io.myriad.apiserver;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.ApiserverOptions.AuthorizationMode;
import io.myriad.apiserver.ApiserverOptions.EndpointReconciler;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.proxy.KubeletClientConfig;
import io.myriad.flags.FlagTable;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.management.ServiceOptions;

/**
 * Reads kube-apiserver's flags, which are in {@code flags.txt}, into {@link ApiserverOptions}. A flag that is wrong, unknown, or not supported here ends in {@link InvalidFlagException} with one
 * line that names it.
 */
final class ApiserverFlags {
    static final FlagTable TABLE = FlagTable.of(ApiserverFlags.class, "kube-apiserver", "Serves the Kubernetes API.");

    private ApiserverFlags() {}

    /** Reads a command line. */
    static ApiserverOptions parse(String... arguments) {
        return read(TABLE.parse(arguments));
    }

    static ApiserverOptions read(Flags flags) {
        FeatureGates.check(flags.list("--feature-gates"));
        return new ApiserverOptions(store(flags), serving(flags), authentication(flags), authorization(flags),
                admission(flags), services(flags), api(flags),
                flags.integer("--v", Integer.MIN_VALUE, Integer.MAX_VALUE),
                AuditFlags.read(flags), kubelets(flags), aggregation(flags), ServiceOptions.of(flags), flags::shown);
    }

    private static ApiserverOptions.Store store(Flags flags) {
        flags.requireBoth("--etcd-certfile", "--etcd-keyfile");
        List<URI> servers = flags.list("--etcd-servers").stream().map(url -> uri("--etcd-servers", url)).toList();
        require(!servers.isEmpty(), "--etcd-servers", "must be specified");
        return new ApiserverOptions.Store(servers, overrides(flags.list("--etcd-servers-overrides")),
                flags.file("--etcd-cafile"), flags.file("--etcd-certfile"), flags.file("--etcd-keyfile"),
                prefix(flags.text("--etcd-prefix")), flags.duration("--etcd-compaction-interval"),
                flags.duration("--storage-initialization-timeout"), flags.file("--encryption-provider-config"),
                flags.isOn("--encryption-provider-config-automatic-reload"));
    }

    private static String prefix(String given) {
        String slashed = given.startsWith("/") ? given : "/" + given;
        return slashed.endsWith("/") ? slashed.substring(0, slashed.length() - 1) : slashed;
    }

    private static Map<String, List<URI>> overrides(List<String> overrides) {
        Map<String, List<URI>> result = new LinkedHashMap<>();
        for (String override : overrides) {
            int hash = override.indexOf('#');
            require(hash > 0 && override.indexOf('/') >= 0 && override.indexOf('/') < hash, "--etcd-servers-overrides",
                    "must be GROUP/RESOURCE#URL;URL: " + override);
            List<URI> servers = new ArrayList<>();
            for (String server : override.substring(hash + 1).split(";")) {
                servers.add(uri("--etcd-servers-overrides", server));
            }
            result.put(override.substring(0, hash), List.copyOf(servers));
        }
        return Map.copyOf(result);
    }

    private static URI uri(String flag, String text) {
        try {
            return URI.create(text);
        } catch (IllegalArgumentException e) {
            throw InvalidFlagException.expecting(flag, text, Flags.URL);
        }
    }

    private static ApiserverOptions.Serving serving(Flags flags) {
        flags.requireBoth("--tls-cert-file", "--tls-private-key-file");
        InetAddress bind = address("--bind-address", flags.text("--bind-address"));
        String advertised = flags.text("--advertise-address");
        int port = flags.port("--secure-port");
        int advertisedPort = flags.port("--advertise-port");
        double goAwayChance = flags.decimal("--goaway-chance");
        require(goAwayChance <= 0.02, "--goaway-chance", "must be between 0 and 0.02");
        return new ApiserverOptions.Serving(bind, port,
                HostAddress.advertised(advertised.isEmpty() ? bind : address("--advertise-address", advertised),
                        HostAddress.ROUTES),
                advertisedPort == 0 ? port : advertisedPort,
                flags.file("--tls-cert-file"), flags.file("--tls-private-key-file"), namedCertificates(flags),
                Path.of(flags.text("--cert-dir")),
                positive(flags, "--max-requests-inflight"), positive(flags, "--max-mutating-requests-inflight"),
                flags.isOn("--enable-priority-and-fairness"),
                period(flags, "--request-timeout"), Duration.ofSeconds(positive(flags, "--min-request-timeout")),
                goAwayChance, positive(flags, "--http2-max-streams-per-connection"),
                flags.duration("--shutdown-delay-duration"));
    }

    private static List<ApiserverOptions.NamedCertificate> namedCertificates(Flags flags) {
        List<ApiserverOptions.NamedCertificate> certificates = new ArrayList<>();
        for (String given : flags.all("--tls-sni-cert-key")) {
            String[] parts = given.split(":", 2);
            String[] files = parts[0].split(",", -1);
            List<String> names = parts.length == 1
                    ? List.of()
                    : Arrays.stream(parts[1].split(",")).map(String::strip).toList();
            require(files.length == 2 && !names.contains(""), "--tls-sni-cert-key",
                    "must be CERTIFICATE,KEY or CERTIFICATE,KEY:NAME,NAME: " + given);
            certificates.add(new ApiserverOptions.NamedCertificate(Path.of(files[0].strip()), Path.of(files[1].strip()),
                    names));
        }
        return List.copyOf(certificates);
    }

    private static ApiserverOptions.Authentication authentication(Flags flags) {
        List<String> issuers = flags.all("--service-account-issuer");
        Path signingKey = flags.file("--service-account-signing-key-file");
        require(signingKey == null || !issuers.isEmpty(), "--service-account-signing-key-file",
                "needs --service-account-issuer");
        Duration longest = flags.duration("--service-account-max-token-expiration");
        require(longest.isZero() || longest.compareTo(Duration.ofHours(1)) >= 0 && longest.toSeconds() <= 1L << 32,
                "--service-account-max-token-expiration", "must be between 1h and 2^32 seconds");
        List<Path> keys = flags.all("--service-account-key-file").stream().map(Path::of).toList();
        List<String> audiences = flags.list("--api-audiences");
        String keysAt = flags.text("--service-account-jwks-uri");
        Path configuration = flags.file("--authentication-config");
        var oidc = OidcFlags.read(flags);
        require(configuration == null || oidc == null, "--authentication-config",
                "has the place of the --oidc-* flags; give one of them");
        // Where everything is allowed, an anonymous user would be an administrator.
        boolean anonymous = flags.isOn("--anonymous-auth")
                && !authorization(flags).contains(AuthorizationMode.ALWAYS_ALLOW);
        return new ApiserverOptions.Authentication(anonymous,
                configuration != null && flags.isGiven("--anonymous-auth"), flags.file("--client-ca-file"),
                flags.file("--token-auth-file"), issuers,
                keys.isEmpty() && signingKey != null ? List.of(signingKey) : keys, signingKey,
                audiences.isEmpty() ? issuers : audiences, keysAt.isEmpty() ? null : keysAt, longest,
                flags.isOn("--service-account-extend-token-expiration"), frontProxy(flags),
                flags.isOn("--enable-bootstrap-token-auth"), configuration, oidc);
    }

    private static ApiserverOptions.@Nullable FrontProxy frontProxy(Flags flags) {
        List<String> userHeaders = flags.list("--requestheader-username-headers");
        List<String> names = flags.list("--requestheader-allowed-names");
        List<String> uidHeaders = flags.list("--requestheader-uid-headers");
        List<String> groupHeaders = flags.list("--requestheader-group-headers");
        List<String> extraPrefixes = flags.list("--requestheader-extra-headers-prefix");
        Path authorities = flags.file("--requestheader-client-ca-file");
        if (authorities == null) {
            return null;
        }
        require(!userHeaders.isEmpty(), "--requestheader-client-ca-file", "needs --requestheader-username-headers");
        return new ApiserverOptions.FrontProxy(authorities, names, userHeaders, uidHeaders, groupHeaders,
                extraPrefixes);
    }

    private static List<AuthorizationMode> authorization(Flags flags) {
        List<AuthorizationMode> modes = flags.list("--authorization-mode").stream()
                .map(ApiserverFlags::authorizationMode).toList();
        require(!modes.isEmpty(), "--authorization-mode", "at least one authorizer is needed");
        return modes;
    }

    private static AuthorizationMode authorizationMode(String text) {
        for (AuthorizationMode mode : AuthorizationMode.values()) {
            if (mode.text().equals(text)) {
                return mode;
            }
        }
        throw InvalidFlagException.expecting("--authorization-mode", text, "AlwaysAllow, AlwaysDeny, Node or RBAC");
    }

    private static ApiserverOptions.Admission admission(Flags flags) {
        return new ApiserverOptions.Admission(flags.list("--enable-admission-plugins"),
                flags.list("--disable-admission-plugins"), flags.isOn("--allow-privileged"),
                flags.number("--default-not-ready-toleration-seconds", Long.MIN_VALUE, Long.MAX_VALUE),
                flags.number("--default-unreachable-toleration-seconds", Long.MIN_VALUE, Long.MAX_VALUE),
                flags.file("--admission-control-config-file"));
    }

    private static ApiserverOptions.Services services(Flags flags) {
        String addresses = flags.text("--service-cluster-ip-range");
        try {
            AddressRange.parseAll(addresses);
        } catch (IllegalArgumentException wrong) {
            throw new InvalidFlagException("--service-cluster-ip-range: " + wrong.getMessage());
        }
        String ports = flags.text("--service-node-port-range");
        int dash = ports.indexOf('-');
        try {
            int first = Integer.parseInt(ports.substring(0, Math.max(dash, 0)));
            int last = Integer.parseInt(ports.substring(dash + 1));
            require(first > 0 && first <= last && last <= 65535, "--service-node-port-range",
                    "must be FIRST-LAST, both between 1 and 65535");
            return new ApiserverOptions.Services(addresses, first, last);
        } catch (NumberFormatException wrong) {
            throw new InvalidFlagException("--service-node-port-range: must be FIRST-LAST");
        }
    }

    private static ApiserverOptions.Api api(Flags flags) {
        return new ApiserverOptions.Api(period(flags, "--event-ttl"), runtimeConfig(flags),
                flags.choice("--endpoint-reconciler-type", "lease", "none").equals("lease")
                        ? EndpointReconciler.LEASE
                        : EndpointReconciler.NONE,
                flags.file("--bootstrap-objects"));
    }

    /** The core group has had other names. */
    private static Map<String, Boolean> runtimeConfig(Flags flags) {
        Map<String, Boolean> switches = new LinkedHashMap<>();
        switches("--runtime-config", flags.list("--runtime-config")).forEach((key, on) -> {
            if (!key.equals("api/legacy")) {
                switches.put(key.equals("api/v1") ? "v1" : key, on);
            }
        });
        return Map.copyOf(switches);
    }

    static Map<String, Boolean> switches(String flag, List<String> pairs) {
        Map<String, Boolean> result = new LinkedHashMap<>();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            String value = equals < 0 ? "true" : pair.substring(equals + 1);
            require(value.isEmpty() || value.equals("true") || value.equals("false"), flag,
                    "must be KEY=true or KEY=false: " + pair);
            result.put(equals < 0 ? pair : pair.substring(0, equals), !value.equals("false"));
        }
        return result;
    }

    private static ApiserverOptions.Aggregation aggregation(Flags flags) {
        flags.requireBoth("--proxy-client-cert-file", "--proxy-client-key-file");
        return new ApiserverOptions.Aggregation(flags.file("--proxy-client-cert-file"),
                flags.file("--proxy-client-key-file"), flags.isOn("--simulated-metrics"));
    }

    private static KubeletClientConfig kubelets(Flags flags) {
        flags.requireBoth("--kubelet-client-certificate", "--kubelet-client-key");
        return new KubeletClientConfig(flags.file("--kubelet-certificate-authority"),
                flags.file("--kubelet-client-certificate"),
                flags.file("--kubelet-client-key"), flags.duration("--kubelet-timeout"),
                flags.list("--kubelet-preferred-address-types"));
    }

    private static InetAddress address(String flag, String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException notLiteral) {
            if (text.equals("localhost")) {
                try {
                    return InetAddress.getByName(text);
                } catch (UnknownHostException unknown) {
                    throw new InvalidFlagException(flag + ": " + unknown.getMessage());
                }
            }
            throw InvalidFlagException.expecting(flag, text, "an IP address");
        }
    }

    private static int positive(Flags flags, String name) {
        return flags.integer(name, 1, Integer.MAX_VALUE);
    }

    private static Duration period(Flags flags, String name) {
        Duration period = flags.duration(name);
        require(!period.isZero(), name, "must be positive");
        return period;
    }

    private static void require(boolean condition, String flag, String rule) {
        if (!condition) {
            throw new InvalidFlagException(flag + ": " + rule);
        }
    }
}
