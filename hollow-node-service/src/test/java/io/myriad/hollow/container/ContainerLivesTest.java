package io.myriad.hollow.container;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.node.TestNode;
import io.myriad.hollow.pod.PodFixture;
import io.myriad.hollow.preflight.ObjectKeys;

import static org.assertj.core.api.Assertions.assertThat;

/** Each container starts, exits and restarts by its own command and rules. */
class ContainerLivesTest extends PodFixture {
    private static final String SIDECAR = "'restartPolicy':'Always'";

    private static String rule(String action, String operator, int code) {
        return "'restartPolicy':'Never','restartPolicyRules':[{'action':'%s','exitCodes':{'operator':'%s','values':[%d]}}]"
                .formatted(action, operator, code);
    }

    @Test
    void anOrdinaryPodCostsTwoWritesAndThreeEvents() {
        start(containers(app("c")));
        assertThat(after(600_000)).isEqualTo("Running c=Ready");
        assertThat(node.api.podPatches).hasSize(2);
        assertThat(node.events()).hasSize(3);
    }

    @Test
    void unknownInitContainersAndSucceedingProbesCostNoFurtherWrite() {
        start(init(app("i"), app("s", SIDECAR)) + containers(
                app("c", "'startupProbe':{'httpGet':{}},'readinessProbe':{'httpGet':{}},'livenessProbe':{'grpc':{}}")));
        assertThat(after(60_000)).isEqualTo("Running i=Completed(0) s=Ready c=Ready");
        assertThat(node.api.podPatches).hasSize(2);
    }

    @Test
    void containersEndSeparately() {
        start(NEVER + containers(sh("a", "sleep 5; exit 42"), sh("b", "true")));
        assertThat(after(2_000)).isEqualTo("Running a=Ready b=Completed(0)");
        assertThat(after(3_000)).isEqualTo("Failed a=Error(42) b=Completed(0)");
    }

    @Test
    void initContainersRunInOrder() {
        start(init(sh("i", "sleep 5"), sh("j", "sleep 5")) + containers(app("c")));
        assertThat(summary()).isEqualTo("Pending i=Running j=PodInitializing c=PodInitializing");
        assertThat(after(5_000)).isEqualTo("Pending i=Completed(0) j=Running c=PodInitializing");
        assertThat(condition("Initialized")).isEqualTo("False ContainersNotInitialized");
        assertThat(after(5_000)).isEqualTo("Running i=Completed(0) j=Completed(0) c=Ready");
        assertThat(condition("Initialized")).isEqualTo("True");
    }

    @Test
    void aFailingInitContainerFailsThePodOrIsRestarted() {
        start(NEVER + init(sh("i", "exit 7")) + containers(app("c")));
        assertThat(summary()).isEqualTo("Failed i=Error(7) c=PodInitializing");
        node = new TestNode();
        start(init(sh("i", "exit 7")) + containers(app("c")));
        assertThat(after(5_000)).isEqualTo("Pending i=CrashLoopBackOff*1 c=PodInitializing");
    }

    @Test
    void eachContainerHasItsOwnBackOff() {
        start(containers(sh("a", "exit 1"), sh("b", "sleep 20; exit 2"), app("c")));
        assertThat(after(25_000)).isEqualTo("Running a=CrashLoopBackOff*2 b=Ready*1 c=Ready");
    }

    @Test
    void aSidecarIsRestartedAndStoppedAfterTheJob() {
        start(NEVER + "'terminationGracePeriodSeconds':3," + init(sh("s", "sleep 10; exit 1", SIDECAR))
                + containers(sh("c", "sleep 12")));
        assertThat(after(12_500)).isEqualTo("Running s=Ready*1 c=Completed(0)");
        assertThat(after(3_000)).isEqualTo("Succeeded s=Error(137)*1 c=Completed(0)");
    }

    @Test
    void anEphemeralContainerEndsAndIsNotRestarted() {
        start(containers(app("c")));
        update(containers(app("c")) + ",'ephemeralContainers':[" + sh("debug", "sleep 5; exit 5") + "]");
        assertThat(after(1_000)).isEqualTo("Running c=Ready debug=Running");
        assertThat(after(30_000)).isEqualTo("Running c=Ready debug=Error(5)");
    }

    @Test
    void anInteractiveContainerEndsWithItsSession() {
        start(NEVER + containers(app("c", "'stdin':true")));
        assertThat(after(30_000)).isEqualTo("Running c=Ready");
        node.tell(new NodeInput.ContainerExited(0, "uid-web", "c", 4));
        assertThat(summary()).isEqualTo("Failed c=Error(4)");
    }

    @Test
    void aMissingSecretHoldsOnlyTheContainerThatNeedsIt() {
        start(containers(app("a", "'envFrom':[{'secretRef':{'name':'s'}}]"), app("b")));
        node.tell(new NodeInput.ObjectRead(0, new ObjectName(ObjectName.Kind.SECRET, "default", "s"), 404,
                ObjectKeys.of(), "",
                false));
        assertThat(summary()).isEqualTo("Pending a=CreateContainerConfigError b=Ready");
    }

    // ---- restart rules

    @ParameterizedTest
    @CsvSource({"In, 42, Running c=Ready*1", "In, 41, Failed c=Error(42)", "NotIn, 0, Running c=Ready*1",
            "NotIn, 42, Failed c=Error(42)"})
    void aRuleDecidesByExitCode(String operator, int code, String expected) {
        start(containers(sh("c", "sleep 5; exit 42", rule("Restart", operator, code))));
        assertThat(after(7_000)).isEqualTo(expected);
    }

    @Test
    void aContainersPolicyOverridesThePods() {
        start(NEVER + containers(sh("a", "sleep 5", "'restartPolicy':'Always'"), sh("b", "sleep 5; exit 1")));
        assertThat(after(7_000)).isEqualTo("Running a=Ready*1 b=Error(1)");
    }

    @Test
    void aRuleRestartsAllContainersFromTheFirstInitContainer() {
        start(NEVER + init(sh("i", "sleep 2"))
                + containers(sh("a", "sleep 900"),
                        sh("b", "sleep 10; exit 88", rule("RestartAllContainers", "In", 88))));
        assertThat(after(12_500)).isEqualTo("Running i=Completed(0) a=Ready b=Error(88)");
        assertThat(condition("AllContainersRestarting")).isEqualTo("True RestartAllContainersStarted");
        assertThat(after(3_000))
                .isEqualTo("Pending i=Running*1 a=RestartingAllContainers*1 b=RestartingAllContainers*1");
        assertThat(condition("Initialized")).isEqualTo("True");
        assertThat(after(2_000)).isEqualTo("Running i=Completed(0)*1 a=Ready*1 b=Ready*1");
        assertThat(condition("AllContainersRestarting")).isEqualTo("False");
    }

    // ---- annotations and assumptions

    @Test
    void anAnnotatedRunTimeKeepsTheExitCodeOfTheCommand() {
        annotate("run-seconds=30");
        start(NEVER + containers(sh("c", "exit 3")));
        assertThat(after(29_000)).isEqualTo("Running c=Ready");
        assertThat(after(1_000)).isEqualTo("Failed c=Error(3)");
    }

    @Test
    void theOtherContainersRunUntilTheNamedOneExits() {
        annotate("container=a", "run-seconds=5");
        start(NEVER + containers(app("b"), app("a"), sh("c", "sleep 900")));
        assertThat(after(4_000)).isEqualTo("Running b=Ready a=Ready c=Ready");
        assertThat(after(1_000)).isEqualTo("Succeeded b=Completed(0) a=Completed(0) c=Completed(0)");
    }

    @Test
    void annotationsMayNameASidecar() {
        annotate("container=s", "exit-code=1");
        start(init(app("s", SIDECAR)) + containers(app("c")));
        assertThat(after(5_000)).isEqualTo("Running s=CrashLoopBackOff*1 c=Ready");
    }

    @Test
    void anAssumedSuccessIsReported() {
        start(NEVER + init(app("i", "'command':['migrate']")) + containers(app("c")));
        assertThat(after(1_000)).isEqualTo("Succeeded i=Completed(0) c=Completed(0)");
        assertThat(events("CommandNotInterpreted")).satisfiesExactly(
                event -> assertThat(event).contains("Cannot interpret the command of container i: ",
                        "Assuming that it exits with code 0 after 0s"),
                event -> assertThat(event).contains("Container c runs the entrypoint of its image",
                        "Assuming that it exits with code 0 after 1s"));
    }

    @Test
    void anUnknownServerIsReportedOnceAcrossRestarts() {
        String server = app("c", "'command':['nginx']");
        start(containers(server));
        update(containers(server.replace("'app'", "'app:2'")));
        assertThat(after(5_000)).isEqualTo("Running c=Ready*1");
        assertThat(events("CommandNotInterpreted")).singleElement().asString().contains("that it keeps running");
    }

    @Test
    void nothingIsAssumedIfAnAnnotationSetsTheExit() {
        annotate("exit-code=0");
        start(NEVER + containers(app("c", "'command':['migrate']")));
        assertThat(after(1_000)).isEqualTo("Succeeded c=Completed(0)");
        assertThat(events("CommandNotInterpreted")).isEmpty();
    }

    // ---- adoption

    @Test
    void aRestartedSimulatorContinuesEachContainer() {
        start(NEVER + init(app("i"), app("s", SIDECAR))
                + containers(sh("a", "exit 3"), sh("b", "sleep 20"), sh("c", "sleep 900")));
        String before = after(5_000);
        restartSimulator(10_000);
        assertThat(after(9_000)).isEqualTo(before)
                .isEqualTo("Running i=Completed(0) s=Ready a=Error(3) b=Ready c=Ready");
        assertThat(node.api.podPatches).hasSize(1);
        assertThat(node.events()).isEmpty();
        assertThat(after(1_100)).isEqualTo("Running i=Completed(0) s=Ready a=Error(3) b=Completed(0) c=Ready");
    }

    @Test
    void aRestartedSimulatorContinuesTheInitialization() {
        start(init(sh("i", "true"), sh("j", "sleep 20")) + containers(app("c")));
        restartSimulator(10_000);
        assertThat(after(9_000)).isEqualTo("Pending i=Completed(0) j=Running c=PodInitializing");
        assertThat(after(1_100)).isEqualTo("Running i=Completed(0) j=Completed(0) c=Ready");
        assertThat(events("Started")).containsExactly("web/c Started: Container started");
    }
}
