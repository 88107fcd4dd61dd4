package io.myriad.apiserver.encryption;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import io.grpc.stub.ServerCalls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.apiserver.config.ConfigNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Values under keys that a plugin on a socket encrypts. */
@Timeout(60)
class KmsCipherTest {
    private static final byte[] PLACE = "/registry/secrets/ns/s".getBytes(StandardCharsets.UTF_8);

    /** What kube-apiserver v1.37.2 has written with a plugin like this one. */
    private static final String UPSTREAMS = "CpMC2wfs66cT1QTHStSHrUxKeH4eUGXp5xTjgzFd6fCqZ4T6wfdhUDXG0CuADw2ajI873BYrj3t/srXoCSJK0m0qpglj91e8Oj20"
            + "4xw5UNPJ71VEtLROD+VKoh9JutFcAODlMvhLu/ycbrfP9z6C7IouTZG/UxHtDxLfNQYgfojsppA8keVXI1KlkIXyQp4e3o9KY8w0"
            + "/KhZwvtf1Lzl5d5P5FL1CrNfn4wk/B/zOTzau6SAQqHH/GsnpgiIkEtbDMzkKQupW1Jn2Bd/Gh+fN/VasgzS9f2kVEsk2ju2ohyj"
            + "SuNynnvD9NhMPSgqwboAjkT+Zreg4oO2IqbmYoQ0uMDzgDkcrV7hwlVrs1f5HRmQmL7MN98SBWtleS0xGiBCq976S9mXULoCs+f+"
            + "UM81b4sejKNRUAs7gBTrAKsF/iIVChBub3RlLmV4YW1wbGUuY29tEgFuKAE=";

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final KmsPlugins plugins = new KmsPlugins();
    private volatile String keyId = "key-1";
    private volatile String health = "ok";
    private final Set<String> asked = new HashSet<>();
    private long nanos;
    private Server server;
    private Path socket;

    @BeforeEach
    void listen(@TempDir Path directory) throws IOException {
        socket = directory.resolve("kms.sock");
        server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioServerDomainSocketChannel.class).bossEventLoopGroup(loops).workerEventLoopGroup(loops)
                .addService(service()).build().start();
    }

    private ServerServiceDefinition service() {
        return ServerServiceDefinition.builder("v2.KeyManagementService")
                .addMethod(method("Status"), call("Status", request -> answer("v2", health, keyId)))
                .addMethod(method("Encrypt"), call("Encrypt", request -> KmsPlugin.fields()
                        .mergeField(1, KmsPlugin.field(veiled(KmsPlugin.first(request, 1))))
                        .mergeField(2, KmsPlugin.field(ByteString.copyFromUtf8(keyId)))
                        .mergeField(3, KmsPlugin.field(answer("note.example.com", "n").toByteString()))
                        .build()))
                .addMethod(method("Decrypt"), call("Decrypt", request -> {
                    assertThat(KmsPlugin.first(request, 4)).isEqualTo(answer("note.example.com", "n")
                            .toByteString());
                    return KmsPlugin.fields()
                            .mergeField(1, KmsPlugin.field(veiled(KmsPlugin.first(request, 1)))).build();
                })).build();
    }

    @AfterEach
    void stop() {
        plugins.close();
        server.shutdownNow();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private static MethodDescriptor<UnknownFieldSet, UnknownFieldSet> method(String name) {
        var marshaller = ProtoLiteUtils.marshaller(UnknownFieldSet.getDefaultInstance());
        return MethodDescriptor.newBuilder(marshaller, marshaller).setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("v2.KeyManagementService/" + name).build();
    }

    private io.grpc.ServerCallHandler<UnknownFieldSet, UnknownFieldSet> call(String name,
            UnaryOperator<UnknownFieldSet> answer) {
        return ServerCalls.asyncUnaryCall((request, observer) -> {
            asked.add(name);
            observer.onNext(answer.apply(request));
            observer.onCompleted();
        });
    }

    private static UnknownFieldSet answer(String... texts) {
        UnknownFieldSet.Builder fields = KmsPlugin.fields();
        for (int i = 0; i < texts.length; i++) {
            fields.mergeField(i + 1, KmsPlugin.field(ByteString.copyFromUtf8(texts[i])));
        }
        return fields.build();
    }

    /** As good as encrypted, for a test; the same again decrypts. */
    private static ByteString veiled(ByteString key) {
        byte[] bytes = key.toByteArray();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] ^= 0x55;
        }
        return ByteString.copyFrom(bytes);
    }

    private KmsCipher cipher() {
        return new KmsCipher(plugins.at(socket.toString(), Duration.ofSeconds(20)), new SecureRandom(), () -> nanos);
    }

    @Test
    void anotherServerReadsWhatOneHasWritten() throws Exception {
        byte[] stored = cipher().encrypt("hidden".getBytes(StandardCharsets.UTF_8), PLACE);
        assertThat(new String(stored, StandardCharsets.ISO_8859_1)).contains("key-1").doesNotContain("hidden");
        assertThat(asked).containsExactlyInAnyOrder("Status", "Encrypt");

        KmsCipher other = cipher();
        assertThat(other.decrypt(stored, 0, PLACE)).asString(StandardCharsets.UTF_8).isEqualTo("hidden");
        assertThat(asked).contains("Decrypt");
        assertThatThrownBy(() -> other.decrypt(stored, 0, new byte[]{1})).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aPluginMayListenOnAnAbstractSocket() throws Exception {
        String name = "kms-" + UUID.randomUUID();
        EventLoopGroup epoll = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        Server plugin = NettyServerBuilder.forAddress(new DomainSocketAddress("\0" + name))
                .channelType(EpollServerDomainSocketChannel.class).bossEventLoopGroup(epoll).workerEventLoopGroup(epoll)
                .addService(service()).build().start();
        try {
            EncryptionConfiguration configuration = EncryptionConfiguration.of(ConfigNode.of(YamlReader.read("""
                    {apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [
                     {resources: [secrets], providers: [{kms: {apiVersion: v2, name: k, timeout: 20s,
                      endpoint: "unix:///@%s"}}]}]}""".formatted(name).getBytes(StandardCharsets.UTF_8))), plugins);

            assertThat(configuration.of("secrets").write(new byte[1], "place")).asString(StandardCharsets.ISO_8859_1)
                    .startsWith("k8s:enc:kms:v2:k:");
            // The name has no padding, as with plugins written in Go.
            assertThat(Files.readAllLines(Path.of("/proc/net/unix"), StandardCharsets.ISO_8859_1))
                    .anyMatch(line -> line.endsWith(" @" + name));
        } finally {
            plugin.shutdownNow();
            epoll.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    @Test
    void whatUpstreamHasWrittenIsRead() throws Exception {
        assertThat(cipher().decrypt(Base64.getDecoder().decode(UPSTREAMS), 0,
                "/kms/secrets/default/s".getBytes(StandardCharsets.UTF_8))).asString(StandardCharsets.UTF_8)
                .contains("from the real one");
    }

    @Test
    void aNewKeyOfThePluginIsNoticedWithinAMinute() throws Exception {
        KmsCipher cipher = cipher();
        byte[] stored = cipher.encrypt(new byte[]{7}, PLACE);
        keyId = "key-2";
        assertThat(cipher.isOutdated(stored, 0)).isFalse();
        nanos += TimeUnit.SECONDS.toNanos(61);
        assertThat(cipher.isOutdated(stored, 0)).isTrue();
        assertThat(cipher.isOutdated(cipher.encrypt(new byte[]{7}, PLACE), 0)).isFalse();
        assertThat(cipher.decrypt(stored, 0, PLACE)).containsExactly(7);
    }

    @Test
    void aPluginMayFailForThreeMinutes() throws Exception {
        KmsCipher cipher = cipher();
        byte[] stored = cipher.encrypt(new byte[]{7}, PLACE);
        health = "no disk";
        nanos += TimeUnit.SECONDS.toNanos(179);
        cipher.encrypt(new byte[]{8}, PLACE);
        nanos += TimeUnit.SECONDS.toNanos(2);
        assertThatThrownBy(() -> cipher.encrypt(new byte[]{9}, PLACE)).hasMessageContaining("no disk");
        assertThat(cipher.decrypt(stored, 0, PLACE)).containsExactly(7);
        health = "ok";
        cipher.encrypt(new byte[]{9}, PLACE);
    }

    @Test
    void healthIsThePlugins() throws Exception {
        KmsCipher cipher = cipher();
        assertThat(cipher.isHealthy()).isTrue();
        health = "no disk";
        assertThat(cipher.isHealthy()).isTrue();
        nanos += TimeUnit.SECONDS.toNanos(20);
        assertThat(cipher.isHealthy()).isFalse();
        health = "ok";
        assertThat(cipher.isHealthy()).isFalse();
        nanos += TimeUnit.SECONDS.toNanos(3);
        assertThat(cipher.isHealthy()).isTrue();
        byte[] stored = cipher.encrypt(new byte[]{7}, PLACE);
        keyId = "key-2";
        nanos += TimeUnit.SECONDS.toNanos(20);
        assertThat(cipher.isHealthy()).isTrue();
        assertThat(cipher.isOutdated(stored, 0)).isTrue();
    }
}
