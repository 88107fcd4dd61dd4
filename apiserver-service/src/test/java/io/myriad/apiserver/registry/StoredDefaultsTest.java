package io.myriad.apiserver.registry;

import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.admission.AdmissionChain;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.storage.CachedObject;

import static org.assertj.core.api.Assertions.assertThat;

/** A default that a stored object lacks is not a change: it is not refused as immutable, and keeps the generation. */
class StoredDefaultsTest {
    private static final String POD = """
            'volumes':[{'name':'a','emptyDir':{}}],'containers':[{'name':'a','image':'a','env':[
            {'name':'A','valueFrom':{'fileKeyRef':{'volumeName':'a','path':'a','key':'a'}}}]}]""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ""    | pods        | POD
            batch | jobs        | 'template':{'spec':{'restartPolicy':'Never',POD}}
            apps  | deployments | 'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},'spec':{POD}}
            apps  | daemonsets  | 'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},'spec':{POD}}
            """)
    void aLabelChangesNothingElse(String group, String plural, String spec) {
        RegistryInMemory server = new RegistryInMemory(Set.of(group.isEmpty() ? plural : plural + "." + group),
                new AdmissionChain(List.of()), InstantSource.system());
        ServedResource resource = server.resource(group, "v1", plural);
        WriteRequest request = RegistryInMemory.request("a", "", "test");
        ObjectNode sent = resource.read(json("{'metadata':{'name':'a'},'spec':{" + spec.replace("POD", POD) + "}}"))
                .object();
        server.registry.create(resource,
                sent.put("apiVersion", resource.kind().apiVersion()).put("kind", resource.kind().kind()), request);
        ObjectNode created = resource.form().decode(stored(resource));
        ObjectNode older = created.deepCopy();
        assertThat(older.path("spec").findValue("fileKeyRef").asObject().remove("optional")).isNotNull();
        resource.storage().replace(stored(resource), resource.form().encodeWithoutVersion(older), 0);

        server.registry.patch(resource, Strategy.Target.MAIN, PatchType.MERGE,
                json("{'metadata':{'labels':{'c':'d'}}}"),
                false, request);

        ObjectNode labelled = resource.form().decode(stored(resource));
        assertThat(labelled.at("/metadata/labels/c").stringValue()).isEqualTo("d");
        for (String same : List.of("/spec", "/metadata/generation", "/metadata/annotations")) {
            assertThat(labelled.at(same)).as(same).isEqualTo(created.at(same));
        }
    }

    private static CachedObject stored(ServedResource resource) {
        return Objects.requireNonNull(resource.storage().get("default", "a", ""));
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }
}
