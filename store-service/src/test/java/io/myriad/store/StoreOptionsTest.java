package io.myriad.store;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.certificates.TlsRules;
import io.myriad.flags.InvalidFlagException;
import io.myriad.store.server.options.AutoCompaction;
import io.myriad.store.server.options.CompactionPace;
import io.myriad.store.server.options.CorruptionChecks;
import io.myriad.store.server.options.TokenSettings;
import io.myriad.store.value.ValueStoreOptions;
import io.myriad.testing.PinnedFlags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Flags, variables, defaults, and the one line for each that is wrong. */
final class StoreOptionsTest {

    private static StoreOptions parse(String... arguments) {
        return parse(Map.of(), arguments);
    }

    private static StoreOptions parse(Map<String, String> environment, String... arguments) {
        return TestOptions.parse(environment, arguments);
    }

    @Test
    void flagsMeanWhatTheyAlwaysMeant() throws IOException {
        PinnedFlags.verify(StoreOptionsTest.class, StoreOptionsTest::parse);
    }

    /** envtest looks for flags at the beginning of the help's lines. */
    @Test
    void theHelpNamesEachFlagAtTheBeginningOfALine() {
        assertThat(StoreFlags.TABLE.usage().lines().map(String::strip))
                .anyMatch(line -> line.startsWith("--data-dir"))
                .anyMatch(line -> line.startsWith("--unsafe-no-fsync"));
    }

    @Test
    void bothWaysToWriteAFlag() {
        StoreOptions options = parse("--name=a", "--data-dir", "d", "--unsafe-no-fsync=true",
                "--auto-compaction-retention=1h30m",
                "--experimental-watch-progress-notify-interval", "5s");
        assertThat(options.name()).isEqualTo("a");
        assertThat(options.dataDirectory()).isEqualTo(Path.of("d"));
        assertThat(options.member().raft().sync()).isFalse();
        assertThat(options.member().compaction().automatic())
                .isEqualTo(new AutoCompaction.Periodic(Duration.ofMinutes(90)));
        assertThat(options.member().progressInterval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(parse("--unsafe-no-fsync").member().raft().sync()).isFalse();
        assertThat(parse("--force-new-cluster").cluster().forceNew()).isTrue();
        assertThat(parse("--force-new-cluster=false").cluster().forceNew()).isFalse();
        assertThat(parse("--auto-compaction-mode=revision", "--auto-compaction-retention=500").member().compaction()
                .automatic())
                .isEqualTo(new AutoCompaction.Revisions(500));
        assertThat(parse("--auto-compaction-retention=2").member().compaction().automatic())
                .isEqualTo(new AutoCompaction.Periodic(Duration.ofHours(2)));
    }

    @Test
    void aQuotaOfNothingIsTheDefaultAndANegativeOneIsNone() {
        assertThat(parse("--quota-backend-bytes=0").member().space().quotaBytes()).isEqualTo(100L << 30);
        assertThat(parse("--quota-backend-bytes=-1").member().space().quotaBytes()).isNegative();
        assertThat(parse("--quota-backend-bytes=8589934592").member().space().quotaBytes()).isEqualTo(8L << 30);
    }

    @Test
    void tokensOfBothKinds() {
        assertThat(parse("--auth-token=simple", "--auth-token-ttl=5").member().tokens())
                .isEqualTo(new TokenSettings.Simple(5000));
        assertThat(parse("--auth-token=jwt,pub-key=a.pub,priv-key=a.key,sign-method=RS256,ttl=10m").member().tokens())
                .isEqualTo(new TokenSettings.Jwt("RS256", Path.of("a.pub"), Path.of("a.key"), 600_000));
        assertThat(parse("--auth-token=jwt,pub-key=a.pub,sign-method=ES256").member().tokens())
                .isEqualTo(new TokenSettings.Jwt("ES256", Path.of("a.pub"), null, 300_000));
    }

    @Test
    void valuesElsewhere() {
        assertThat(parse().valueStore()).isNull();
        assertThat(parse(Map.of("ETCD_VALUE_STORE", "redis://127.0.0.1")).valueStore())
                .isEqualTo(new ValueStoreOptions(false, null, null, null, "127.0.0.1", 6379, "", "", 0));
        assertThat(parse("--value-store=rediss://me:s%2Fe+c%40t@[::1]:7000/3?ca=/a/ca.crt").valueStore()).isEqualTo(
                new ValueStoreOptions(true, Path.of("/a/ca.crt"), null, null, "::1", 7000, "me", "s/e+c@t", 3));
        assertThat(parse("--value-store=rediss://h?key=/a/b.key&cert=/a/b%26.crt").valueStore()).isEqualTo(
                new ValueStoreOptions(true, null, Path.of("/a/b&.crt"), Path.of("/a/b.key"), "h", 6379, "", "", 0));
        assertThat(parse("--value-store=redis://:secret@h").valueStore())
                .isEqualTo(new ValueStoreOptions(false, null, null, null, "h", 6379, "", "secret", 0))
                .hasToString("redis://h:6379/0");
    }

    @ParameterizedTest
    @CsvSource({"http://:secret@h, unsupported scheme", "redis://:secret#1@h, %XX", "redis://:secret@1@h, %XX",
            "redis://:secret/1@h, %XX",
            "redis://me:secret, %XX", "redis://secret@h, a user needs a password",
            "redis://:secret@h/x, database must be a number", "redis://:secret@h:70000, port must be",
            "redis://:secret@h?ca=f, require rediss://", "rediss://:secret@h?cert=f, must be given together",
            "rediss://:secret@h?ca=f&other=f, only ca=FILE", "rediss://:secret@h?ca=f&ca=g, only ca=FILE",
            "rediss://:secret@h?ca=, only ca=FILE",
            "redis://:sec ret@h, %XX", "'secret', unsupported scheme"})
    void aValueStoreThatIsWrongIsNamedWithoutItsPassword(String url, String reason) {
        assertThatThrownBy(() -> parse("--value-store", url)).hasMessageContaining("--value-store")
                .hasMessageContaining(reason).hasMessageNotContaining("secret");
    }

    @Test
    void aMisspeltFlagIsNamedWithoutItsPassword() {
        assertThatThrownBy(() -> parse("--value-stor=redis://me:secret@h")).hasMessageContaining("--value-stor")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> parse("redis://me:sec/ret@h")).hasMessageNotContaining("ret@");
    }

    @Test
    void flagsWinOverVariables() {
        Map<String, String> environment = Map.of("ETCD_NAME", "fromVariable", "ETCD_SNAPSHOT_COUNT", "77");
        assertThat(parse(environment).name()).isEqualTo("fromVariable");
        assertThat(parse(environment, "--name", "fromFlag").name()).isEqualTo("fromFlag");
        assertThat(parse(environment).member().raft().snapshotEntries()).isEqualTo(77);
    }

    @Test
    void aFileInPlaceOfFlagsAndVariables(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.yaml"), """
                # as etcd's sample
                name: 'fromFile'
                data-dir:
                snapshot-count: 77
                listen-client-urls: http://127.0.0.1:1,http://127.0.0.1:2
                client-transport-security:
                  cert-file: a.crt
                  key-file: a.key
                peer-transport-security:
                  client-cert-auth: true
                  trusted-ca-file: ca.crt
                  allowed-cn: [a, b]
                unsafe-no-fsync: true
                """);
        StoreOptions options = parse(Map.of("ETCD_NAME", "fromVariable"), "--config-file",
                file.toString(), "--name=fromFlag");
        assertThat(options.name()).isEqualTo("fromFile");
        assertThat(options.dataDirectory()).isEqualTo(Path.of("fromFile.etcd"));
        assertThat(options.member().raft().snapshotEntries()).isEqualTo(77);
        assertThat(options.listen().clients()).hasSize(2);
        assertThat(options.tls().clients().isConfigured()).isTrue();
        assertThat(options.tls().peers().clientCertificates()).isTrue();
        assertThat(options.tls().peers().rules().commonNames()).containsExactlyInAnyOrder("a", "b");
        assertThat(options.member().raft().sync()).isFalse();
        assertThat(parse(Map.of("ETCD_CONFIG_FILE", file.toString())).name()).isEqualTo("fromFile");

        Files.writeString(file, "no-such-flag: 1\n");
        assertThatThrownBy(() -> parse("--config-file=" + file)).hasMessage("unknown flag: --no-such-flag");
        Files.writeString(file, "[1, 2]\n");
        assertThatThrownBy(() -> parse("--config-file=" + file))
                .hasMessageStartingWith("--config-file: " + file);
        Files.writeString(file, "a: [\n");
        assertThatThrownBy(() -> parse("--config-file=" + file))
                .isInstanceOf(InvalidFlagException.class).hasMessageContaining("is not valid YAML");
        assertThatThrownBy(() -> parse("--config-file=" + file + ".away"))
                .hasMessage("--config-file: " + file + ".away: no such file or directory");
    }

    @Test
    void versionsAndCipherSuitesOfTls() {
        assertThat(parse().tls().rules()).isEqualTo(new TlsRules(List.of("TLSv1.3", "TLSv1.2"), List.of()));
        assertThat(parse("--tls-min-version=TLS1.3").tls().rules())
                .isEqualTo(new TlsRules(List.of("TLSv1.3"), List.of()));
        assertThat(parse("--tls-max-version=TLS1.2",
                "--cipher-suites=TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,TLS_AES_128_GCM_SHA256").tls().rules())
                .isEqualTo(new TlsRules(List.of("TLSv1.2"), List.of("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256")));
        assertThat(parse("--cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256").tls().rules().ciphers())
                .containsExactly("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_AES_128_GCM_SHA256",
                        "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");
        assertThatThrownBy(() -> parse("--tls-min-version=TLS1.3", "--tls-max-version=TLS1.2"))
                .hasMessage("min version (TLS1.3) is greater than max version (TLS1.2)");
        assertThatThrownBy(
                () -> parse("--tls-min-version=TLS1.3", "--cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"))
                .hasMessage("cipher suites cannot be configured when only TLS1.3 is enabled");
    }

    @Test
    void featureGates() {
        assertThat(parse().member().corruptionChecks()).isEqualTo(CorruptionChecks.NONE);
        assertThat(parse("--feature-gates=InitialCorruptCheck=true,CompactHashCheck=t", "--corrupt-check-time=1h")
                .member().corruptionChecks())
                .isEqualTo(new CorruptionChecks(true, Duration.ofHours(1), Duration.ofMinutes(1)));
        assertThat(parse("--feature-gates=CompactHashCheck=true", "--compact-hash-check-time=5s").member()
                .corruptionChecks())
                .isEqualTo(new CorruptionChecks(false, null, Duration.ofSeconds(5)));
        assertThat(parse().member().leases().checkpointNanos()).isZero();
        assertThat(parse("--feature-gates=LeaseCheckpoint=true").member().leases().checkpointNanos()).isPositive();
        assertThat(parse("--feature-gates=LeaseCheckpoint=true,LeaseCheckpointPersist=true").member().leases()
                .checkpointNanos())
                .isPositive();
        assertThat(parse("--feature-gates=AllAlpha=true")
                .member().leases().checkpointNanos()).isPositive();
        assertThat(parse("--feature-gates=AllAlpha=true,LeaseCheckpoint=false,LeaseCheckpointPersist=false,"
                + "CompactHashCheck=false").member().corruptionChecks())
                .isEqualTo(new CorruptionChecks(true, null, null));
        parse("--feature-gates=AllBeta=false,StopGRPCServiceOnDefrag=true,TxnModeWriteWithSharedBuffer=false");
        assertThat(parse().member().leases().endFirst()).isFalse();
        assertThat(parse("--feature-gates=PriorityRequest=true").member().leases().endFirst()).isTrue();
    }

    @Test
    void membersConnectFromTheAddressThatTheyAdvertise() {
        String urls = "--initial-advertise-peer-urls=http://store.example:2380,http://127.0.0.1:2380,http://192.0.2.7:2380";
        assertThat(parse(urls).cluster().from()).isNull();
        assertThat(parse(urls, "--feature-gates=SetMemberLocalAddr=true").cluster().from())
                .isEqualTo(InetAddress.ofLiteral("192.0.2.7"));
        assertThat(parse("--feature-gates=SetMemberLocalAddr=true").cluster().from()).isNull();
    }

    @Test
    void checksOfReconfigurations() {
        assertThat(parse().member().reconfiguration().strict()).isTrue();
        assertThat(parse("--strict-reconfig-check").member().reconfiguration().strict()).isTrue();
        assertThat(parse("--strict-reconfig-check=F").member().reconfiguration().strict()).isFalse();
    }

    @Test
    void threeMembers() {
        StoreOptions options = parse("--name", "b", "--initial-cluster",
                "a=http://127.0.0.1:1,b=http://127.0.0.1:2,c=http://127.0.0.1:3",
                "--initial-advertise-peer-urls", "http://127.0.0.1:2", "--initial-cluster-token", "t");
        assertThat(options.cluster().members()).extracting(member -> member.name()).isEqualTo(List.of("a", "b", "c"));
        assertThat(options.cluster().self().port()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --no-such-flag | unknown flag: --no-such-flag
            --heartbeat-interval=300 | --election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[300ms]
            --election-timeout=60000 | invalid value "60000" for --election-timeout: a number from 10 to 50000 is expected
            --snapshot-count=0 | invalid value "0" for --snapshot-count: a number of at least 1 is expected
            --listen-client-urls=localhost:2379 | invalid value "localhost:2379" for --listen-client-urls: http://HOST:PORT or https://HOST:PORT is expected
            --listen-client-urls= | invalid value "" for --listen-client-urls: http://HOST:PORT or https://HOST:PORT is expected
            --listen-client-urls=https://localhost:2379 | --listen-client-urls: https://localhost:2379 needs --cert-file and --key-file, or --auto-tls
            --listen-peer-urls=https://localhost:2380 | --listen-peer-urls: https://localhost:2380 needs --peer-cert-file and --peer-key-file, or --peer-auto-tls
            --cert-file=x | --cert-file and --key-file must be given together
            --client-cert-auth | --client-cert-auth needs --trusted-ca-file
            --initial-cluster=a=http://127.0.0.1:1 | --initial-cluster does not name this member, --name default
            --initial-cluster-state=old | invalid value "old" for --initial-cluster-state: new or existing is expected
            --auto-compaction-mode=x | invalid value "x" for --auto-compaction-mode: periodic or revision is expected
            --auto-compaction-retention=5parsecs | invalid value "5parsecs" for --auto-compaction-retention: a duration like 10m or 1.5s is expected
            --log-level=loud | invalid value "loud" for --log-level: debug, info, warn, error, panic or fatal is expected
            --auth-token=opaque | invalid value "opaque" for --auth-token: simple or jwt,... is expected
            --auth-token=jwt,pub-key=a,sign-method=none | invalid value "none" for sign-method of --auth-token: one of [ES256, ES384, ES512, HS256, HS384, HS512, PS256, PS384, PS512, RS256, RS384, RS512] is expected
            --auth-token=jwt,key=a | invalid part "key" of --auth-token: one of [priv-key, pub-key, sign-method, ttl] with a value is expected
            --auth-token=jwt,sign-method=RS256 | --auth-token: neither pub-key nor priv-key is given
            --feature-gates=Nope=true | invalid value "Nope=true" for --feature-gates: unrecognized feature gate: Nope
            --feature-gates=InitialCorruptCheck=maybe | invalid value "InitialCorruptCheck=maybe" for --feature-gates: invalid value of InitialCorruptCheck=maybe, err: strconv.ParseBool: parsing "maybe": invalid syntax
            --feature-gates=AllBeta=true,Nope | invalid value "AllBeta=true,Nope" for --feature-gates: missing bool value for Nope
            --feature-gates=LeaseCheckpointPersist=true | enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint
            --compact-hash-check-time=0s | --compact-hash-check-time must be >0 (set to 0s)
            --corrupt-check-time=often | invalid value "often" for --corrupt-check-time: a duration like 10m or 1.5s is expected
            --strict-reconfig-check=maybe | invalid value "maybe" for --strict-reconfig-check: true or false is expected
            --grpc-keepalive-min-time=x | invalid value "x" for --grpc-keepalive-min-time: a duration like 10m or 1.5s is expected
            --tls-min-version=TLS1.1 | unexpected TLS version "TLS1.1" (must be one of: TLS1.2, TLS1.3)
            --tls-max-version=x | unexpected TLS version "x" (must be one of: TLS1.2, TLS1.3)
            --cipher-suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,NOPE | unexpected TLS cipher suite "NOPE"
            --cipher-suites=TLS_RSA_WITH_RC4_128_SHA | insecure TLS cipher suite "TLS_RSA_WITH_RC4_128_SHA" is not supported
            --listen-metrics-urls=https://localhost:1 | --listen-metrics-urls: https://localhost:1 needs --cert-file and --key-file, or --auto-tls
            --client-crl-file=x | flags that restrict certificates need --trusted-ca-file
            --peer-cert-allowed-cn=a | flags that restrict certificates need --peer-trusted-ca-file
            --self-signed-cert-validity=0 | invalid value "0" for --self-signed-cert-validity: a number from 1 to 100 is expected
            --max-concurrent-streams=0 | invalid value "0" for --max-concurrent-streams: a number from 1 to 4294967295 is expected
            --compaction-batch-limit=-1 | invalid value "-1" for --compaction-batch-limit: a number of at least 0 is expected
            --logger=capnslog | invalid value "capnslog" for --logger: zap is expected
            """)
    void wrongFlagsAreNamed(String flag, String message) {
        assertThatThrownBy(() -> parse(flag)).isInstanceOf(InvalidFlagException.class)
                .hasMessage(message);
    }

    @Test
    void theLastOfAFlagCounts() {
        assertThat(parse("--name=first", "--name", "second", "--unsafe-no-fsync", "--unsafe-no-fsync=false"))
                .returns("second", StoreOptions::name).returns(true, options -> options.member().raft().sync());
    }

    @Test
    void whatIsCompactedGoesInBatches() {
        CompactionPace standard = new CompactionPace(1000, 10_000_000);
        assertThat(parse().member().compaction().pace()).isEqualTo(standard);
        assertThat(parse("--compaction-batch-limit=0", "--compaction-sleep-interval=0s").member().compaction().pace())
                .isEqualTo(standard);
        assertThat(parse("--compaction-batch-limit=10", "--compaction-sleep-interval=1s").member().compaction().pace())
                .isEqualTo(new CompactionPace(10, 1_000_000_000));
    }

    @Test
    void statesAreSentAtMostSoFast() {
        assertThat(parse().member().raft().snapshotBytesPerSecond()).isZero();
        assertThat(parse("--snapshot-transfer-rate=0").member().raft().snapshotBytesPerSecond()).isZero();
        assertThatThrownBy(() -> parse("--snapshot-transfer-rate=1000"))
                .hasMessageContaining("--snapshot-transfer-rate: 0 or at least 1048576");
    }
}
