package io.myriad.whatif.manifest;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.patch.ClientSideApply;
import io.myriad.whatif.Fixture;

import static org.assertj.core.api.Assertions.assertThat;

final class RevisionTest {
    private static ObjectNode map(String metadata, String data) {
        return Fixture.yaml(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, %s}, data: {%s}}".formatted(metadata, data));
    }

    private static Revision revision(ObjectNode manifest, ObjectNode... source) {
        Originals originals = new Originals(List.of(manifest));
        Stream.of(source).forEach(originals::offer);
        return originals.revision(manifest);
    }

    private static Collection<String> keysAfter(ObjectNode original) {
        return revision(map("", "kept: a"), original).appliedTo(original, true).path("data").propertyNames();
    }

    @Test
    void removesOnlyWhatThePreviousManifestHad() {
        String data = "kept: a, removed: b, foreign: c";
        String stored = "resourceVersion: '1', namespace: default, ";

        assertThat(keysAfter(map("", data))).as("a manifest").containsExactly("kept");
        assertThat(keysAfter(
                map(stored + "annotations: {" + ClientSideApply.ANNOTATION + ": '{\"data\": {\"removed\": \"b\"}}'}",
                        data)))
                .as("applied with kubectl").containsExactly("kept", "foreign");
        assertThat(keysAfter(map(
                stored + """
                        managedFields: [{manager: helm, operation: Update, fieldsV1: {'f:data': {.: {}, 'f:kept': {}, 'f:removed': {}}}},
                          {manager: operator, operation: Update, fieldsV1: {'f:data': {'f:foreign': {}}}}]""",
                data)))
                .as("installed with Helm").containsExactly("kept", "foreign");
        assertThat(revision(map("", "kept: a"), map(stored, data)).areRemovalsKnown()).isFalse();
    }

    @Test
    void removesTheListElementsThatTheDeployerOwns() {
        String service = "{apiVersion: v1, kind: Service, metadata: {name: a, %s}, spec: {ports: [%s]}}";
        ObjectNode original = Fixture.yaml(service.formatted("""
                resourceVersion: '1', managedFields: [{manager: flux, operation: Apply,
                  fieldsV1: {'f:spec': {'f:ports': {'k:{"port":80,"protocol":"TCP"}': {.: {}, 'f:port': {}}}}}}]""",
                "{port: 80, protocol: TCP}, {port: 9090, protocol: TCP}"));

        ObjectNode result = revision(Fixture.yaml(service.formatted("", "{port: 8080}")), original).appliedTo(original,
                true);

        assertThat(result.path("spec").findValuesAsString("port")).containsExactlyInAnyOrder("8080", "9090");
    }

    @Test
    void aManifestIsUnchangedOnlyIfItAddsAndRemovesNothing() {
        ObjectNode original = map("labels: {app.kubernetes.io/managed-by: Helm}", "a: b");

        assertThat(revision(map("namespace: default, annotations: {}", "a: b"), original).isUnchanged()).isTrue();
        assertThat(Stream.of(map("", ""), map("", "a: c"), map("", "a: b, c: d"), map("namespace: other", "a: b")))
                .noneMatch(manifest -> revision(manifest, original).isUnchanged());
    }

    @Test
    void keepsTheAdaptationsOfTheImport() {
        ObjectNode result = revision(map("", "secret: real, plain: new"), map("", "secret: real, plain: old"))
                .appliedTo(map("", "secret: placeholder, plain: old"), true);

        assertThat(result.path("data")).isEqualTo(Fixture.yaml("{secret: placeholder, plain: new}"));
    }
}
