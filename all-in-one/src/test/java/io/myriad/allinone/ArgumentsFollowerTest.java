package io.myriad.allinone;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
final class ArgumentsFollowerTest {
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Set<String> broken = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path directory;

    @Test
    void aServiceThatFailsToStartLeavesTheOthersRunningAndIsRetried() throws Exception {
        broken.add("nodes");
        ArgumentsFollower application = application(false);
        Thread thread = Thread.ofPlatform().start(() -> assertThatThrownBy(application::run));

        Await.until("the generation is applied", () -> Files.exists(directory.resolve("arguments.applied")));
        assertThat(directory.resolve("arguments.failed")).hasContent("nodes failed to start: broken");
        assertThat(running).containsExactlyInAnyOrder("store", "scheduler");

        broken.clear();
        Await.until("the failure is withdrawn", () -> !Files.exists(directory.resolve("arguments.failed")));
        assertThat(running).containsExactlyInAnyOrder("store", "scheduler", "nodes");
        thread.interrupt();
        thread.join();
    }

    @Test
    void endsIfNothingRuns() throws Exception {
        broken.add("store");
        assertThatThrownBy(application(false)::run).hasMessage("store failed to start: broken");
    }

    @Test
    void endsAtTheFirstFailureIfToldSo() throws Exception {
        broken.add("nodes");
        assertThatThrownBy(application(true)::run).hasMessage("nodes failed to start: broken");
    }

    private ArgumentsFollower application(boolean exitOnFailure) throws Exception {
        Path file = Files.writeString(directory.resolve("arguments"), "generation 1\n[store]\n[nodes]\n[scheduler]\n");
        return new ArgumentsFollower(new ArgumentsFile(file), new ServiceGroup(
                List.of(service("store"), service("nodes", "store"), service("scheduler", "store")), name -> {}),
                exitOnFailure);
    }

    private ServiceDefinition service(String name, String... dependencies) {
        return new ServiceDefinition(name, List.of(dependencies), flags -> new ServiceDefinition.Instance() {
            @Override
            public void start(Runnable onClosed) {
                if (broken.contains(name)) {
                    throw new IllegalArgumentException("broken");
                }
                running.add(name);
            }

            @Override
            public void close() {
                running.remove(name);
            }
        });
    }
}
