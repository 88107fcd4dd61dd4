package io.myriad.system;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** {@code check manifests} on one chart, kustomization or file. */
@Tag("imports")
class CheckManifestsTest extends CheckManifestsFixture {
    private static final String HOOK = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
            spec: {template: {spec: {serviceAccountName: %s, restartPolicy: Never, containers: [{name: app, image: app}]}}}
            """;
    /** A new password would be refused, so an upgrade succeeds only if the lookup sees the cluster. */
    private static final String PASSWORD = """
            {{- $old := lookup "v1" "Secret" .Release.Namespace "password" }}
            apiVersion: v1
            kind: Secret
            metadata: {name: password}
            immutable: true
            data: {password: {{ dig "data" "password" (randAlphaNum 12 | b64enc) $old }} }
            """;

    @Test
    @Tag("ci")
    void helm3UpgradesAndReachesNothingElse() throws Exception {
        upgradesAndReachesNothingElse("helm");
    }

    @Test
    @Tag("peers")
    void helm4UpgradesAndReachesNothingElse() throws Exception {
        upgradesAndReachesNothingElse("helm@4");
    }

    private void upgradesAndReachesNothingElse(String helm) throws Exception {
        chart("library", "");
        write("library/templates/settings.yaml",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b, a: c}}");
        chart("shop", "dependencies: [{name: library, version: 1.0.0, repository: 'file://../library'}]");
        write("shop/templates/web.yaml", DEPLOYMENT);
        write("shop/templates/password.yaml", PASSWORD);
        write("shop/templates/migrate.yaml", HOOK.formatted("default"));
        write("shop/templates/monitor.yaml",
                "{apiVersion: monitoring.example.com/v1, kind: Monitor, metadata: {name: web}}");
        write("shop/templates/retired.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: retired}}");
        write("shop/templates/metrics.yaml",
                """
                        {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.metrics.example.com}, spec: {group: metrics.example.com,
                          version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: shop, name: absent}}}""");
        commit();
        write("shop/templates/web.yaml", DEPLOYMENT.replace("httpGet", "tcpSocket"));
        Files.delete(repository.resolve("shop/templates/retired.yaml"));
        String status = git.run("status", "--porcelain", "--ignored");
        Path settings = Files.createDirectory(home.resolve("settings"));

        try (ServerSocket decoy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String server = "https://127.0.0.1:" + decoy.getLocalPort();
            String kubeconfig = """
                    {apiVersion: v1, kind: Config, current-context: real, clusters: [{name: real, cluster: {server: '%s'}}],
                     contexts: [{name: real, context: {cluster: real}}]}"""
                    .formatted(server);
            Files.writeString(home.resolve("kubeconfig"), kubeconfig);
            JsonNode report = report(0, check(helm).with("HELM_KUBEAPISERVER", server).with("HELM_KUBECONTEXT", "real")
                    .with("HELM_DRIVER", "sql")
                    .with("HELM_DRIVER_SQL_CONNECTION_STRING", "postgresql://127.0.0.1:" + decoy.getLocalPort())
                    .with("HELM_CONFIG_HOME", settings.toString()).with("HELM_CACHE_HOME", settings.toString())
                    .with("KUBECACHEDIR", settings.toString()).call("shop", "--since", "HEAD", "--namespace", "shop"));

            assertThat(findings(report)).isEmpty();
            assertThat(report.path("runs").findValuesAsString("name")).contains("upgrade from HEAD",
                    "fresh installation");
            assertThat(report.at("/runs/0/changes").valueStream()
                    .filter(change -> !change.path("result").asString().equals("unchanged"))
                    .map(change -> change.path("result").asString() + " " + change.path("place").asString()))
                    .containsExactly("changed shop/templates/web.yaml", "deleted HEAD:shop/templates/retired.yaml");
            decoy.setSoTimeout(1);
            assertThatThrownBy(decoy::accept).isInstanceOf(SocketTimeoutException.class);
            assertThat(home.resolve("kubeconfig")).hasContent(kubeconfig);
        }
        assertThat(settings).isEmptyDirectory();
        assertThat(git.run("status", "--porcelain", "--ignored")).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm", "helm@4"})
    @Tag("peers")
    void eachFileOfValuesIsUpgradedAndInstalledAfresh(String helm) throws Exception {
        chart("shop", "");
        write("shop/templates/web.yaml", DEPLOYMENT);
        write("shop/templates/robot.yaml", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}");
        write("shop/ci/hook-values.yaml", "{hook: true, app: web}");
        write("shop/ci/label-values.yaml", "{app: front}");
        commit();
        // Only an upgrade has the ServiceAccount before the hook runs.
        write("shop/templates/migrate.yaml", "{{ if .Values.hook }}\n" + HOOK.formatted("robot") + "{{ end }}");
        write("shop/templates/web.yaml", DEPLOYMENT.replace("app: web", "app: {{ .Values.app }} "));

        JsonNode report = report(2, check(helm).call("shop", "--since", "HEAD"));

        assertThat(findings(report)).containsExactly("refused Deployment default/web shop/templates/web.yaml",
                "pending Job default/migrate shop/templates/migrate.yaml");
        assertThat(report.path("findings").findValues("runs")).map(JsonNode::toString)
                .containsExactly("[\"upgrade from HEAD with ci/label-values.yaml\"]",
                        "[\"fresh installation with ci/hook-values.yaml\"]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm", "helm@4"})
    @Tag("peers")
    void helmAdoptsTheObjectsOfTheTarget(String helm) throws Exception {
        chart("shop", "");
        write("shop/templates/web.yaml", DEPLOYMENT.replace("httpGet", " {{ .Values.probe }} "));
        write("shop/templates/password.yaml", PASSWORD);
        write("prod.yaml", "probe: httpGet");
        write("cluster.yaml", DEPLOYMENT
                + """
                        ---
                        {apiVersion: v1, kind: Secret, metadata: {name: password}, immutable: true, stringData: {password: a}}
                        ---
                        {apiVersion: v1, kind: Secret, type: helm.sh/release.v1, stringData: {release: a},
                         metadata: {name: sh.helm.release.v1.shop.v1, labels: {owner: helm, name: shop, status: deployed, version: "1"}}}
                        """);
        commit();
        write("prod.yaml", "probe: tcpSocket");

        JsonNode report = report(0,
                check(helm).call("shop", "--since", "HEAD", "--values", "prod.yaml", "--cluster", "cluster.yaml"));

        assertThat(findings(report)).isEmpty();
        assertThat(report.at("/runs/0/changes").findValuesAsString("result")).containsExactly("changed", "unchanged");
    }

    @ParameterizedTest
    @CsvSource({"helm, 0, server-warning", "helm@4, 2, helm-failed"})
    @Tag("peers")
    void aDependencyIsDownloadedAndAnUnknownFieldIsTreatedAsByHelm(String helm, int exitCode, String code)
            throws Exception {
        chart("library", "");
        write("library/templates/web.yaml", DEPLOYMENT.replace("minReadySeconds", "minReadySecs"));
        Program packer = inRepository(Peers.program(helm), List.of());
        packer.run("package", "library", "--destination=published");
        packer.run("repo", "index", "published");
        HttpServer server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                repository.resolve("published"), SimpleFileServer.OutputLevel.NONE);
        server.start();
        try {
            chart("shop", "dependencies: [{name: library, version: 1.0.0, repository: 'http://127.0.0.1:"
                    + server.getAddress().getPort() + "'}]");

            JsonNode findings = report(exitCode, check(helm).call("shop")).path("findings");

            assertThat(findings.findValuesAsString("code")).containsExactly(code);
            assertThat(findings.at("/0/cause").asString()).contains("minReadySecs");
            assertThat(repository.resolve("shop/charts")).doesNotExist();
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Starting", "Installing"})
    void anInterruptLeavesNothingBehind(String step) throws Exception {
        chart("shop", "");
        write("shop/templates/web.yaml", DEPLOYMENT);
        commit();
        write("shop/templates/web.yaml", DEPLOYMENT.replace("app:1", "app:2"));
        Path log = home.resolve("log");
        try (Running running = check("helm").start(log, "shop", "--since", "HEAD")) {
            Await.until(step, TestCluster.PATIENCE, () -> Files.readString(log).contains(step));
            TestCluster.signal("TERM", List.of(running.pid()));
            assertThat(running.end(TestCluster.PATIENCE)).isIn(130, 143);
        }
        assertThat(Files.readString(log)).doesNotContain("Exception");
    }

    @Test
    @Tag("ci")
    void findingsOfAKustomizationNameTheSourceFile() throws Exception {
        write("base/kustomization.yaml", "resources: [all.yaml]");
        write("base/all.yaml", DEPLOYMENT
                + "---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}");
        write("prod/kustomization.yaml", "{resources: [../base], namePrefix: prod-, namespace: prod}");
        commit();
        write("base/all.yaml", Files.readString(repository.resolve("base/all.yaml")).replace("selector: {app: web}",
                "selector: {app: wbe}"));

        assertThat(findings(report(2, check("kubectl").call("prod", "--since", "HEAD"))))
                .containsExactly("no-endpoints Service prod/prod-web base/all.yaml:13");
    }

    @Test
    void theStandardInputIsInstalledAndAFileOfTheRepositoryAcceptsFindings() throws Exception {
        write(".myriad-accept.yaml",
                """
                        {apiVersion: config.myriad.io/v1alpha1, kind: AcceptedFindings, findings: [{code: unresolved-reference, object: Job migrate}]}""");

        assertThat(report(0, check().callWith(HOOK.formatted("elsewhere"), "-")).at("/findings/0/severity").asString())
                .isEqualTo("accepted");
    }

    @Test
    void aMissingRevisionIsAnErrorAndAMissingPathAFirstInstallation() throws Exception {
        write("README.md", "");
        commit();
        write("web.yaml", DEPLOYMENT);
        commit();

        assertThat(findings(report(0, check().call("web.yaml", "--since", "HEAD~1"))))
                .containsExactly("first-installation  web.yaml");
        assertThat(check().call("web.yaml", "--since", "nowhere").err()).contains("has no revision 'nowhere'");
        git.run("clone", "--quiet", "--depth=1", repository.toUri().toString(), "shallow");
        assertThat(check().call("shallow/web.yaml", "--since", "HEAD~1").err()).contains("shallow clone",
                "git fetch --unshallow");
    }

    @Test
    @Tag("peers")
    void thePreCommitHookChecksTheStagedChange() throws Exception {
        // The hook's repository gets a script in place of the sources, so that nothing is built again.
        Files.copy(MyriadCommand.checkout().resolve(".pre-commit-hooks.yaml"),
                repository.resolve(".pre-commit-hooks.yaml"));
        write("myriad", "#!/bin/sh\nexec '" + MyriadCommand.checkout().resolve("myriad") + "' \"$@\"\n");
        assertThat(repository.resolve("myriad").toFile().setExecutable(true)).isTrue();
        write("web.yaml", DEPLOYMENT);
        write("compose.yaml", "services: {web: {image: web}}");
        commit();
        git.run("clone", "--quiet", ".", "../hooks");
        write("web.yaml", DEPLOYMENT.replace("app: web", "app: front"));
        git.run("add", "--all");

        Program.Output output = inRepository(Peers.program("pre-commit"), List.of())
                .with("PRE_COMMIT_HOME", home.resolve("cache").toString())
                .call("try-repo", "../hooks", "check-manifests");

        assertThat(output.out()).contains("Failed", "exit code: 2",
                "spec.selector.matchLabels.app: field is immutable");
    }
}
