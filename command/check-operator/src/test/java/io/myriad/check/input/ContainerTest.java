package io.myriad.check.input;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;
import io.myriad.check.launch.CheckRequest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ContainerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            value: "$(A_MODE) $$(A_MODE) $(LATER) $(A_LEVEL) $"                           | fast $(A_MODE) $(LATER) 2 $
            valueFrom: {secretKeyRef: {name: login, key: user}}                           | me
            valueFrom: {secretKeyRef: {name: login, key: word}}                           | new
            valueFrom: {configMapKeyRef: {name: settings, key: MODE}}                     | fast
            valueFrom: {configMapKeyRef: {name: settings, key: NONE, optional: true}}     | earlier
            valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}                  | shop
            valueFrom: {fieldRef: {fieldPath: status.podIP}}                              | 127.0.0.1
            valueFrom: {resourceFieldRef: {resource: requests.memory, divisor: 1Mi}}      | 64
            valueFrom: {resourceFieldRef: {resource: limits.cpu, containerName: sidecar}} | 2
            """)
    void variablesAreResolvedInOrder(String definition, String value) {
        assertThat(new Variables(
                Pods.of("""
                        containers: [{name: main, resources: {limits: {memory: 64Mi}}, envFrom: [{prefix: A_, configMapRef: {name: settings}}],
                          env: [{name: X, value: earlier}, {name: X, %s}, {name: LATER, value: late}]},
                          {name: sidecar, resources: {limits: {cpu: 1500m}}}]
                        """
                        .formatted(definition)),
                Map.of("A_LEVEL", "2")).values()).containsEntry("X", value);
    }

    @Test
    void variablesThatAreLeftOutAreNamed() {
        Variables variables = new Variables(Pods.of("""
                containers: [{envFrom: [{secretRef: {name: cloud}}], env: [{name: MODE, value: fast},
                  {name: TOKEN, valueFrom: {secretKeyRef: {name: login, key: token}}},
                  {name: GIVEN, valueFrom: {secretKeyRef: {name: cloud, key: token}}},
                  {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}},
                  {name: CORES, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]}]
                """), Map.of("MODE", "slow", "GIVEN", "mine", "OTHER", "unused"));

        assertThat(variables.values()).isEqualTo(Map.of("MODE", "slow", "GIVEN", "mine"));
        assertThat(variables.leftOut()).map(text -> text.replaceFirst(" \\(.*", ""))
                .containsExactly("those of Secret cloud", "MODE", "TOKEN", "NODE", "CORES");
    }

    private static List<String> arguments(String container, String command) {
        return ContainerArguments.missingFrom(List.of(command.split(" ", -1)),
                Pods.of("containers: [{" + container + "}]").container());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            args: [--a=1, --b, x, --c]                            | manager -b=y --a 2          | --c
            command: [/manager, --a], args: [--b]                 | manager --a=false           | --b
            args: [serve, --role, serve]                          | manager serve               | --role serve
            args: [serve]                                         | manager                     | serve
            args: [/bin/manager, --a]                             | ./manager                   | --a
            command: [python3, -u, /app/main.py], args: [-u, me]  | python -u op.py             | -u me
            command: [tini, --, java, -cp, /lib, Main, --a]       | java -jar op.jar            | --a
            command: [kopf, run, --verbose, /src/op.py, -A]       | venv/bin/kopf run src/op.py | --verbose -A
            args: [--kubeconfig, /etc/config, --a]                | manager --kubeconfig=own    | --a
            """)
    void theCommandOverridesArguments(String container, String command, String added) {
        assertThat(String.join(" ", arguments(container, command))).isEqualTo(added);
    }

    @Test
    void theArgumentsInAShellScriptAreNotGuessed() {
        assertThatThrownBy(() -> arguments("command: [/bin/sh, -ec], args: [exec /manager --a]", "manager"))
                .hasMessageContaining("runs a shell script");
    }

    @Test
    void volumesGetTheirFilesOrAreNamed() {
        OperatorPod pod = Pods
                .of("""
                        containers: [{volumeMounts: [{name: all, mountPath: /all}, {name: tls, mountPath: /tls}, {name: host, mountPath: /host},
                          {name: work, mountPath: /work}, {name: work, mountPath: /up, subPathExpr: $(UP)}], env: [{name: UP, value: ..}]}],
                        initContainers: [{name: copy, volumeMounts: [{name: work}]}],
                        volumes: [{name: tls, secret: {secretName: issued}}, {name: host, hostPath: {path: /}}, {name: work, emptyDir: {}},
                          {name: all, projected: {sources: [{configMap: {name: settings, items: [{key: MODE, path: a/mode}]}},
                            {secret: {name: login}}, {secret: {name: cloud}}, {serviceAccountToken: {path: token}},
                            {configMap: {name: kube-root-ca.crt}}, {downwardAPI: {items: [{path: ns, fieldRef: {fieldPath: metadata.namespace}}]}}]}}]
                        """);
        Volumes volumes = new Volumes(pod, new Variables(pod, Map.of()), new Volumes.Credentials("T", "A", "C", "K"),
                true);

        assertThat(volumes.mounts().stream().flatMap(mount -> mount.files().entrySet().stream()
                .map(file -> mount.path().getFileName() + "/" + file.getKey() + "="
                        + new String(file.getValue(), UTF_8))))
                .containsExactlyInAnyOrder("all/a/mode=fast", "all/user=me", "all/word=new", "all/token=T",
                        "all/ca.crt=A",
                        "all/ns=ops", "tls/tls.crt=C", "tls/tls.key=K", "tls/ca.crt=A", "serviceaccount/token=T",
                        "serviceaccount/ca.crt=A", "serviceaccount/namespace=ops");
        assertThat(volumes.leftOut()).containsExactly("/all (the manifests have no Secret cloud)", "/host (hostPath)",
                "/work (empty, since the init container copy does not run)",
                "/up (its subPath leads out of the volume)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the operator exited: unable to load in-cluster configuration | false | true
            the operator exited: unable to load in-cluster configuration | true  | false
            the operator sent no request: Service host/port is not set   | false | true
            the operator exited: open /tls/tls.crt: no such file         | false | true
            the operator exited: panic in crypto/tls                     | false | false
            cannot apply Shop in-cluster                                 | false | false
            """)
    void anOperatorThatExpectsAPodGetsAHint(String error, boolean inCluster, boolean hinted) {
        assertThat(StartAdvice
                .addTo(error, new CheckRequest.Program(List.of(), Path.of("."), List.of(), false, inCluster),
                        Pods.of("containers: [{volumeMounts: [{mountPath: /tls}]}]").container(), List.of())
                .contains("--in-cluster")).isEqualTo(hinted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Job         | other: annotation                                                     | false
            Job         | helm.sh/hook: post-install                                            | true
            Secret      | helm.sh/hook: pre-install                                             | false
            RoleBinding | helm.sh/hook: pre-delete                                              | true
            RoleBinding | helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded | true
            """)
    void onlyHooksThatStayAreInstalled(String kind, String annotations, boolean leftOut) {
        assertThat(HelmHooks.isTransient(Yaml.manifests(
                "{apiVersion: v1, kind: %s, metadata: {name: a, annotations: {%s}}}".formatted(kind, annotations))
                .getFirst())).isEqualTo(leftOut);
    }
}
