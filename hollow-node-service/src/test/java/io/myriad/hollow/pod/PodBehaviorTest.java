package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.model.Behavior;
import io.myriad.hollow.node.TestNode;

import static org.assertj.core.api.Assertions.assertThat;

/** What annotations make of containers that run: their probes, their memory, and one of several. */
class PodBehaviorTest {
    private static final String CONTAINERS = "'containers':[{'name':'c','image':'app'}]";
    private static final String PROBED = "'containers':[{'name':'c','image':'app','%s':{%s,'periodSeconds':5,"
            + "'initialDelaySeconds':%d,'failureThreshold':2}}]";

    private final TestNode node = new TestNode();

    private static String annotations(String... keysAndValues) {
        StringBuilder annotations = new StringBuilder("'annotations':{");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            annotations.append(i == 0 ? "" : ",").append("'myriad.io/").append(keysAndValues[i]).append("':'")
                    .append(keysAndValues[i + 1]).append('\'');
        }
        return annotations.append('}').toString();
    }

    private String phase() {
        return node.status().path("phase").asString();
    }

    private boolean isReady() { return node.condition("Ready").path("status").asString("").equals("True"); }

    private static JsonNode terminated(JsonNode container, String state) {
        return container.path(state).path("terminated");
    }

    // ---- ending

    @Test
    void containersRunOutOfMemory() {
        node.see(annotations("fail", "oom", "run-seconds", "5"), CONTAINERS, "");
        node.pass(5_000);
        assertThat(isReady()).isTrue();
        node.pass(300);
        assertThat(terminated(node.container(), "state").path("reason").asString()).isEqualTo("OOMKilled");
        assertThat(terminated(node.container(), "state").path("exitCode").asInt()).isEqualTo(137);
        node.pass(1_000);
        assertThat(node.container().path("restartCount").asInt()).isOne();
        assertThat(terminated(node.container(), "lastState").path("reason").asString()).isEqualTo("OOMKilled");
    }

    @Test
    void aPodIsEvictedWhateverItsRestartPolicy() {
        node.see(annotations("fail", "eviction"), CONTAINERS, "");
        node.pass(200);
        node.events();
        node.pass(1_000);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.status().path("reason").asString()).isEqualTo("Evicted");
        assertThat(node.condition("DisruptionTarget").path("reason").asString()).isEqualTo("TerminationByKubelet");
        assertThat(terminated(node.container(), "state").path("exitCode").asInt()).isEqualTo(137);
        assertThat(node.events()).hasSize(2).last().isEqualTo("web/c Killing: Stopping container c");
    }

    private static String command(String policy, String command) {
        return "'restartPolicy':'" + policy + "','containers':[{'name':'c','image':'app','command':[" + command + "]}]";
    }

    @Test
    void aCommandSaysHowLongItRunsAndHowItEnds() {
        node.see("", command("Never", "'sh','-c','sleep 5; exit 3'"), "");
        node.pass(5_000);
        assertThat(phase()).isEqualTo("Running");
        node.pass(300);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(terminated(node.container(), "state").path("exitCode").asInt()).isEqualTo(3);
    }

    /** As the Job controller creates them. */
    @ParameterizedTest
    @CsvSource({"2, Succeeded", "3, Failed"})
    void aScriptMayFailForOneIndexOfAJob(String index, String phase) {
        node.see("'labels':{'batch.kubernetes.io/job-completion-index':'" + index + "'}",
                """
                        'restartPolicy':'Never','containers':[{'name':'c','image':'app',
                         'env':[{'name':'JOB_COMPLETION_INDEX','valueFrom':{'fieldRef':
                          {'fieldPath':"metadata.labels[\\u0027batch.kubernetes.io/job-completion-index\\u0027]"}}}],
                         'command':['sh','-c','if [ $JOB_COMPLETION_INDEX = 3 ]; then exit 1; fi; sleep 1']}]""",
                "");
        node.pass(1_300);
        assertThat(phase()).isEqualTo(phase);
    }

    /** The Job would be complete if the pod succeeded. */
    @ParameterizedTest
    @CsvSource({"30, 30", "0, 2"})
    void allContainersOfADeletedPodFail(int graceSeconds, int stopSeconds) {
        String spec = """
                'restartPolicy':'Never','initContainers':[{'name':'s','image':'app','restartPolicy':'Always'}],
                'containers':[{'name':'a','image':'app','command':['sleep','900']},{'name':'b','image':'app'}]""";
        node.see(annotations("container", "a"), spec, "");
        node.pass(2_000);
        node.see(annotations("container", "a") + ",'deletionTimestamp':'2026-01-01T00:00:02Z',"
                + "'deletionGracePeriodSeconds':" + graceSeconds, spec, "'phase':'Running'");
        node.pass(stopSeconds * 1_000L + 300);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.status().findValuesAsString("exitCode")).containsExactly("143", "137", "143");
    }

    @Test
    void aLoopWithoutAnEndRunsForEver() {
        node.see("", command("Never", "'sh','-c','while true; do date; sleep 10; done'"), "");
        node.pass(86_400_000);
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void aContainerWhoseCommandEndsIsRestartedWithABackOff() {
        node.see("", command("Always", "'sh','-c','sleep 2; exit 4'"), "");
        node.pass(2_300);
        assertThat(terminated(node.container(), "state").path("exitCode").asInt()).isEqualTo(4);
        node.pass(5_000);
        assertThat(node.container().path("restartCount").asInt()).isOne();
        assertThat(node.container().path("state").path("waiting").path("reason").asString())
                .isEqualTo("CrashLoopBackOff");
        assertThat(terminated(node.container(), "lastState").path("exitCode").asInt()).isEqualTo(4);
    }

    @Test
    void onlyTheContainerEndsWhoseCommandDoes() {
        node.see("", "'containers':[{'name':'a','image':'app'},{'name':'b','image':'app','command':['true']}]", "");
        node.pass(1_300);
        assertThat(node.container().path("state").has("running")).isTrue();
        assertThat(terminated(node.status().path("containerStatuses").path(1), "state").path("reason").asString())
                .isEqualTo("Completed");
    }

    /** The same command fails where there is no such file. */
    @Test
    void whatAMountedFileSaysIsNotKnown() {
        String container = "'containers':[{'name':'c','image':'app','command':['cat','/etc/config/a']%s}]";
        node.pod("other", "", container.formatted(""), "");
        node.see("", container.formatted(",'volumeMounts':[{'name':'v','mountPath':'/etc/config'}]"), "");
        node.pass(5_000);
        assertThat(isReady()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'command':['nginx']", "'command':['sh','-c','echo starting; exec java -jar app.jar']",
            "'command':['sleep','infinity']", "'args':['sh'],'stdin':true", "'command':['cat'],'tty':true",
            "'command':['sh','-c','exec server $ID'],'env':[{'name':'ID','valueFrom':{'fieldRef':"
                    + "{'fieldPath':'metadata.uid'}}}]"})
    void serversRunOn(String container) {
        node.see("", "'containers':[{'name':'c','image':'app'," + container + "}]", "");
        node.pass(5_000);
        assertThat(isReady()).isTrue();
        assertThat(node.container().path("restartCount").asInt()).isZero();
    }

    @Test
    void annotationsSayMoreThanCommands() {
        node.see(annotations("exit-code", "0"), command("Never", "'false'"), "");
        node.pass(1_300);
        assertThat(phase()).isEqualTo("Succeeded");
    }

    @Test
    void whatDependsOnUnknownFilesIsAssumedToSucceed() {
        node.see("", command("Never", "'sh','-c','sleep 9; cat /etc/config/a'"), "");
        node.pass(1_300);
        assertThat(phase()).isEqualTo("Running");
        node.pass(8_000);
        assertThat(phase()).isEqualTo("Succeeded");
    }

    @Test
    void thePauseImageNeverEnds() {
        node.see("", "'restartPolicy':'Never','containers':[{'name':'c','image':'registry.k8s.io/pause:3.10'}]", "");
        node.pass(86_400_000);
        assertThat(phase()).isEqualTo("Running");
    }

    // ---- images

    /** As the kubelet v1.37.2 reports it. */
    @Test
    void anImageWithAnImpossibleNameIsNotPulled() {
        node.see("", "'containers':[{'name':'a','image':'app'},{'name':'b','image':'app:'}]", "");
        node.pass(60_000);
        assertThat(phase()).isEqualTo("Pending");
        JsonNode waiting = node.status().path("containerStatuses").path(1).path("state").path("waiting");
        assertThat(waiting.path("reason").asString()).isEqualTo("InvalidImageName");
        assertThat(waiting.path("message").asString()).isEqualTo("Failed to apply default image tag \"app:\": "
                + "couldn't parse image name \"app:\": invalid reference format");
        assertThat(node.container().path("state").has("running")).isTrue();
        assertThat(node.events()).last().isEqualTo("web/b Failed: Error: InvalidImageName");
        node.see("", "'containers':[{'name':'a','image':'app'},{'name':'b','image':'app:1'}]", "");
        node.pass(200);
        assertThat(phase()).isEqualTo("Running");
    }

    @Test
    void anInitContainerWithAnImpossibleImageKeepsTheOthersWaiting() {
        String pod = "'containers':[{'name':'a','image':'app'}],'initContainers':[{'name':'i','image':'app'},"
                + "{'name':'j','image':'%s'},{'name':'k','image':'app'}]";
        node.see("", pod.formatted("app:"), "");
        node.pass(60_000);
        assertThat(phase()).isEqualTo("Pending");
        JsonNode init = node.status().path("initContainerStatuses");
        assertThat(init.path(0).path("state").path("terminated").path("reason").asString()).isEqualTo("Completed");
        assertThat(init.path(1).path("state").path("waiting").path("reason").asString()).isEqualTo("InvalidImageName");
        assertThat(init.path(2).path("state").path("waiting").path("reason").asString()).isEqualTo("PodInitializing");
        assertThat(node.container().path("state").path("waiting").path("reason").asString())
                .isEqualTo("PodInitializing");
        assertThat(node.condition("Initialized").path("message").asString())
                .isEqualTo("containers with incomplete status: [j k]");
        assertThat(node.events()).last().isEqualTo("web/j Failed: Error: InvalidImageName");
        node.see("", pod.formatted("app:1"), "");
        node.pass(200);
        assertThat(phase()).isEqualTo("Running");
    }

    // ---- probes

    @Test
    void aFailingLivenessProbeRestartsAContainerAsOftenAsItSays() {
        node.see(annotations("fail", "liveness"), PROBED.formatted("livenessProbe", "'tcpSocket':{'port':80}", 3), "");
        node.pass(3_000);
        node.events();
        node.pass(200);
        assertThat(isReady()).isTrue();
        assertThat(node.events()).containsExactly(
                "web/c Unhealthy: Liveness probe failed: dial tcp 10.128.0.2:80: connect: connection refused");
        node.pass(4_800);
        assertThat(node.events()).isEmpty();
        node.pass(200);
        assertThat(node.events()).startsWith(
                "web/c Unhealthy: Liveness probe failed: dial tcp 10.128.0.2:80: connect: connection refused",
                "web/c Killing: Container c failed liveness probe, will be restarted").last()
                .isEqualTo("web/c Started: Container started");
        assertThat(node.container().path("restartCount").asInt()).isOne();
        assertThat(terminated(node.container(), "lastState").path("exitCode").asInt()).isEqualTo(137);
    }

    /** The pause counts from the end before the last: containers that live for 8 seconds outlive the first pauses. */
    @Test
    void aContainerThatIsKilledAgainAndAgainWaits() {
        node.see(annotations("fail", "liveness"), PROBED.formatted("livenessProbe", "'exec':{}", 3), "");
        String waiting = "";
        for (int second = 0; second < 60 && waiting.isEmpty(); second++) {
            node.pass(1_000);
            waiting = node.container().path("state").path("waiting").path("reason").asString("");
        }
        assertThat(waiting).isEqualTo("CrashLoopBackOff");
        assertThat(node.container().path("restartCount").asInt()).isBetween(1, 3);
    }

    @Test
    void aContainerWithoutAProbeFailsTheDefaultOne() {
        node.see(annotations("fail", "liveness"), CONTAINERS + ",'restartPolicy':'Never'", "");
        node.pass(20_000);
        assertThat(phase()).isEqualTo("Running");
        node.pass(200);
        assertThat(phase()).isEqualTo("Failed");
        assertThat(node.events()).last().isEqualTo("web/c Killing: Container c failed liveness probe");
    }

    @Test
    void aContainerThatStartsSlowlyGetsReadyInTheEnd() {
        node.see(annotations("start-seconds", "30"), CONTAINERS, "");
        node.pass(30_000);
        assertThat(phase()).isEqualTo("Running");
        assertThat(isReady()).isFalse();
        assertThat(node.container().path("started").asBoolean()).isTrue();
        node.pass(200);
        assertThat(isReady()).isTrue();
        assertThat(node.events().stream().filter(event -> event.contains("Unhealthy"))).hasSize(1);
    }

    @Test
    void aStartupProbeGivesASlowContainerItsTimeAndNoMore() {
        node.see(annotations("start-seconds", "8"), PROBED.formatted("startupProbe", "'httpGet':{}", 5), "");
        node.pass(5_200);
        assertThat(node.container().path("started").asBoolean()).isFalse();
        assertThat(node.events()).last().asString()
                .isEqualTo("web/c Unhealthy: Startup probe failed: HTTP probe failed with statuscode: 503");
        node.pass(4_800);
        assertThat(isReady()).isFalse();
        node.pass(200);
        assertThat(isReady()).isTrue();
        assertThat(node.container().path("started").asBoolean()).isTrue();

        TestNode impatient = new TestNode();
        impatient.see(annotations("start-seconds", "11"), PROBED.formatted("startupProbe", "'httpGet':{}", 5), "");
        impatient.pass(10_300);
        assertThat(impatient.container().path("restartCount").asInt()).isOne();
        assertThat(impatient.events())
                .contains("web/c Killing: Container c failed startup probe, will be restarted");
    }

    @Test
    void aContainerNeverStarts() {
        node.see(annotations("fail", "startup"), CONTAINERS, "");
        node.pass(20_000);
        assertThat(node.container().path("started").asBoolean()).isFalse();
        assertThat(isReady()).isFalse();
        node.pass(300);
        assertThat(node.container().path("restartCount").asInt()).isOne();
    }

    @Test
    void readinessFlaps() {
        node.see(annotations("flap-seconds", "10"), CONTAINERS, "");
        node.pass(10_000);
        assertThat(isReady()).isTrue();
        node.events();
        node.pass(200);
        assertThat(isReady()).isFalse();
        assertThat(node.events())
                .containsExactly("web/c Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 503");
        node.pass(10_000);
        assertThat(isReady()).isTrue();
        node.pass(10_000);
        assertThat(isReady()).isFalse();
        assertThat(node.container().path("restartCount").asInt()).isZero();
    }

    // ---- init containers

    @Test
    void anInitContainerHangsUntilItIsAllowedToGoOn() {
        String spec = CONTAINERS + ",'initContainers':[{'name':'i','image':'setup'}]";
        node.see(annotations("fail", "init-hang"), spec, "");
        node.pass(100_000);
        assertThat(phase()).isEqualTo("Pending");
        assertThat(node.status().path("initContainerStatuses").path(0).path("state").has("running")).isTrue();
        assertThat(node.container().path("state").path("waiting").path("reason").asString())
                .isEqualTo("PodInitializing");
        int writes = node.api.podPatches.size();
        node.see(annotations("fail", "init-hang"), spec,
                "'phase':'Pending','containerStatuses':[{'name':'c','state':{'waiting':{}}}]");
        assertThat(node.api.podPatches).hasSize(writes);
        node.see("", spec, "'phase':'Pending'");
        assertThat(phase()).isEqualTo("Running");
        assertThat(isReady()).isTrue();
    }

    // ---- one container of several

    @Test
    void aSingleContainerCrashesWhileTheOthersRun() {
        String spec = "'containers':[{'name':'a'},{'name':'b'}]";
        node.see(annotations("container", "b", "exit-code", "3"), spec, "");
        node.pass(1_300);
        assertThat(node.container().path("ready").asBoolean()).isTrue();
        JsonNode crashing = node.status().path("containerStatuses").path(1);
        assertThat(terminated(crashing, "state").path("exitCode").asInt()).isEqualTo(3);
        assertThat(node.condition("Ready").path("message").asString())
                .isEqualTo("containers with unready status: [b]");
        assertThat(node.events().stream().filter(event -> event.contains("Started"))).hasSize(2);
        node.pass(1_000);
        assertThat(node.container().path("restartCount").asInt()).isZero();
        assertThat(node.status().path("containerStatuses").path(1).path("restartCount").asInt()).isOne();
        assertThat(node.events().stream().filter(event -> event.contains("Started")))
                .containsExactly("web/b Started: Container started");
        node.pass(2_000);
        String shown = "'phase':'Running','podIP':'10.128.0.2','containerStatuses':["
                + "{'name':'a','state':{'running':{'startedAt':'2026-01-01T00:00:00Z'}}},"
                + "{'name':'b','restartCount':1,'state':{'waiting':{}}}]";
        int writes = node.api.podPatches.size();
        node.see(annotations("container", "b", "exit-code", "3"), spec, shown);
        assertThat(node.api.podPatches).hasSize(writes);
    }

    @Test
    void theImageOfASingleContainerCannotBePulled() {
        node.see(annotations("container", "b", "fail", "image-pull"), "'containers':[{'name':'a'},{'name':'b'}]", "");
        node.pass(200);
        assertThat(phase()).isEqualTo("Pending");
        assertThat(node.container().path("state").has("running")).isTrue();
        assertThat(node.status().path("containerStatuses").path(1).path("state").path("waiting").path("reason")
                .asString()).isEqualTo("ErrImagePull");
    }

    @Test
    void aContainerMustExist() {
        node.see(annotations("container", "x"), CONTAINERS, "");
        assertThat(node.events()).containsExactly("web InvalidAnnotation: Ignoring annotation myriad.io/container:"
                + " \"x\" is no container of this pod");
    }

    // ---- cost

    @Test
    void ordinaryPodsShareOneBehavior() {
        assertThat(node.pod("a", "'annotations':{'team':'x'}", CONTAINERS, "").spec().behavior())
                .isSameAs(Behavior.DEFAULT);
    }
}
