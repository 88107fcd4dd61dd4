package io.myriad.controller.garbagecollector;

import org.junit.jupiter.api.Test;

import static io.myriad.controller.garbagecollector.GraphTest.item;
import static io.myriad.controller.garbagecollector.GraphTest.ref;
import static org.assertj.core.api.Assertions.assertThat;

final class AbsentOwnersTest {
    @Test
    void theOwnersOfARestoredDependentAreLookedUpAgain() {
        AbsentOwners absent = new AbsentOwners(10);
        GraphNode restored = item("x", ref("a", true), ref("b", true));
        absent.add(ref("a", true), "");
        absent.add(ref("b", true), restored.namespace());
        absent.add(ref("c", true), restored.namespace());

        absent.forgetOwnersOf(restored);

        assertThat(restored.owners()).noneMatch(owner -> absent.contains(restored, owner));
        assertThat(absent.contains(restored, ref("c", true))).isTrue();
    }
}
