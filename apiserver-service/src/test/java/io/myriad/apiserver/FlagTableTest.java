package io.myriad.apiserver;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.flags.Flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FlagTableTest {
    private static final Set<String> OWN_SECTIONS = Set.of("Myriad", "Flags of earlier versions");
    /** What this server does by default and upstream's does not. */
    private static final Map<String, String> OWN_DEFAULTS = Map.of("bind-address", "ip 127.0.0.1", "cert-dir",
            "string apiserver-certificates", "http2-max-streams-per-connection", "int 1000", "authorization-mode",
            "strings AlwaysAllow", "service-cluster-ip-range", "string 10.0.0.0/24");
    private static final String STORE = "--etcd-servers=http://127.0.0.1:1";

    @Test
    void hasEveryFlagOfUpstreamWithItsTypeAndDefault() throws IOException {
        TreeMap<String, String> upstream = new TreeMap<>();
        try (InputStream in = getClass().getResourceAsStream("kube-apiserver-flags.txt")) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .forEach(
                            part -> upstream.put(part[0], part[1] + " " + (part.length > 2 ? part[2] : zero(part[1]))));
        }
        assertThat(upstream).hasSize(170);
        TreeMap<String, String> table = new TreeMap<>();
        ApiserverFlags.TABLE.flags().stream().filter(flag -> !OWN_SECTIONS.contains(flag.section()))
                .forEach(flag -> table.put(flag.name(), flag.type() + " " + flag.byDefault()));
        upstream.putAll(OWN_DEFAULTS);
        assertThat(table).isEqualTo(upstream);
    }

    /** The help of upstream's leaves defaults out that are Go's zero values. */
    private static String zero(String type) {
        return switch (type) {
            case "bool" -> "false";
            case "int", "float", "float32", "quantity", "Level" -> "0";
            case "duration" -> "0s";
            default -> "";
        };
    }

    @Test
    void everyOptionHasAReader() {
        Set<String> read = new TreeSet<>();
        for (JavaClass reader : new ClassFileImporter().importClasses(ApiserverApplication.class,
                StorageConfiguration.class, SecurityConfiguration.class, RegistryConfiguration.class,
                ServingConfiguration.class, PostStartHooks.class, ServerAdvertisement.class, StoreCompaction.class,
                ApiserverOptions.Services.class, ClientTrust.class, RequestAuthentication.class,
                RequestAuthorization.class, ServerCertificates.class, Stores.class)) {
            reader.getMethodCallsFromSelf().forEach(call -> read.add(call.getTarget().getFullName()));
        }
        Set<String> unread = new TreeSet<>();
        for (Class<?> options : ApiserverOptions.class.getDeclaredClasses()) {
            if (options.isRecord()) {
                Arrays.stream(options.getRecordComponents()).map(RecordComponent::getName)
                        .filter(name -> !read.contains(options.getName() + "." + name + "()")).forEach(unread::add);
            }
        }
        assertThat(unread).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--storage-media-type=", "--feature-gates=", "--runtime-config=api/v1", "--profiling=false",
            "--watch-cache=false", "--etcd_prefix=/other", "--tls-min-version=VersionTLS12", "--cors-allowed-origins=",
            "--kubelet-preferred-address-types=InternalIP", "--enable-garbage-collector=T", "--vmodule=httplog=3",
            "--feature-gates=MutatingAdmissionPolicy=true", "--feature-gates=kube:WatchList=true",
            "--emulated-version=kube=1.36", "--tls-curve-preferences=[]", "--audit-log-maxage=30",
            "--enable-admission-plugins=NodeRestriction,AlwaysPullImages"})
    void takesWhatInstallersAndSuitesGive(String flag) {
        assertThat(TestOptions.parse(STORE, flag)).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"--authorization-policy-file=abac|use RBAC",
            "--tls-cipher-suites=TLS_RSA_WITH_AES_128_CBC_SHA|one secure suite",
            "--enable-garbage-collector=maybe|true or false",
            "--emulated-version=1.30|1.34 to 1.37", "--feature-gates=AllAlpha=true|AllAlpha"})
    void refusesWhatWouldHaveToChangeSomething(String flag, String reason) {
        assertThatThrownBy(() -> TestOptions.parse(STORE, flag)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(flag.substring(0, flag.indexOf('='))).hasMessageContaining(reason);
    }

    @Test
    void theHelpHasALineForEach() {
        List<String> help = ApiserverFlags.TABLE.usage().lines().map(String::strip).toList();
        for (Flag flag : ApiserverFlags.TABLE.flags()) {
            if (!flag.section().startsWith("Flags of")) {
                assertThat(help).as(flag.name()).anyMatch(line -> line.matches("(-v, )?--" + flag.name() + "\\b.*")
                        && line.contains(flag.text()));
            }
        }
    }
}
