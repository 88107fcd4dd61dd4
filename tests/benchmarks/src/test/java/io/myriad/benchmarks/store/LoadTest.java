package io.myriad.benchmarks.store;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

final class LoadTest {
    private static List<Load> only(String names) {
        return Load.selected(Settings.parse("jdk", "build", "--only", names));
    }

    @Test
    void selectsLoadsByName() {
        assertThat(only("watch,put")).extracting(Load::name).containsExactly("put", "watch");
    }

    @Test
    void rejectsAnUnknownLoad() {
        assertThatIllegalArgumentException().isThrownBy(() -> only("put,many"))
                .withMessageStartingWith("--only: there is no load 'many'; the loads are put, ");
    }
}
