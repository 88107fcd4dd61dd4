package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.hollow.api.NodeInput;
import io.myriad.hollow.model.ObjectName;
import io.myriad.hollow.preflight.ObjectKeys;

import static org.assertj.core.api.Assertions.assertThat;

/** Pods with the annotation {@code myriad.io/assume}. */
class PodAssumptionTest extends PodFixture {
    private static final String FAILING_PROBE = "'readinessProbe':{'exec':{'command':['false']}}";

    @Test
    void aHealthyPodRunsWhateverItsSpecSays() {
        annotate("assume=healthy");
        start(NEVER + "'activeDeadlineSeconds':5,'readinessGates':[{'conditionType':'example.com/registered'}],"
                + "'securityContext':{'sysctls':[{'name':'net.core.somaxconn','value':'1'}]},"
                + init(sh("i", "exit 1")) + containers(sh("c", "exit 3", FAILING_PROBE, "'imagePullPolicy':'Never'",
                        "'envFrom':[{'secretRef':{'name':'absent'}}]",
                        "'lifecycle':{'preStop':{'sleep':{'seconds':20}}}")));

        assertThat(after(60_000)).isEqualTo("Running i=Completed(0) c=Ready");
        assertThat(condition("Ready")).isEqualTo("True");
        assertThat(events("CommandNotInterpreted")).isEmpty();
        delete(30);
        assertThat(after(500)).isEqualTo("Failed i=Completed(0) c=Error(143)");
    }

    @Test
    void aPodWithHealthyProgramsWaitsOnlyForItsReferences() {
        annotate("assume=programs-healthy");
        start(containers(sh("c", "exit 3", FAILING_PROBE), app("d", "'envFrom':[{'secretRef':{'name':'absent'}}]")));
        node.pass(200);
        node.tell(new NodeInput.ObjectRead(0, new ObjectName(ObjectName.Kind.SECRET, "default", "absent"), 404,
                ObjectKeys.of(), "", false));

        assertThat(after(60_000)).isEqualTo("Pending c=Ready d=CreateContainerConfigError");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 60", "exit 1"})
    void anUnchangedPodKeepsItsStatusUntilItIsDeleted(String script) {
        start(containers(sh("c", script), app("unready", FAILING_PROBE)));
        node.pass(6_000);
        annotate("assume=unchanged");
        restartSimulator(120_000);
        node.pass(600_000);

        assertThat(node.api.podPatches).as("the status from before the restart").hasSize(1);
        delete(30);
        assertThat(after(500)).startsWith("Failed");
    }

    @Test
    void anUnchangedPodFollowsANewAnnotation() {
        String spec = NEVER + containers(sh("c", "sleep 60"));
        start(spec);
        annotate("assume=unchanged");
        restartSimulator(120_000);
        annotate("assume=unchanged", "exit-code=4");
        update(spec);

        assertThat(after(2_000)).isEqualTo("Failed c=Error(4)");
    }

    @Test
    void anUnknownValueIsReported() {
        annotate("assume=fine");
        start(NEVER + containers(sh("c", "exit 3")));

        assertThat(after(2_000)).isEqualTo("Failed c=Error(3)");
        assertThat(events("InvalidAnnotation")).singleElement().asString()
                .contains("none of healthy, programs-healthy, unchanged");
    }
}
