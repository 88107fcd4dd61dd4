package io.myriad.importer.copy;

import java.math.BigInteger;
import java.time.InstantSource;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.apiserver.allocation.PortBitmap;
import io.myriad.control.client.ApiObject;
import io.myriad.model.simulation.Imported;
import io.myriad.model.simulation.NodeOutage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class ClusterCopyTest {
    private static final String NODE = "{apiVersion: v1, kind: Node, metadata: {name: a}}";
    private static final String DEFINITION = """
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: bundles.example.com},
             spec: {group: example.com, scope: Namespaced, names: {kind: Bundle, plural: bundles},
                    versions: [{name: v1, served: true, storage: true}]}}""";

    private Copy result;
    private Map<String, byte[]> values;

    private void copy(String... objects) {
        ClusterCopy copy = new ClusterCopy(new Notes(), InstantSource.system(), new Random(1));
        for (int i = 0; i < objects.length; i++) {
            copy.add(YamlReader.read(objects[i].getBytes(UTF_8)), "dump:" + (i + 1));
        }
        result = copy.finish();
        values = StoreValues.of(result.objects());
    }

    private JsonNode stored(String key) {
        assertThat(values).containsKey("/registry/" + key);
        return ApiObject.of(values.get("/registry/" + key)).tree();
    }

    private static String pod(String name, String metadata, String spec, String phase) {
        return "{apiVersion: v1, kind: Pod, metadata: {name: %s, %s}, spec: {containers: [{name: c}], %s}, status: {phase: %s}}"
                .formatted(name, metadata, spec, phase);
    }

    private static String owner(String kind, String name) {
        return "ownerReferences: [{apiVersion: apps/v1, kind: %s, name: %s, uid: %s, controller: true}]".formatted(kind,
                name, name);
    }

    private static String workload(String kind) {
        return """
                {apiVersion: apps/v1, kind: %s, metadata: {name: web, uid: web}, spec: {selector: {matchLabels: {app: web}},
                 template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: app}]}}}}"""
                .formatted(kind);
    }

    @Test
    void noValueOfASecretIsCopiedOrReported() {
        String secret = """
                {apiVersion: v1, kind: Secret, metadata: {name: s, annotations: {example.com/original: confidential}},
                 data: {a: Y29uZmlkZW50aWFs}, stringData: {b: confidential}}""";
        copy(secret, DEFINITION, "{apiVersion: v1, kind: Secret, metadata: {name: broken}, data: confidential}",
                "{apiVersion: v1, kind: Secret, metadata: {name: token}, type: bootstrap.kubernetes.io/token}",
                "{apiVersion: example.com/v1, kind: Bundle, metadata: {name: b, annotations: {applied: confidential}}, spec: ["
                        + secret + "]}");

        assertThat(stored("secrets/default/s").path("data").propertyNames()).containsExactly("a", "b");
        assertThat(stored("secrets/default/s").at("/metadata/labels").has(Imported.PLACEHOLDER_LABEL)).isTrue();
        assertThat(stored("example.com/bundles/default/b").at("/spec/0/data/a").asString())
                .isEqualTo("cGxhY2Vob2xkZXI=");
        assertThat(values).doesNotContainKey("/registry/secrets/default/token");
        assertThat(result.report() + values.values().stream().map(value -> new String(value, UTF_8))
                .collect(Collectors.joining()))
                .doesNotContain("confidential", "Y29uZmlkZW50aWFs");
    }

    @Test
    void listsWhatIsNotSound() {
        copy("{apiVersion: v1, kind: ConfigMap, metadata: {name: c, resourceVersion: '9'}, data: {age: old}}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: c, resourceVersion: '10'}, data: {age: new}}",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: ../secrets/c}}",
                "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {capacity: {cpu: many}}}",
                "{apiVersion: example.com/v1, kind: Bundle, metadata: {name: b}}",
                "{apiVersion: batch/v1beta1, kind: CronJob, metadata: {name: j}}",
                pod("p", "", "nodeName: a", "Running"));

        assertThat(result.report().taken()).isEqualTo(Map.of("ConfigMap", 1));
        assertThat(stored("configmaps/default/c").at("/data/age").asString()).isEqualTo("new");
        assertThat(result.report().text()).contains("(ConfigMap default/c at dump:2)", "a valid name (dump:3)",
                "invalid fields (dump:4: status.capacity)", "unknown kind Bundle.example.com", "batch/v1beta1 (dump:6)",
                "(Pod default/p)").doesNotContain("pods without a complete status", "many");
        assertThat(result.gaps().all()).extracting(Gaps.Gap::kind).containsExactlyInAnyOrder("ConfigMap", "Node",
                "Bundle.example.com", "CronJob.batch", "Pod");
        assertThat(result.report().commonestCauses()).hasSizeLessThan(250);
    }

    @Test
    void keepsEveryKindAndNamespaceOfGapsBeyondTheLimit() {
        Coverage coverage = new Coverage();
        for (int i = 0; i < 2 * Coverage.NAMED_GAPS_MAX; i++) {
            coverage.add(new Gaps.Gap(Gaps.Cause.LEFT_OUT, Key.POD, "a", "pod-" + i, ""));
        }
        coverage.add(new Gaps.Gap(Gaps.Cause.LEFT_OUT, Key.POD, "b", "last", ""));

        assertThat(coverage.gaps(Map.of()).all()).hasSize(Coverage.NAMED_GAPS_MAX + 2).last()
                .extracting(Gaps.Gap::namespace).isEqualTo("b");
    }

    @Test
    void registrationsAreKeptOutOfTheStore() {
        copy(NODE, """
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: w},
                 webhooks: [{name: a, clientConfig: {caBundle: Y2E=}}, {name: b, clientConfig: {caBundle: masked}}]}""",
                "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.a}, spec: {service: {name: s}}}",
                "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.apps}, spec: {}}");

        assertThat(result.registrations()).hasSize(2).asString().doesNotContain("caBundle");
        assertThat(result.report().taken()).containsOnlyKeys("Node");
        assertThat(result.gaps().all()).isEmpty();
    }

    @Test
    void aForkIsIndependent() {
        copy(NODE);
        Key node = new Key(Key.NODE, "", "a");
        result.objects().fork().remove(node);

        assertThat(result.objects().has(node)).isTrue();
    }

    @Test
    void pressureDoesNotReviveAFailedNode() {
        copy("""
                {apiVersion: v1, kind: Node, metadata: {name: a},
                 status: {conditions: [{type: Ready, status: 'False'}, {type: DiskPressure, status: 'True'}]}}""");

        assertThat(stored("minions/a").at("/metadata/annotations").path(NodeOutage.ANNOTATION).asString())
                .isEqualTo(NodeOutage.NOT_READY.text());
    }

    @ParameterizedTest
    @CsvSource({"'', ConfigMap, true", "'', ServiceAccount, false", "1, ConfigMap, true", "1, ServiceAccount, false"})
    void aTemplateGetsItsAccountOnlyIfTheSourceIsSilentAboutAccounts(String version, String otherKind, boolean added) {
        copy(workload("Deployment").replace("containers:", "serviceAccountName: w, priorityClassName: p, containers:"),
                "{apiVersion: v1, kind: %s, metadata: {name: other, resourceVersion: '%s'}}".formatted(otherKind,
                        version));

        assertThat(result.gaps().isModel()).isEqualTo(version.isEmpty());
        assertThat(values.containsKey("/registry/serviceaccounts/default/w")).isEqualTo(added);
        assertThat(stored("priorityclasses/p").at("/metadata/labels").has(Imported.PLACEHOLDER_LABEL)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            csi: {driver: ebs.csi.aws.com}  | ReadWriteOnce | ''                                      | true
            csi: {driver: ebs.csi.aws.com}  | ReadWriteMany | ''                                      | false
            csi: {driver: efs.csi.aws.com}  | ReadWriteOnce | ''                                      | false
            csi: {driver: efs.csi.aws.com}  | ReadWriteOnce | name: other}, spec: {                   | true
            csi: {driver: disk}             | ReadWriteOnce | name: disk}, spec: {attachRequired: false | false
            gcePersistentDisk: {pdName: a}  | ReadWriteOnce | ''                                      | true
            local: {path: /a}               | ReadWriteOnce | ''                                      | false
            """)
    void anAttachableVolumeIsUsedOnOneNode(String source, String mode, String driver, boolean exclusive) {
        copy("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: {volumeName: v}}",
                "{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {accessModes: [%s], %s}}"
                        .formatted(mode, source),
                driver.isEmpty()
                        ? NODE
                        : "{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {" + driver + "}}");

        assertThat(stored("persistentvolumeclaims/default/c").at("/metadata/annotations")
                .has(Adaptations.CLAIM_PROVISIONER)).isEqualTo(exclusive);
    }

    @Test
    void aPodOutlivesItsMissingOwner() {
        copy(NODE, pod("p", owner("StatefulSet", "db"), "nodeName: a", "Running"));

        JsonNode metadata = stored("pods/default/p").path("metadata");
        assertThat(metadata.path("ownerReferences")).isEmpty();
        assertThat(metadata.path("annotations").path(Imported.MISSING_OWNER).asString()).isEqualTo("StatefulSet/db");
    }

    @Test
    void onlyARunningPodProvesThatItsClaimExisted() {
        copy(NODE, pod("p", "", "nodeName: a, priority: 7, priorityClassName: high,"
                + " volumes: [{persistentVolumeClaim: {claimName: used}}, {secret: {secretName: s, items: [{key: k}]}}]",
                "Running"),
                pod("q", "", "volumes: [{persistentVolumeClaim: {claimName: awaited}}]", "Pending"));

        JsonNode claim = stored("persistentvolumeclaims/default/used");
        assertThat(stored("persistentvolumes/" + claim.at("/spec/volumeName").asString()).at("/spec/claimRef/uid"))
                .isEqualTo(claim.at("/metadata/uid"));
        assertThat(values).doesNotContainKey("/registry/persistentvolumeclaims/default/awaited");
        assertThat(stored("priorityclasses/high").path("value").asInt()).isEqualTo(7);
        assertThat(stored("secrets/default/s").path("data").propertyNames()).containsExactly("k");
    }

    @Test
    void rebuildsTheReplicaSetsOfARollout() {
        copy(workload("Deployment"),
                pod("p", "creationTimestamp: '2025-01-01T00:00:00Z', labels: {pod-template-hash: old}, "
                        + owner("ReplicaSet", "web-old"), "", "Pending"),
                pod("q", "creationTimestamp: '2025-02-01T00:00:00Z', labels: {pod-template-hash: new}, "
                        + owner("ReplicaSet", "web-new"), "", "Pending"));

        assertThat(stored("replicasets/default/web-new").at("/spec/template/metadata/annotations")).isEmpty();
        assertThat(stored("replicasets/default/web-old").at("/spec/template/metadata/annotations")).isNotEmpty();
        assertThat(stored("pods/default/p").at("/metadata/ownerReferences")).hasSize(1);
    }

    @Test
    void theNewestRevisionGetsTheTemplateAsThisReleaseSerializesIt() {
        copy(workload("DaemonSet"),
                "{apiVersion: apps/v1, kind: ControllerRevision, revision: 2, data: {spec: {template: {}}},"
                        + " metadata: {name: web-abc, " + owner("DaemonSet", "web") + "}}");

        assertThat(stored("controllerrevisions/default/web-abc").at("/data/spec/template/spec"))
                .hasToString(stored("daemonsets/default/web").at("/spec/template/spec").toString());
    }

    @Test
    void reservesTheAddressesAndPortsOfServices() {
        copy("{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {type: NodePort, clusterIPs: [10.96.0.9], ports: [{port: 1, nodePort: 30002}]}}");

        assertThat(stored("ipaddresses/10.96.0.9").at("/spec/parentRef/name").asString()).isEqualTo("s");
        assertThat(values.get("/registry/ranges/servicenodeports"))
                .isEqualTo(PortBitmap.encode(30_000, 2_768, BigInteger.valueOf(4)));
    }
}
