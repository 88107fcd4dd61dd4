package io.myriad.starter.logging;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class ServiceNameTest {
    @Test
    void aLoggerOfAServiceNamesIt() {
        assertThat(ServiceName.of("io.myriad.hollow.Kubelet")).isEqualTo("hollow-nodes");
    }

    @Test
    void aLibraryLogsForTheServiceThatStartedItsThread() {
        String name = CompletableFuture.supplyAsync(() -> {
            ServiceName.set("scheduler");
            return CompletableFuture.supplyAsync(() -> ServiceName.of("io.netty.Channel"), Thread::startVirtualThread)
                    .join();
        }, task -> new Thread(task).start()).join();
        assertThat(name).isEqualTo("scheduler");
    }
}
