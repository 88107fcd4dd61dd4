package io.myriad.hollow.container;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.hollow.pod.PodFixture;

import static org.assertj.core.api.Assertions.assertThat;

/** When probes run, and what their results do. */
class ContainerProbesTest extends PodFixture {
    private static String exec(String probe, String script, String timing) {
        return "'" + probe + "':{'exec':{" + command(script) + "}," + timing + "}";
    }

    @ParameterizedTest
    @CsvSource({"120, 1, 120", "5, 3, 25"})
    void readinessTakesTheInitialDelayAndEnoughSuccesses(int delay, int successes, int seconds) {
        start(containers(app("c", "'readinessProbe':{'tcpSocket':{'port':80},'initialDelaySeconds':" + delay
                + ",'successThreshold':" + successes + "}")));
        assertThat(after(seconds * 1_000L - 200)).isEqualTo("Running c=Running");
        assertThat(after(300)).isEqualTo("Running c=Ready");
        assertThat(events("Unhealthy")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"echo no; false|no", "sleep 5|timed out after 1s"})
    void aFailingExecProbeKeepsAContainerUnready(String script, String output) {
        start(containers(app("c", exec("readinessProbe", script, "'periodSeconds':1"))));
        assertThat(after(600_000)).isEqualTo("Running c=Running");
        assertThat(events("Unhealthy")).hasSize(3).allMatch(event -> event.contains(output));
    }

    @ParameterizedTest
    @CsvSource({"httpGet", "tcpSocket", "grpc"})
    void aProbeIsRefusedIfOnlyTheShellRuns(String action) {
        start(containers(sh("c", "sleep 900", "'readinessProbe':{'" + action + "':{'port':81}}")));
        assertThat(after(60_000)).isEqualTo("Running c=Running");
        assertThat(events("Unhealthy")).hasSize(3)
                .allMatch(event -> event.contains(":81: connect: connection refused"));
    }

    @Test
    void anotherContainerMayListenAtAProbesPort() {
        start(containers(sh("c", "sleep 900", "'readinessProbe':{'httpGet':{'port':81}}"), app("d")));
        assertThat(after(1_000)).isEqualTo("Running c=Ready d=Ready");
    }

    @Test
    void anAnnotationDecidesAProbeEvenIfOnlyTheShellRuns() {
        annotate("start-seconds=5");
        start(containers(sh("c", "sleep 900", "'readinessProbe':{'httpGet':{'port':81}}")));
        assertThat(after(6_000)).isEqualTo("Running c=Ready");
    }

    @Test
    void readinessFollowsWhatTheCommandDoes() {
        start(containers(sh("c", "sleep 5; touch /tmp/up; sleep 10; rm /tmp/up; sleep 900",
                exec("readinessProbe", "test -f /tmp/up", "'periodSeconds':2,'failureThreshold':2"))));
        assertThat(after(5_500)).isEqualTo("Running c=Running");
        assertThat(after(1_000)).isEqualTo("Running c=Ready");
        assertThat(after(11_000)).isEqualTo("Running c=Ready");
        assertThat(after(1_000)).isEqualTo("Running c=Running");
    }

    @Test
    void aFailingLivenessProbeRestartsWithItsOwnGracePeriod() {
        start(containers(sh("c", "sleep 900", exec("livenessProbe", "false",
                "'initialDelaySeconds':10,'periodSeconds':5,'failureThreshold':2,'terminationGracePeriodSeconds':4"))));
        assertThat(after(18_500)).isEqualTo("Running c=Ready");
        assertThat(after(1_000)).isEqualTo("Running c=Ready*1");
        assertThat(node.container().at("/lastState/terminated/exitCode").asInt()).isEqualTo(137);
    }

    @Test
    void theStartupProbeHoldsBackTheOthers() {
        start(containers(app("c", "'startupProbe':{'httpGet':{},'initialDelaySeconds':60}",
                exec("livenessProbe", "false", "'periodSeconds':1,'failureThreshold':1"))));
        assertThat(after(59_000)).isEqualTo("Running c=Starting");
        assertThat(events("Unhealthy")).isEmpty();
        assertThat(after(2_000)).isEqualTo("Running c=Starting*1");
    }

    @Test
    void theStartupProbeOfASidecarHoldsBackThePod() {
        start(init(app("s", "'restartPolicy':'Always','startupProbe':{'httpGet':{},'initialDelaySeconds':8}"))
                + containers(app("c")));
        assertThat(after(7_000)).isEqualTo("Pending s=Starting c=PodInitializing");
        assertThat(after(1_000)).isEqualTo("Running s=Ready c=Ready");
    }

    @Test
    void aProbeThatCannotBeInterpretedSucceedsWithAnEvent() {
        start(containers(app("c", exec("readinessProbe", "pg_isready", "'periodSeconds':1"))));
        assertThat(after(10_000)).isEqualTo("Running c=Ready");
        assertThat(events("CommandNotInterpreted")).singleElement().asString().contains("readinessProbe", "pg_isready");
    }

    @Test
    void aRestartedSimulatorKeepsTheResultsOfProbes() {
        start(containers(app("a", "'readinessProbe':{'httpGet':{},'initialDelaySeconds':60}"),
                app("b", "'readinessProbe':{'httpGet':{},'successThreshold':3,'periodSeconds':2}")));
        assertThat(after(5_000)).isEqualTo("Running a=Running b=Ready");
        restartSimulator(10_000);
        node.pass(49_000);
        assertThat(node.api.podPatches).hasSize(1);
        assertThat(after(1_100)).isEqualTo("Running a=Ready b=Ready");
    }
}
