package io.myriad.apiserver.golden;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Replays {@code plugins.cases} and {@code names.cases} with the admission plugins that are disabled by default. */
class OptionalPluginsTest {
    @Test
    void answersLikeTheRealServer() throws Exception {
        try (GoldenServer server = GoldenServer.start("10.0.0.0/16",
                "--enable-admission-plugins=ExtendedResourceToleration,OwnerReferencesPermissionEnforcement,PodNodeSelector,PodTolerationRestriction",
                "--admission-control-config-file=src/test/resources/golden/plugins.yaml")) {
            assertThat(server.differences(GoldenReplayTest.cases("plugins"))).isEmpty();
            assertThat(server.differences(GoldenReplayTest.cases("names"))).isEmpty();
        }
    }
}
