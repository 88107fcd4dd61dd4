package io.myriad.hollow.pod;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.Reference;
import io.myriad.hollow.node.TestNode;
import io.myriad.hollow.preflight.ObjectKeys;

import static org.assertj.core.api.Assertions.assertThat;

/** Pods wait for what they refer to, and fail where another pod has their port. */
class PodReferencesTest {
    private static final ObjectName CONFIG = new ObjectName(ObjectName.Kind.CONFIG_MAP, "default", "settings");
    private static final String VOLUME = "'volumes':[{'name':'v','configMap':{'name':'settings'%s}}],"
            + "'containers':[{'name':'c','volumeMounts':[{'name':'v','mountPath':'/v'}]}]";
    private static final String VARIABLE = "'containers':[{'name':'c','env':[{'name':'X','valueFrom':"
            + "{'configMapKeyRef':{'name':'settings','key':'x'%s}}}]}]";

    private final TestNode node = new TestNode();

    private String phase() {
        return node.status().path("phase").asString();
    }

    private String waiting(String field) {
        return node.container().path("state").path("waiting").path(field).asString("");
    }

    private void answer(int code, String... keys) {
        node.tell(new NodeInput.ObjectRead(0, CONFIG, code, ObjectKeys.of(keys), "", false));
    }

    private static List<Reference> references(TestNode node, String spec) {
        PodSpec read = node.pod("web", "", spec, "").spec();
        return Stream.concat(read.references().stream(),
                read.containers().stream().flatMap(container -> container.launch().references().stream())).toList();
    }

    @Test
    void aVolumeOfAMissingConfigMapKeepsThePodInCreation() {
        node.see("", VOLUME.formatted(""), "");
        node.pass(200);
        answer(404);
        assertThat(phase()).isEqualTo("Pending");
        assertThat(waiting("reason")).isEqualTo("ContainerCreating");
        assertThat(node.status().has("podIP")).isFalse();
        assertThat(node.events()).containsExactly(
                "web FailedMount: MountVolume.SetUp failed for volume \"v\" : configmap \"settings\" not found");
        node.pass(1_100);
        answer(404);
        assertThat(node.events()).isEmpty();
        node.pass(1_100);
        answer(200);
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void aVariableOfAMissingKeyIsAnErrorOfTheContainer() {
        node.see("", VARIABLE.formatted(""), "");
        node.pass(200);
        answer(200, "y");
        assertThat(phase()).isEqualTo("Pending");
        assertThat(waiting("reason")).isEqualTo("CreateContainerConfigError");
        assertThat(waiting("message")).isEqualTo("couldn't find key x in ConfigMap default/settings");
        assertThat(node.events()).hasSize(2).last()
                .isEqualTo("web/c Failed: Error: couldn't find key x in ConfigMap default/settings");
        node.pass(11_000);
        answer(200, "x");
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void whatIsOptionalIsNotAskedFor() {
        assertThat(references(node, VOLUME.formatted(",'optional':true"))).isEmpty();
        assertThat(references(node, VARIABLE.formatted(",'optional':true"))).isEmpty();
        assertThat(references(node, "'volumes':[{'name':'kube-api-access-x2b4c','projected':{'sources':[{'configMap':"
                + "{'name':'kube-root-ca.crt'}}]}}],'containers':[{'name':'c','volumeMounts':"
                + "[{'name':'kube-api-access-x2b4c'}]}]")).isEmpty();
    }

    @Test
    void findsEveryKindOfReference() {
        List<Reference> found = references(node, "'volumes':[{'name':'a','secret':{'secretName':'s','items':"
                + "[{'key':'k'}]}},{'name':'b','persistentVolumeClaim':{'claimName':'p'}},{'name':'d','projected':"
                + "{'sources':[{'clusterTrustBundle':{'name':'t'}}]}},{'name':'unused','secret':{'secretName':'u'}}],"
                + "'containers':[{'name':'c','envFrom':[{'secretRef':{'name':'e'}}],"
                + "'volumeMounts':[{'name':'a'},{'name':'b'},{'name':'d'}]}]");
        assertThat(found).extracting(Reference::missingObject).containsExactly(
                "MountVolume.SetUp failed for volume \"a\" : secret \"s\" not found",
                "Unable to attach or mount volumes: unmounted volumes=[b], unattached volumes=[], failed to process"
                        + " volumes=[b]: error processing PVC default/p: failed to fetch PVC from API server:"
                        + " persistentvolumeclaims \"p\" not found",
                "MountVolume.SetUp failed for volume \"d\" : clustertrustbundle.certificates.k8s.io \"t\" not found",
                "secret \"e\" not found");
        assertThat(found.getFirst().missingKey())
                .isEqualTo("MountVolume.SetUp failed for volume \"a\" : references non-existent secret key: k");
    }

    @Test
    void manyPodsAskOnceForTheSameObject() {
        for (int i = 0; i < 100; i++) {
            node.tell(new NodeInput.PodSeen(0, null, node.pod("p" + i, "", VOLUME.formatted(""), "")));
        }
        node.api.take();
        int asked = 0;
        for (int tick = 0; tick < 20; tick++) {
            node.advance(10);
            asked += (int) node.api.take().stream().filter(call -> call.startsWith("read ")).count();
        }
        assertThat(asked).isOne();
    }

    @Test
    void asksAgainAfterTheClockWasSetBack() {
        node.see("", VOLUME.formatted(""), "");
        node.pass(200);
        answer(404);
        node.clockError = -3_600_000;
        node.api.take();
        node.tell(new NodeInput.PodSeen(0, null, node.pod("other", "", VOLUME.formatted(""), "")));
        int asked = 0;
        for (int tick = 0; tick < 200; tick++) {
            node.advance(10);
            asked += (int) node.api.take().stream().filter(call -> call.startsWith("read ")).count();
        }
        assertThat(asked).isOne();
    }

    /** As in a cluster whose nodes have no such right yet. */
    @Test
    void whereReadingIsForbiddenPodsStart() {
        node.see("", VOLUME.formatted(""), "");
        node.pass(200);
        answer(403);
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void aPodWhosePortIsTakenFails() {
        String spec = "'containers':[{'name':'c','ports':[{'containerPort':80,'hostPort':80,'protocol':'%s'}]}]";
        PodView first = node.pod("first", "", spec.formatted("TCP"), "");
        node.tell(new NodeInput.PodSeen(0, null, first));
        node.pass(200);
        node.see("", spec.formatted("TCP"), "");
        node.pass(10);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.status().path("reason").asString()).isEqualTo("NodePorts");
        assertThat(node.status().path("message").asString()).isEqualTo("Pod was rejected: Predicate NodePorts failed:"
                + " node(s) didn't have free ports for the requested pod ports");
        node.tell(new NodeInput.PodSeen(0, null, node.pod("udp", "", spec.formatted("UDP"), "")));
        assertThat(phase()).isEqualTo("Pending");
        node.tell(new NodeInput.PodSeen(0, first, null));
        node.tell(new NodeInput.PodSeen(0, null, node.pod("next", "", spec.formatted("TCP"), "")));
        assertThat(phase()).isEqualTo("Pending");
    }
}
