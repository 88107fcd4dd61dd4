package io.myriad.controller.simulatedstorage;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.controller.model.CachedClaim;
import io.myriad.controller.model.Samples;

import static io.myriad.controller.model.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;

class DataSourceTest {
    private static CachedClaim claim(boolean terminating, String phase, String mode, String size) {
        return Samples.claim(json("{'metadata': {'name': 'c'"
                + (terminating ? ", 'deletionTimestamp': '2026-01-01T00:00:00Z'" : "") + "}, 'spec': {'volumeMode': '"
                + mode + "', 'resources': {'requests': {'storage': '" + size + "'}}}, 'status': {'phase': '" + phase
                + "'}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | Bound   | Filesystem | 2Gi | simulated.myriad.io | ''
            false | Bound   | Filesystem | 1Gi | simulated.myriad.io | ''
            true  | Bound   | Filesystem | 2Gi | simulated.myriad.io | the source claim is being deleted
            false | Pending | Filesystem | 2Gi | simulated.myriad.io | the source claim is not bound
            false | Bound   | Filesystem | 2Gi | other | the source volume does not belong to the driver simulated.myriad.io
            false | Bound   | Block      | 2Gi | simulated.myriad.io | the source claim has the volume mode Block, not Filesystem
            false | Bound   | Filesystem | 3Gi | simulated.myriad.io | the requested size 2Gi is less than that of the source claim, 3Gi
            """)
    void aCloneNeedsASuitableSource(boolean terminating, String phase, String mode, String size, String driver,
            String problem) {
        assertThat(DataSource.cloneProblem(claim(false, "Pending", "Filesystem", "2Gi"),
                claim(terminating, phase, mode, size),
                Samples.volume(json("{'metadata': {'name': 'v'}, 'spec': {'csi': {'driver': '" + driver + "'}}}"))))
                .isEqualTo(problem);
    }
}
