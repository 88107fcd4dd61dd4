package io.myriad.check.run;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Namespaces;

import static org.assertj.core.api.Assertions.assertThat;

class SampleDeletionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REVERSE    | [[child, parent], [password]]
            FILE_ORDER | [[password], [parent], [child]]
            NAMESPACE  | [[apps], [parent]]
            """)
    void groupsTheSamples(Plan.Deletion order, String groups) {
        List<ApiPath> samples = List.of(ApiPath.of(Resources.SECRETS).in("apps").named("password"),
                ApiPath.of(Resources.NODES).named("parent"), ApiPath.of(Resources.PODS).in("apps").named("child"));

        assertThat(SampleDeletion.groups(order, samples, "system").stream()
                .map(group -> group.stream().map(ApiPath::name).toList()).toList())
                .hasToString(groups);
    }

    @Test
    void samplesStayIfACustomResourceIsInANamespaceThatCanBeDeleted() {
        List<Manifest> samples = Yaml.manifests("""
                {apiVersion: example.com/v1, kind: Provider, metadata: {name: a, namespace: system}}
                ---
                {apiVersion: example.com/v1, kind: Claim, metadata: {name: b, namespace: apps}}
                """);
        List<ApiPath> paths = samples.stream()
                .map(sample -> ApiPath.of(Resources.PODS).in(sample.namespace()).named(sample.name())).toList();

        assertThat(SampleNamespaces.deletable(samples, Manifest::namespace, "system")).isEqualTo(samples);
        assertThat(SampleDeletion.groups(Plan.Deletion.NAMESPACE, paths, "system"))
                .map(group -> group.stream().map(ApiPath::name).toList())
                .containsExactly(List.of("apps"), List.of("a"));
    }

    @Test
    void samplesLeaveOnlyTheNamespacesThatMustStay() {
        List<Manifest> placed = SampleNamespaces.deletable(
                Yaml.manifests(
                        """
                                {apiVersion: v1, kind: Secret, metadata: {name: a}}
                                ---
                                {apiVersion: v1, kind: Secret, metadata: {name: b, namespace: system}}
                                ---
                                {apiVersion: v1, kind: Shop, metadata: {name: c, namespace: apps}, spec: {secrets: [{namespace: default}]}}
                                """),
                sample -> Namespaces.orDefault(sample.namespace()), "system");

        assertThat(placed).map(manifest -> manifest.namespace() + "/" + manifest.name())
                .containsExactly("/check-default", "/check-system", "check-default/a", "check-system/b", "apps/c");
        assertThat(placed.getLast().object().at("/spec/secrets/0/namespace").asString()).isEqualTo("check-default");
    }
}
