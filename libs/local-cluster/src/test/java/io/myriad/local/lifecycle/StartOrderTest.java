package io.myriad.local.lifecycle;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;

import static org.assertj.core.api.Assertions.assertThat;

final class StartOrderTest {
    private static final List<Component> ALL = Stream.of(ServiceKind.values())
            .flatMap(kind -> Stream.of(new Component(kind, 1, 2), new Component(kind, 2, 2))).toList();

    @Test
    void aSmallClusterStartsAtOnce() {
        assertThat(StartOrder.of(ALL, 200)).containsExactly(ALL);
    }

    @Test
    void standbysOfALargeClusterStartLast() {
        assertThat(StartOrder.of(ALL, 10_000)).map(Lifecycle::names).containsExactly("store-1, store-2, apiserver-1",
                "hollow-nodes-1, hollow-nodes-2", "controller-1, scheduler-1",
                "apiserver-2, controller-2, scheduler-2");
    }
}
