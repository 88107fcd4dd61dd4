package io.myriad.controller;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.control.informer.InformerFactory;

import static org.assertj.core.api.Assertions.assertThat;
final class InitialSyncTest {
    @ParameterizedTest
    @CsvSource({"widgets.example.com, 0, conversion failed, 5", "widgets.example.com, 0, , 30", "secrets, 1, , -1",
            "pods, 0, forbidden, -1"})
    void givesUpOnlyOnOptionalResourcesWithoutProgress(String resource, int objectsPerSecond, String rejection,
            int seconds) {
        InitialSync sync = new InitialSync();
        assertThat(IntStream.range(0, 600).filter(second -> sync.givesUp(
                List.of(new InformerFactory.Unsynced(resource, second * objectsPerSecond, rejection)),
                TimeUnit.SECONDS.toNanos(second))).findFirst().orElse(-1)).isEqualTo(seconds);
    }

    @Test
    void givesUpOnPodsThatNoReplicaCanRead() {
        InitialSync sync = new InitialSync();
        List<InformerFactory.Unsynced> pods = List.of(new InformerFactory.Unsynced("pods", 0, "corrupt", true));
        assertThat(sync.givesUp(pods, 0)).isFalse();
        assertThat(sync.givesUp(pods, TimeUnit.SECONDS.toNanos(5))).isTrue();
    }
}
