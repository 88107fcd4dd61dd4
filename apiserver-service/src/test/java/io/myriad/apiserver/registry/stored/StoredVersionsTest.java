package io.myriad.apiserver.registry.stored;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.MalformedException;
import io.myriad.api.codec.ProtobufReader;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.Strategies;
import io.myriad.apiserver.storage.StoredKind;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Every version and encoding that kube-apiserver reads from the store gives the same object. */
final class StoredVersionsTest {
    private final Strategies strategies = new Strategies(InstantSource.system(), Duration.ofHours(1), Features.LATEST);
    private final StoredVersions versions = new StoredVersions(kind -> strategies.of(kind, false));

    static Stream<Named<JsonNode>> recorded() throws IOException {
        try (InputStream in = StoredVersionsTest.class.getResourceAsStream("/stored-versions/recorded.jsonl")) {
            return new String(requireNonNull(in).readAllBytes(), UTF_8).lines().map(JsonMapper.shared()::readTree)
                    .map(one -> Named.of(one.at("/json/apiVersion").asString() + " " + one.at("/json/kind").asString(),
                            one));
        }
    }

    private static ObjectType type(GroupVersionKind kind) {
        ObjectType own = Schema.builtin().kind(kind);
        return requireNonNull(
                own != null ? own : Schema.builtin().kind(GroupVersionKind.of(kind.group() + "/v1", kind.kind())));
    }

    private byte[] convert(byte[] value, GroupVersionKind kind, StoredKind.Encoding encoding) {
        return versions.convert(value, new StoredKind("/registry/x/", false, kind, encoding), type(kind));
    }

    private static ObjectNode decode(byte[] message, GroupVersionKind kind) {
        return ProtobufReader.read(message, 0, message.length, type(kind));
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void readsAsUpstream(JsonNode recorded) {
        GroupVersionKind kind = GroupVersionKind.of(recorded.path("storageVersion").asString(),
                recorded.at("/json/kind").asString());
        for (byte[] value : List.of(Base64.getDecoder().decode(recorded.path("protobuf").asString()),
                recorded.path("json").toString().getBytes(UTF_8))) {
            ObjectNode read = decode(convert(value, kind, StoredKind.Encoding.PROTOBUF), kind);
            assertThat(read.at("/metadata/name").asString()).isEqualTo("x");
            if (recorded.has("read")) {
                ObjectNode expected = JsonReader.read(recorded.path("read").toString().getBytes(UTF_8), type(kind))
                        .object();
                assertThat(read.toString())
                        .isEqualTo(decode(ProtobufWriter.write(expected, type(kind)), kind).toString());
            }
        }
    }

    @Test
    void aDefinitionStoredAsV1KeepsPruning() {
        byte[] value = """
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "x"},
                 "spec": {"versions": [{"name": "v1", "schema": {"openAPIV3Schema": {"type": "object"}}}]}}"""
                .getBytes(UTF_8);
        JsonNode read = JsonMapper.shared().readTree(convert(value,
                GroupVersionKind.of("apiextensions.k8s.io/v1beta1", "CustomResourceDefinition"),
                StoredKind.Encoding.JSON));
        assertThat(read.path("apiVersion").asString()).isEqualTo("apiextensions.k8s.io/v1beta1");
        assertThat(read.at("/spec/preserveUnknownFields").booleanValue()).isFalse();
        assertThat(read.at("/spec/validation/openAPIV3Schema/type").asString()).isEqualTo("object");
    }

    @Test
    void refusesOtherKindsAndVersionsThatUpstreamHasDropped() {
        GroupVersionKind claim = GroupVersionKind.of("resource.k8s.io/v1", "ResourceClaim");
        for (byte[] value : List.of(Envelope.wrap("resource.k8s.io/v1alpha3", "ResourceClaim", new byte[0]),
                Envelope.wrap("resource.k8s.io/v1", "DeviceClass", new byte[0]), "{}".getBytes(UTF_8))) {
            assertThatThrownBy(() -> convert(value, claim, StoredKind.Encoding.PROTOBUF))
                    .isInstanceOf(MalformedException.class);
        }
    }
}
