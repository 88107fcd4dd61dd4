package io.myriad.hollow.pod;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What the recording of a real kubelet cannot show about the checks before a container starts. */
class PodPreflightTest extends PodFixture {
    private static final String MOUNT = "'volumeMounts':[{'name':'v','mountPath':'/v'}]";

    @Test
    void aContainerThatCannotStartIsNotReadyWhileItsChecksAreQueued() {
        node.executorIsBusy = true;
        start(containers(app("c", "'command':['sleep 9']"), sh("d", "sleep 900")));
        assertThat(after(3_000)).isEqualTo("Pending c=ContainerCreating d=Ready");

        node.executorIsBusy = false;

        assertThat(after(100)).isEqualTo("Running c=RunContainerError d=Ready");
        assertThat(after(5_000)).isEqualTo("Running c=CrashLoopBackOff*1 d=Ready");
    }

    @Test
    void aSubPathIsCheckedAgainAfterItsAnnotationIsSet() {
        String spec = "'volumes':[{'name':'v','emptyDir':{}}]," + containers(app("c",
                "'env':[{'name':'D','valueFrom':{'fieldRef':{'fieldPath':'metadata.annotations[\\u0027d\\u0027]'}}}]",
                "'volumeMounts':[{'name':'v','mountPath':'/v','subPathExpr':'$(D)'}]"));
        start(spec);
        assertThat(after(25_000)).isEqualTo("Pending c=CreateContainerConfigError");
        assertThat(events("Failed")).hasSize(1);

        node.see("'annotations':{'d':'logs'}", spec, "");

        assertThat(after(10_000)).isEqualTo("Running c=Ready");
    }

    @Test
    void anotherImageMayHaveTheProgram() {
        start(containers("{'name':'c','image':'busybox','command':['bash','-c','sleep 900']}"));
        assertThat(after(5_000)).isEqualTo("Running c=CrashLoopBackOff*1");

        update(containers(app("c", "'command':['bash','-c','sleep 900']")));

        assertThat(after(1_000)).isEqualTo("Running c=Ready*2");
    }

    @ParameterizedTest
    @CsvSource({"v1.30.4-eks-1, Running c=Ready", "v1.31.0, Pending c=ContainerCreating"})
    void anOlderNodeStillHasItsVolumePlugins(String version, String expected) {
        node.stored.withObject("/status/nodeInfo").put("kubeletVersion", version);
        node.watchNode();

        start("'volumes':[{'name':'v','cephfs':{'monitors':['m']}}]," + containers(app("c", MOUNT)));

        assertThat(after(1_000)).isEqualTo(expected);
    }

    @Test
    void aHealthyPodIsNotChecked() {
        annotate("assume=healthy");

        start("'setHostnameAsFQDN':true,'subdomain':'" + "s".repeat(60) + "','securityContext':{'runAsNonRoot':true},"
                + "'volumes':[{'name':'v','gitRepo':{'repository':'r'}}],"
                + containers("{'name':'c','image':'busybox','command':['bash'],'resources':{'limits':{'memory':'1'}},"
                        + "'readinessProbe':{'tcpSocket':{'port':'http'}}," + MOUNT + "}"));

        assertThat(after(1_000)).isEqualTo("Running c=Ready");
    }
}
