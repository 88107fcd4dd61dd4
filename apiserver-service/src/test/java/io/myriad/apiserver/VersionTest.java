package io.myriad.apiserver;

import org.junit.jupiter.api.Test;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.metrics.BuildInfo;

import static org.assertj.core.api.Assertions.assertThat;

class VersionTest {
    /** The schema is that of a release, and services without it tell their version too. */
    @Test
    void metricsNameTheReleaseThatIsServed() {
        assertThat(BuildInfo.VERSION).isEqualTo(KubernetesVersion.LATEST.gitVersion());
    }
}
