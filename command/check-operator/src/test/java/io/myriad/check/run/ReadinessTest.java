package io.myriad.check.run;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.check.Yaml;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.Snapshot;

import static org.assertj.core.api.Assertions.assertThat;

class ReadinessTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                | false | false
            {conditions: [{type: Ready, status: "True"}]}     | true  | false
            {conditions: [{type: Ready, status: "Unknown"}]}  | false | true
            {conditions: [{type: Degraded, status: "True"}]}  | false | false
            {phase: Running}                                  | true  | false
            {state: NotReady}                                 | false | true
            """)
    void aSampleIsReadyOnlyIfItSaysSo(String status, boolean ready, boolean unready) {
        Snapshot.Item sample = new Snapshot.Item(new ObjectKey("", "shops", "", "a"),
                Yaml.manifests("{apiVersion: v1, kind: Shop, metadata: {name: a}, status: " + status + "}").getFirst()
                        .object(),
                true, false);

        assertThat(Readiness.reportsReady(sample)).isEqualTo(ready);
        assertThat(Readiness.ofSample(sample).isPresent()).isEqualTo(unready);
    }
}
