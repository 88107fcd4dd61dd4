package io.myriad.whatif.repository;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.throwaway.Manifest;
import io.myriad.whatif.launch.ManifestCheckRequest;

import static org.assertj.core.api.Assertions.assertThat;

/** Finds units and their inputs without running kubectl or Helm. */
final class LayoutTest {
    private static final String CHART = "{apiVersion: v2, name: %s, version: 1.0.0, dependencies: [%s]}";
    private static final String FLUX = """
            apiVersion: %s.toolkit.fluxcd.io/v1
            kind: %s
            metadata: {name: web, namespace: flux}
            spec: {%s}
            """;

    @TempDir
    Path top;

    @BeforeEach
    void resolveLinks() throws IOException {
        top = top.toRealPath();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(top.resolve(file).getParent());
        Files.writeString(top.resolve(file), text);
    }

    private Inputs inputs() {
        return new Inputs(new Tree(top, List.of(top), Set.of(), false), List.of());
    }

    private List<String> relative(Collection<Path> files) {
        return files.stream().map(file -> top.relativize(file).toString()).sorted().toList();
    }

    /** Returns the inputs of each unit by its identifier. */
    private Map<String, List<String>> units() throws Exception {
        Revisions revisions = new Revisions(new ManifestCheckRequest(List.of(top.toString()), "", List.of(), "",
                "default", List.of(), List.of(), false, List.of(), "", "", 1, ManifestCheckRequest.Format.JSON), top);
        Inputs inputs = new Inputs(revisions.tree(), List.of());
        return new Layout(revisions, inputs).units(revisions.paths()).stream()
                .collect(Collectors.toMap(Unit::id, unit -> relative(inputs.of(unit.recipe()))));
    }

    @Test
    void overlaysAreUnitsButTheirBasesAndComponentsAreNot() throws Exception {
        write("base/kustomization.yaml", "{resources: [web.yaml], configMapGenerator: [{files: [a=app.conf]}]}");
        write("tls/kustomization.yaml", "{kind: Component, patches: [{path: patch.yaml}]}");
        write("default/kustomization.yaml", "resources: [../base, 'https://git.example.com/base']");
        write("prod/kustomization.yaml", "{resources: [../base], components: [../tls]}");

        assertThat(units()).isEqualTo(Map.of("0:default",
                List.of("base/app.conf", "base/kustomization.yaml", "base/web.yaml", "default/kustomization.yaml"),
                "0:prod", List.of("base/app.conf", "base/kustomization.yaml", "base/web.yaml",
                        "prod/kustomization.yaml", "tls/kustomization.yaml", "tls/patch.yaml")));
    }

    @Test
    void aChartHasItsLocalDependenciesAndOneUnitForEachTestedFileOfValues() throws Exception {
        write("library/Chart.yaml", CHART.formatted("library", ""));
        write("library/templates/_names.tpl", "");
        write("shop/Chart.yaml", CHART.formatted("shop",
                "{name: library, repository: 'file://../library'}, {name: redis, repository: 'oci://example.com'}"));
        write("shop/README.md", "");
        write("shop/ci/small-values.yaml", "replicas: 1");

        assertThat(units()).isEqualTo(Map.of("0:shop with ci/small-values.yaml", List.of("library/Chart.yaml",
                "library/templates/_names.tpl", "shop/Chart.yaml", "shop/ci/small-values.yaml")));
        assertThat(new ChartFiles(inputs().tree(), top.resolve("shop")).downloads()).containsExactly("redis");
    }

    @Test
    void aKustomizationOfFluxReachesItsPathAndItsVariables() throws Exception {
        write("sync.yaml", FLUX.formatted("kustomize", "Kustomization",
                """
                        path: ./apps, targetNamespace: shop, sourceRef: {kind: GitRepository, name: main}, postBuild: {substitute: {B: own},
                          substituteFrom: [{kind: ConfigMap, name: settings}, {kind: Secret, name: login}]}"""));
        write("settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {A: '3', B: b}}");
        write("login.yaml",
                "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {C: 'ENC[c]'}, sops: {}}");
        write("apps/web/kustomization.yaml", "resources: []");
        write("apps/map.yaml", """
                {apiVersion: v1, kind: ConfigMap, metadata: {name: map}, data: {number: '${A}', text: 'x${A}-${B}',
                  secret: '${C}', fallback: '${D:=d}', unset: 'x${D}', escaped: '$${A}', shell: '$A'}}""");
        Inputs inputs = inputs();

        Link link = inputs.links(top.resolve("sync.yaml")).getFirst();
        Recipe.Overlay overlay = (Recipe.Overlay) link.recipe();
        Set<String> guessed = new HashSet<>();
        Manifest map = overlay.substitution().apply(inputs.tree().objects(top.resolve("apps/map.yaml")).getFirst(),
                guessed);

        assertThat(relative(overlay.resources())).containsExactly("apps/map.yaml", "apps/web");
        assertThat(overlay.fields().path("namespace").asString()).isEqualTo("shop");
        assertThat(relative(inputs.reach(new Recipe.Paths(List.of(top.resolve("sync.yaml")))))).containsExactly(
                "apps/map.yaml", "apps/web/kustomization.yaml", "login.yaml", "settings.yaml", "sync.yaml");
        assertThat(map.object().path("data").toString().replace('"', '\'')).isEqualTo("{'number':3,'text':'x3-own',"
                + "'secret':'placeholder','fallback':'d','unset':'x','escaped':'${A}','shell':'$A'}");
        assertThat(guessed).containsExactly("C");
    }

    @Test
    void aHelmReleaseHasItsChartAndItsValuesInTheOrderOfPrecedence() throws Exception {
        write("release.yaml", FLUX.formatted("helm", "HelmRelease",
                """
                        targetNamespace: shop, chartRef: {kind: OCIRepository, name: web}, values: {a: own},
                          valuesFrom: [{kind: ConfigMap, name: values}, {kind: Secret, name: absent, targetPath: password}]"""));
        write("source.yaml",
                FLUX.formatted("source", "OCIRepository", "url: 'oci://example.com/web', ref: {tag: 1.2.3}"));
        write("values.yaml",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: values}, data: {values.yaml: 'a: b'}}");

        Link link = inputs().links(top.resolve("release.yaml")).getFirst();

        assertThat(link.recipe()).isEqualTo(new Recipe.Release(
                new Recipe.Remote(List.of("--version=1.2.3", "--", "oci://example.com/web")), Recipe.Use.INSTALL,
                "shop-web", List.of(), List.of("a: b", "{\"a\":\"own\"}"), List.of("--set=password=placeholder")));
        assertThat(link.lookup().missing()).containsExactly("the values of Secret absent");
    }

    @Test
    void aPathCannotLeaveTheRepository() throws Exception {
        write("sync.yaml",
                FLUX.formatted("kustomize", "Kustomization", "path: .., sourceRef: {kind: GitRepository, name: main}"));

        assertThat(inputs().links(top.resolve("sync.yaml")).getFirst().recipe()).isInstanceOf(Recipe.Opaque.class);
    }
}
