package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.model.PodView;

import static org.assertj.core.api.Assertions.assertThat;

/** Which pods a node rejects, and which it admits but cannot start. */
class PodAdmissionTest extends PodFixture {
    private static final String PLAIN = containers(app("c"));
    private static final String RUNNING = "Running c=Ready";

    private static String requesting(String resource, String amount) {
        return containers(app("c", "'resources':{'requests':{'" + resource + "':'" + amount + "'}}"));
    }

    private void offer(String resource, String amount) {
        node.stored.withObject("/status/capacity").put(resource, amount);
        node.stored.withObject("/status/allocatable").put(resource, amount);
    }

    private PodView neighbor(String name, String spec) {
        PodView pod = node.pod(name, "", spec, "");
        node.tell(new NodeInput.PodSeen(0, null, pod));
        node.pass(200);
        return pod;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'nodeSelector':{'disk':'ssd'}|NodeAffinity",
            "'affinity':{'nodeAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':{'nodeSelectorTerms':"
                    + "[{'matchFields':[{'key':'metadata.name','operator':'In','values':['other']}]}]}}}|NodeAffinity",
            "'os':{'name':'windows'}|PodOSNotSupported", "'overhead':{'memory':'1Ti'}|OutOfmemory",
            "'resources':{'requests':{'hugepages-1Gi':'1Gi'}}|OutOfhugepages-1Gi",
            "'securityContext':{'sysctls':[{'name':'kernel.msgmax','value':'1'}]}|SysctlForbidden"})
    void rejectsAPodWithAnEvent(String field, String reason) {
        start(field + "," + PLAIN);
        assertThat(summary()).isEqualTo("Failed " + reason);
        assertThat(node.events()).singleElement().asString().startsWith("web " + reason + ": ");
    }

    @Test
    void countsTheRequestsOfOtherPods() {
        neighbor("other", requesting("cpu", "30"));
        start(requesting("cpu", "3"));
        assertThat(summary()).isEqualTo("Failed OutOfcpu");
        assertThat(node.status().path("message").asString()).isEqualTo("Pod was rejected: Node didn't have enough"
                + " resource: cpu, requested: 3000, used: 30000, capacity: 32000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pods", "example.com/gpu"})
    void goesByTheNodesOwnStatus(String resource) {
        offer(resource, "1");
        node.watchNode();
        String spec = resource.equals("pods") ? PLAIN : requesting(resource, "1");
        neighbor("other", spec);
        start(spec);
        assertThat(summary()).isEqualTo("Failed OutOf" + resource);
    }

    /** A kubelet leaves such a resource to the scheduler. */
    @Test
    void reportsAnExtendedResourceThatTheNodeDoesNotList() {
        start(requesting("example.com/gpu", "1"));
        assertThat(summary()).isEqualTo(RUNNING);
        assertThat(events("ExtendedResourceIgnored")).singleElement().asString().contains("example.com/gpu");
    }

    @ParameterizedTest
    @CsvSource({"NoExecute, other, Failed TaintToleration", "NoExecute, k, " + RUNNING,
            "NoSchedule, other, " + RUNNING})
    void checksOnlyNoExecuteTaints(String effect, String tolerated, String expected) {
        node.stored.withObject("spec").putArray("taints").addObject().put("key", "k").put("effect", effect);
        node.watchNode();
        start("'tolerations':[{'key':'" + tolerated + "','operator':'Exists'}]," + PLAIN);
        assertThat(summary()).isEqualTo(expected);
    }

    @Test
    void aWindowsPodRunsOnAWindowsNodeWithoutALinuxUser() {
        node.stored.withObject("/status/nodeInfo").put("operatingSystem", "windows");
        node.stored.withObject("/metadata/labels").put("kubernetes.io/os", "windows");
        node.watchNode();
        start("'os':{'name':'windows'}," + PLAIN);
        assertThat(summary()).isEqualTo(RUNNING);
        assertThat(node.container().has("user")).isFalse();
    }

    // ---- races with the scheduler

    @Test
    void readsTheNodeBeforeRejectingInCaseItsWatchLags() {
        offer("cpu", "128");
        node.stored.withObject("/metadata/labels").put("disk", "ssd");
        start("'nodeSelector':{'disk':'ssd'}," + requesting("cpu", "100"));
        assertThat(summary()).isEqualTo(RUNNING);
    }

    @Test
    void aPredecessorThatHasEndedDoesNotCount() {
        neighbor("completed", NEVER + requesting("cpu", "32"));
        node.pass(1_000);
        String slow = "'terminationGracePeriodSeconds':600,"
                + containers(sh("c", "sleep 900", "'resources':{'requests':{'cpu':'32'}}"));
        PodView failed = neighbor("failed", slow);
        assertThat(summary()).isEqualTo(RUNNING);
        node.tell(new NodeInput.PodSeen(0, failed, node.pod("failed", "", slow, "'phase':'Failed'")));
        start(requesting("cpu", "32"));
        assertThat(summary()).isEqualTo(RUNNING);
    }

    /** After a relist, an informer reports deletions last. */
    @Test
    void aDeletionThatArrivesRightAfterThePodMakesRoom() {
        PodView deleted = neighbor("deleted", requesting("cpu", "32"));
        node.see("", requesting("cpu", "32"), "");
        node.tell(new NodeInput.PodSeen(0, deleted, null));
        assertThat(after(200)).isEqualTo(RUNNING);
    }

    // ---- admitted, but not started

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"'persistentVolumeClaim':{'claimName':'data'}|data",
            "'ephemeral':{}|web-v"})
    void waitsUntilItsClaimIsBound(String source, String name) {
        ObjectName claim = new ObjectName(ObjectName.Kind.CLAIM, "default", name);
        ObjectNode stored = JsonNodeFactory.instance.objectNode();
        start("'volumes':[{'name':'v'," + source + "}]," + containers(app("c", "'volumeMounts':[{'name':'v'}]")));
        node.tell(NodeInput.ObjectRead.of(0, claim, 200, stored));
        assertThat(after(1_100)).isEqualTo("Pending c=ContainerCreating");
        assertThat(events("FailedMount")).singleElement().asString().endsWith(name + ": PVC is not bound");
        stored.putObject("status").put("phase", "Bound");
        node.tell(NodeInput.ObjectRead.of(0, claim, 200, stored));
        assertThat(summary()).isEqualTo(RUNNING);
    }

    @Test
    void waitsForAnAddressWhichACompletedPodGivesUp() {
        offer("pods", "1000");
        node.watchNode();
        node.pass(10);
        String job = NEVER + containers(sh("c", "sleep 60"));
        for (int i = 0; i < 300; i++) {
            node.tell(new NodeInput.PodSeen(0, null, node.pod("job-" + i, "", job, "")));
        }
        node.pass(1_000);
        start(PLAIN);
        assertThat(after(5_000)).isEqualTo("Pending c=ContainerCreating");
        assertThat(events("FailedCreatePodSandBox")).filteredOn(event -> event.startsWith("web ")).hasSize(1);
        node.pass(150_000);
        assertThat(events("Started")).hasSize(301);
    }

    @ParameterizedTest
    @CsvSource({"0, Pending c=CreateContainerConfigError", "1000, " + RUNNING})
    void runAsNonRootRefusesUserZero(int user, String expected) {
        start("'securityContext':{'runAsNonRoot':true},"
                + containers(app("c", "'securityContext':{'runAsUser':" + user + "}")));
        assertThat(summary()).isEqualTo(expected);
    }

    @Test
    void anImageThatIsNeverPulledIsAbsentUnlessAnAnnotationSaysOtherwise() {
        String spec = containers(app("c", "'imagePullPolicy':'Never'"));
        start(spec);
        assertThat(after(60_000)).isEqualTo("Pending c=ErrImageNeverPull");
        assertThat(events("ErrImageNeverPull")).singleElement().asString().contains("myriad.io/images-loaded=true");
        annotate("images-loaded=true", "fail=image-pull");
        update(spec);
        assertThat(after(60_000)).isEqualTo("Pending c=ErrImageNeverPull");
        annotate("images-loaded=true");
        update(spec);
        assertThat(summary()).isEqualTo(RUNNING);
    }

    @Test
    void anImageThatIsNeverPulledIsPresentIfAnotherContainerPullsIt() {
        start(containers(app("c", "'imagePullPolicy':'Never'"), app("d", "'imagePullPolicy':'Always'")));
        assertThat(after(1_000)).startsWith("Running").doesNotContain("ErrImageNeverPull");
    }
}
