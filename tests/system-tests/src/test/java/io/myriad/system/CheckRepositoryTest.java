package io.myriad.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

/** {@code check manifests} on whole repositories. */
@Tag("imports")
class CheckRepositoryTest extends CheckManifestsFixture {
    private static final String FLUX = """
            apiVersion: %s.toolkit.fluxcd.io/v1
            kind: %s
            metadata: {name: %s, namespace: flux-system}
            spec: {%s}
            """;
    private static final String SOURCE = "sourceRef: {kind: GitRepository, name: flux-system}";
    private static final String APPLICATION = """
            apiVersion: argoproj.io/v1alpha1
            kind: Application
            metadata: {name: %s}
            spec: {destination: {namespace: %1$s}, source: {repoURL: "https://git.example.com/shop", %s}}
            """;
    private static final String LABELED = DEPLOYMENT.replace("app: web", "app: {{ .Values.app }} ");

    private JsonNode checkAll(int exitCode, String... flags) throws IOException {
        return report(exitCode, check("helm", "kubectl")
                .call(Stream.concat(Stream.of(".", "--since", "HEAD"), Stream.of(flags)).toArray(String[]::new)));
    }

    private static Stream<String> runs(JsonNode report) {
        return report.path("runs").valueStream().map(run -> run.path("name").asString());
    }

    @Test
    @Tag("ci")
    void fluxAndArgoCdAreFollowedWithTheirSettings() throws Exception {
        write("cluster/apps.yaml", FLUX.formatted("kustomize", "Kustomization", "apps", SOURCE
                + ", path: ./apps, targetNamespace: shop, postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}"));
        String settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {APP: %s}}";
        write("cluster/settings.yaml", settings.formatted("web"));
        write("apps/web.yaml", DEPLOYMENT.replace("app: web", "app: '${APP}'"));
        write("argo/prod.yaml", APPLICATION.formatted("prod", "path: shop, helm: {valueFiles: [/envs/prod.yaml]}"));
        write("argo/test.yaml", APPLICATION.formatted("test", "path: shop, helm: {values: 'app: web'}"));
        write("envs/prod.yaml", "app: web");
        chart("shop", "");
        write("shop/templates/web.yaml", LABELED);
        commit();
        write("cluster/settings.yaml", settings.formatted("front"));
        write("envs/prod.yaml", "app: front");

        JsonNode report = checkAll(2);

        assertThat(findings(report)).containsExactly("refused Deployment prod/web shop/templates/web.yaml",
                "refused Deployment shop/web apps/web.yaml:1");
        assertThat(report.path("files").findValuesAsString("state")).containsExactly("examined", "examined");
    }

    @Test
    void eachAffectedOverlayAndChartIsCheckedOnItsOwn() throws Exception {
        write("base/kustomization.yaml", "resources: [web.yaml]");
        write("base/web.yaml", DEPLOYMENT);
        write("default/kustomization.yaml", "resources: [../base]");
        write("prod/kustomization.yaml", "{resources: [../base], namePrefix: prod-}");
        write("idle/kustomization.yaml", "resources: [missing.yaml]");
        chart("library", "");
        write("library/templates/_app.tpl", "{{ define \"app\" }}web{{ end }}");
        chart("shop", "dependencies: [{name: library, version: 1.0.0, repository: 'file://../library'}]");
        write("shop/templates/web.yaml", DEPLOYMENT.replace("app: web", "app: {{ include \"app\" . }} "));
        commit();
        write("base/web.yaml", DEPLOYMENT.replace("app:1", "app:2"));
        git.run("mv", "prod", "production");
        write("library/templates/_app.tpl", "{{ define \"app\" }}front{{ end }}");
        write("shop/templates/off.yaml", "{{ if .Values.enabled }}\n" + DEPLOYMENT + "{{ end }}");

        JsonNode report = checkAll(2);

        assertThat(runs(report)).containsExactlyInAnyOrder("upgrade of default from HEAD",
                "upgrade of production from HEAD", "upgrade of shop from HEAD", "fresh installation of shop");
        assertThat(findings(report)).containsExactly("refused Deployment default/web shop/templates/web.yaml",
                "not-examined File shop/templates/off.yaml shop/templates/off.yaml");
        assertThat(findings(report(3, check("helm").call("library", "--since", "HEAD"))))
                .containsExactly("not-examined File library/templates/_app.tpl library/templates/_app.tpl:1",
                        "not-examined Path library library");
    }

    @Test
    void aChartOfAKustomizationIsANamedUnknown() throws Exception {
        String kustomization = "helmCharts: [{name: shop, valuesInline: {replicas: %d}}]";
        write("prod/kustomization.yaml", kustomization.formatted(1));
        commit();
        write("prod/kustomization.yaml", kustomization.formatted(2));

        assertThat(checkAll(3).path("findings").findValuesAsString("cause")).singleElement(STRING)
                .startsWith("its generator helmCharts is not run");
    }

    @Test
    void aChangedBranchIsExaminedOnlyIfSomeValuesReachIt() throws Exception {
        String map = """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: settings}
                data:
                  {{- if .Release.IsUpgrade }}
                  upgraded: %s
                  {{- end }}
                  {{- with .Values.extra }}
                  extra: %1$s
                  {{- else }}
                  plain: %1$s
                  {{- end }}
                """;
        chart("shop", "");
        write("shop/templates/map.yaml", map.formatted("one"));
        commit();
        write("shop/templates/map.yaml", map.formatted("two"));

        assertThat(findings(checkAll(3)))
                .containsExactly("not-examined File shop/templates/map.yaml shop/templates/map.yaml:8");

        write("shop/ci/plain-values.yaml", "extra: false");
        write("shop/ci/extra-values.yaml", "extra: true");
        commit();
        write("shop/templates/map.yaml", map.formatted("three"));

        assertThat(findings(checkAll(0))).isEmpty();
    }

    @Test
    void aChartIsPulledOnlyIfTheFlagAllowsIt() throws Exception {
        Path published = Files.createDirectory(home.resolve("published"));
        Program packer = inRepository(Peers.program("helm"), List.of());
        chart("shop", "");
        write("shop/templates/web.yaml", DEPLOYMENT);
        packer.run("package", "shop", "--destination=" + published);
        write("shop/templates/web.yaml", LABELED);
        packer.run("package", "shop", "--version=2.0.0", "--destination=" + published);
        packer.run("repo", "index", published.toString());
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
                SimpleFileServer.createFileHandler(published),
                Filter.beforeHandler("counts", _ -> requests.incrementAndGet()));
        server.start();
        try {
            String release = FLUX.formatted("helm", "HelmRelease", "shop", "values: {app: front}, "
                    + "chart: {spec: {chart: shop, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}");
            write("source.yaml", FLUX.formatted("source", "HelmRepository", "charts",
                    "url: 'http://127.0.0.1:" + server.getAddress().getPort() + "'"));
            write("release.yaml", release);
            write("definitions/kustomization.yaml", "resources: [release.yaml]");
            write("definitions/release.yaml",
                    """
                            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: helmreleases.helm.toolkit.fluxcd.io},
                             spec: {group: helm.toolkit.fluxcd.io, scope: Namespaced, names: {kind: HelmRelease, plural: helmreleases}, versions: [
                               {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""");
            commit();
            write("release.yaml", release.replace("1.0.0", "2.0.0"));

            JsonNode refused = checkAll(3);

            assertThat(refused.path("findings").findValuesAsString("code")).containsExactly("not-pulled",
                    "controllers");
            assertThat(refused.at("/findings/0/resolution").asString()).contains("--pull-charts");
            assertThat(requests).hasValue(0);
            assertThat(findings(checkAll(2, "--pull-charts"))).containsExactly(
                    "refused Deployment flux-system/web release.yaml (shop/templates/web.yaml)",
                    "controllers HelmRelease flux-system/shop release.yaml:1");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void noClusterStartsIfNothingIsAffectedOrHelmIsMissing() throws Exception {
        chart("shop", "");
        write("shop/templates/web.yaml", DEPLOYMENT);
        commit();
        write("shop/README.md", "");
        Program check = check().with("PATH", pathWithoutHelm());

        Program.Output unaffected = check.call(".", "--since", "HEAD");
        write("shop/values.yaml", "a: b");
        Program.Output missing = check.call(".", "--since", "HEAD");

        assertThat(report(0, unaffected).path("runs")).isEmpty();
        assertThat(missing.exitCode()).isOne();
        assertThat(missing.err()).contains("helm is not on the PATH");
        assertThat(unaffected.err() + missing.err()).doesNotContain("Starting a cluster");
    }

    /** Returns the PATH, with links to the other programs in place of each directory that has Helm. */
    private String pathWithoutHelm() throws IOException {
        List<String> directories = new ArrayList<>();
        for (String directory : System.getenv("PATH").split(":", -1)) {
            if (!Files.exists(Path.of(directory, "helm"))) {
                directories.add(directory);
                continue;
            }
            Path links = Files.createTempDirectory(home, "bin");
            try (Stream<Path> programs = Files.list(Path.of(directory))) {
                for (Path program : programs.filter(one -> !one.endsWith("helm")).toList()) {
                    Files.createSymbolicLink(links.resolve(program.getFileName()), program.toAbsolutePath());
                }
            }
            directories.add(links.toString());
        }
        return String.join(":", directories);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aPlantedFieldIsNeverSafe(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> manifests = new ArrayList<>();
        for (int index = 0; index < 6; index++) {
            String directory = List.of("default/", "apps/", "apps/default/", ".deploy/").get(random.nextInt(4)) + "app"
                    + index;
            boolean isChart = random.nextInt(3) == 0;
            String file = directory + (isChart ? "/templates/web.yaml" : "/web.yaml");
            manifests.add(file);
            write(file,
                    isChart && random.nextBoolean()
                            ? "{{ if .Values.enabled }}\n" + DEPLOYMENT + "{{ end }}"
                            : DEPLOYMENT);
            if (isChart) {
                write(directory + "/Chart.yaml", "{apiVersion: v2, name: app, version: 1.0.0}");
            } else if (random.nextBoolean()) {
                write(directory + "/kustomization.yaml",
                        random.nextInt(4) == 0 ? "resources: []" : "resources: [web.yaml]");
            }
            String name = "app" + index;
            write("cluster/" + name + ".yaml", switch (random.nextInt(3)) {
                case 0 -> APPLICATION.formatted(name, "path: " + directory + ", helm: {values: 'enabled: true'}");
                case 1 -> isChart
                        ? FLUX.formatted("helm", "HelmRelease", name,
                                "values: {enabled: true}, chart: {spec: {chart: " + directory + ", " + SOURCE + "}}")
                        : FLUX.formatted("kustomize", "Kustomization", name, SOURCE + ", path: " + directory);
                default -> "";
            });
        }
        commit();
        String victim = manifests.get(random.nextInt(manifests.size()));
        write(victim,
                Files.readString(repository.resolve(victim)).replace("minReadySeconds: 300", "minReadySeconds: -1"));

        Program.Output output = check("helm", "kubectl").call(".", "--since", "HEAD");

        assertThat(output.exitCode()).as("seed %d, %s: %s", seed, victim, output.err() + output.out()).isIn(2, 3);
    }
}
