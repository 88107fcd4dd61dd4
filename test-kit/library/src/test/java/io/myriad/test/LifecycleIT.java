package io.myriad.test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.myriad.test.Fixtures.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LifecycleIT {
    /** A build that has nothing but the library and the server on its class path. */
    static final class Build {
        private Build() {}

        public static void main(String... arguments) throws IOException {
            System.out.println(MyriadCluster.builder().start().kubeconfigFile());
            System.in.read();
        }
    }

    private static Process build(Path directory) throws IOException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(entry -> entry.matches(".*(myriad-test[^/]*|classes)")).collect(Collectors.joining(":"));
        return new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", classPath,
                "-Dmyriad.test.directory=" + directory, Build.class.getName()).redirectErrorStream(true).start();
    }

    @Test
    void twoBuildsUnpackAtOnceAndTheirServersEndWhenTheyAreKilled(@TempDir Path directory) throws IOException {
        List<Process> builds = List.of(build(directory), build(directory));
        try {
            for (Process build : builds) {
                await().until(build.inputReader(UTF_8)::ready);
                Path kubeconfig = Path.of(build.inputReader(UTF_8).readLine());
                assertThat(kubeconfig).exists();
                ProcessHandle server = build.children().findFirst().orElseThrow();

                build.toHandle().destroyForcibly();

                // An orphan that nothing reaps counts as alive, but has no command.
                await().until(() -> server.info().command().isEmpty());
                assertThat(kubeconfig.getParent()).doesNotExist();
            }
        } finally {
            builds.forEach(Process::destroyForcibly);
        }
    }

    private static void assertFails(MyriadCluster.Builder builder, String... words) {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        assertThatThrownBy(builder::start).isInstanceOfSatisfying(MyriadException.class,
                e -> assertThat(e.getMessage().lines().findFirst().orElseThrow()).contains(words));
        assertThat(ProcessHandle.current().children()).isSubsetOf(before);
    }

    @Test
    void reportsARefusedDefinition() {
        assertFails(MyriadCluster.builder().manifests("classpath:without-schema.yaml"), "openAPIV3Schema: Required",
                "without-schema.yaml");
    }

    @Test
    void reportsAnotherKubernetesVersion() {
        assertFails(MyriadCluster.builder().kubernetesVersion("1.3"), "kubernetesVersion", "from 1.34 to 1.37");
    }

    @Test
    void reportsInvalidSettings() {
        assertFails(MyriadCluster.builder().controllers("deploymnet"), "deploymnet", "the name of a controller");
        assertFails(MyriadCluster.builder().apiServerFlags("--colour=red"), "--colour");
        assertFails(MyriadCluster.builder().nodePools("classpath:missing.yaml"), "is not on the class path");
    }

    @Test
    void reportsAKilledServerAndDeletesItsData() {
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        Path kubeconfig;
        try (MyriadCluster cluster = MyriadCluster.builder().start()) {
            kubeconfig = cluster.kubeconfigFile();
            ProcessHandle.current().children().filter(child -> !before.contains(child))
                    .forEach(ProcessHandle::destroyForcibly);
            assertThatThrownBy(cluster::requests).hasMessageContaining("signal 9");
        }
        assertThat(kubeconfig.getParent()).doesNotExist();
    }
}
