package io.myriad.apiserver.golden;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Replays {@code families.cases} as recorded for each arrangement of IP families. */
class ServiceFamiliesTest {
    @ParameterizedTest
    @CsvSource(delimiter = ' ', value = {"families 10.0.0.0/16", "families-ipv6 fd00:10::/108",
            "families-dual 10.0.0.0/16,fd00:10::/108", "families-dual-ipv6-first fd00:10::/108,10.0.0.0/16"})
    void answersLikeTheRealServer(String file, String ranges) throws Exception {
        try (GoldenServer server = GoldenServer.start(ranges)) {
            assertThat(server.differences(GoldenReplayTest.cases(file))).isEmpty();
        }
    }
}
