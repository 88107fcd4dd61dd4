package io.myriad.whatif.check;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.whatif.manifest.Caution;
import io.myriad.whatif.verdict.Problem;
import io.myriad.whatif.verdict.Unknown;

import static org.assertj.core.api.Assertions.assertThat;

final class CodeTest {
    @Test
    void aCodeStandsForEachKindOfWhatIfThatADeploymentCanHave() {
        assertThat(Stream.of(Unknown.Kind.values(), Problem.State.values(), Caution.values())
                .<Enum<?>>flatMap(Stream::of).map(Enum::name)
                .filter(name -> Stream.of(Code.values()).noneMatch(code -> code.name().equals(name))))
                .containsExactly("NO_QUORUM", "BLOCKED");
    }
}
