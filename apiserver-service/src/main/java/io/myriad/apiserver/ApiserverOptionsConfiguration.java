package io.myriad.apiserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.ApiserverOptions.EndpointReconciler;
import io.myriad.apiserver.allocation.AddressRange;
import io.myriad.apiserver.audit.AuditOptions;
import io.myriad.apiserver.properties.AdmissionProperties;
import io.myriad.apiserver.properties.ApiProperties;
import io.myriad.apiserver.properties.ProxyProperties;
import io.myriad.apiserver.properties.ServingProperties;
import io.myriad.apiserver.properties.StoreProperties;
import io.myriad.apiserver.proxy.KubeletClientConfig;
import io.myriad.certificates.PemKeys;
import io.myriad.flags.FlagValues;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;
import io.myriad.metrics.BuildInfo;
import io.myriad.starter.flags.PropertyConversion;
import io.myriad.starter.flags.TlsFlags;

import static io.myriad.flags.FlagValues.require;

/** Converts the configuration properties into the options of the API server, which do not depend on Spring. */
@Configuration(proxyBeanMethods = false)
@Import({PropertyConversion.class, AuditOptionsConfiguration.class, AuthenticationOptionsConfiguration.class})
@EnableConfigurationProperties({AdmissionProperties.class, ApiProperties.class, ProxyProperties.class,
        ServingProperties.class, StoreProperties.class})
final class ApiserverOptionsConfiguration {
    private final ApiProperties api;
    private final AdmissionProperties admission;
    private final ProxyProperties proxy;

    ApiserverOptionsConfiguration(ApiProperties api, AdmissionProperties admission, ProxyProperties proxy) {
        this.api = api;
        this.admission = admission;
        this.proxy = proxy;
    }

    @Bean
    BuildInfo buildInfo(ApiserverOptions options) {
        return BuildInfo.read(options.features().version().gitVersion());
    }

    @Bean
    ApiserverOptions apiserverOptions(StoreProperties store, ServingProperties serving,
            ApiserverOptions.Authentication authentication, ApiserverOptions.Authorization authorization,
            AuditOptions audit,
            Flags flags) {
        Features features = Features.ofFlags(api.emulatedVersion(), api.featureGates());
        require(!features.isEnabled(Feature.SEPARATE_FRONT_PROXY_AUTHORITY) || !everyClientIsAProxy(authentication),
                "--requestheader-allowed-names", "must be set if --requestheader-client-ca-file and --client-ca-file"
                        + " share a certificate, or every client could name any user in its headers");
        return new ApiserverOptions(store(store), serving(serving), authentication,
                authorization,
                new ApiserverOptions.Admission(admission.enableAdmissionPlugins(), admission.disableAdmissionPlugins(),
                        admission.allowPrivileged(), admission.defaultNotReadyTolerationSeconds(),
                        admission.defaultUnreachableTolerationSeconds(), admission.admissionControlConfigFile()),
                services(),
                new ApiserverOptions.Api(api.eventTtl(), runtimeConfig(),
                        api.endpointReconcilerType().equals("lease")
                                ? EndpointReconciler.LEASE
                                : EndpointReconciler.NONE,
                        api.bootstrapObjects(), api.isolated()),
                features, api.v(), audit,
                new KubeletClientConfig(proxy.kubeletCertificateAuthority(), proxy.kubeletClientCertificate(),
                        proxy.kubeletClientKey(), proxy.kubeletTimeout(), proxy.kubeletPreferredAddressTypes()),
                new ApiserverOptions.Aggregation(proxy.proxyClientCertFile(), proxy.proxyClientKeyFile(),
                        proxy.simulatedMetrics()),
                flags::shown);
    }

    private static boolean everyClientIsAProxy(ApiserverOptions.Authentication authentication) {
        ApiserverOptions.FrontProxy proxy = authentication.frontProxy();
        Path clients = authentication.clientCaFile();
        try {
            return proxy != null && clients != null && proxy.allowedNames().isEmpty() && !Collections
                    .disjoint(PemKeys.readCertificates(clients), PemKeys.readCertificates(proxy.clientCaFile()));
        } catch (IOException e) {
            return false; // The server reports an unusable file when it loads its certificates.
        }
    }

    private static ApiserverOptions.Store store(StoreProperties store) {
        boolean managed = store.encryptionProviderConfig() == null && store.managedEncryptionConfig() != null;
        return new ApiserverOptions.Store(store.etcdServers().stream().map(url -> uri("--etcd-servers", url)).toList(),
                overrides(store.etcdServersOverrides()), store.etcdCafile(), store.etcdCertfile(), store.etcdKeyfile(),
                prefix(store.etcdPrefix()), store.etcdCompactionInterval(), store.storageInitializationTimeout(),
                managed ? store.managedEncryptionConfig() : store.encryptionProviderConfig(),
                managed || store.encryptionProviderConfigAutomaticReload());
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
            for (String server : override.substring(hash + 1).split(";", 0)) {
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
            throw InvalidFlagException.expecting(flag, text, FlagValues.URL);
        }
    }

    private static ApiserverOptions.Serving serving(ServingProperties serving) {
        InetAddress bind = address("--bind-address", serving.bindAddress());
        InetAddress advertised = serving.advertiseAddress().isEmpty()
                ? bind
                : address("--advertise-address", serving.advertiseAddress());
        return new ApiserverOptions.Serving(bind, serving.securePort(),
                HostAddress.advertised(advertised, HostAddress.ROUTES),
                serving.advertisePort() == 0 ? serving.securePort() : serving.advertisePort(), serving.advertiseHost(),
                serving.tlsCertFile(),
                serving.tlsPrivateKeyFile(), namedCertificates(serving.tlsSniCertKey()),
                TlsFlags.rules(serving.tlsMinVersion(), serving.tlsCipherSuites()), Path.of(serving.certDir()),
                serving.maxRequestsInflight(), serving.maxMutatingRequestsInflight(),
                serving.enablePriorityAndFairness(),
                serving.requestTimeout(), Duration.ofSeconds(serving.minRequestTimeout()), serving.goawayChance(),
                serving.http2MaxStreamsPerConnection(), serving.shutdownDelayDuration(), serving.writeOrderNodeLevels(),
                serving.writeOrderControllerLevels());
    }

    private static List<ApiserverOptions.NamedCertificate> namedCertificates(List<String> values) {
        List<ApiserverOptions.NamedCertificate> certificates = new ArrayList<>();
        for (String given : values) {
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

    private ApiserverOptions.Services services() {
        String addresses = api.serviceClusterIpRange();
        try {
            AddressRange.parseAll(addresses);
        } catch (IllegalArgumentException e) {
            throw new InvalidFlagException("--service-cluster-ip-range: " + e.getMessage());
        }
        String ports = api.serviceNodePortRange();
        int dash = ports.indexOf('-');
        try {
            int first = Integer.parseInt(ports.substring(0, Math.max(dash, 0)));
            int last = Integer.parseInt(ports.substring(dash + 1));
            require(first > 0 && first <= last && last <= 65535, "--service-node-port-range",
                    "must be FIRST-LAST, both between 1 and 65535");
            return new ApiserverOptions.Services(addresses, first, last);
        } catch (NumberFormatException e) {
            throw new InvalidFlagException("--service-node-port-range: must be FIRST-LAST");
        }
    }

    /** Accepts the former names of the core group. */
    private Map<String, Boolean> runtimeConfig() {
        Map<String, Boolean> switches = new LinkedHashMap<>();
        switches("--runtime-config", api.runtimeConfig()).forEach((key, on) -> {
            if (!key.equals("api/legacy")) {
                switches.put(key.equals("api/v1") ? "v1" : key, on);
            }
        });
        return Map.copyOf(switches);
    }

    private static Map<String, Boolean> switches(String flag, List<String> pairs) {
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

    private static InetAddress address(String flag, String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException _) {
            if (text.equals("localhost")) {
                try {
                    return InetAddress.getByName(text);
                } catch (UnknownHostException e) {
                    throw new InvalidFlagException(flag + ": " + e.getMessage());
                }
            }
            throw InvalidFlagException.expecting(flag, text, "an IP address");
        }
    }
}
