package io.myriad.test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

import io.fabric8.kubeapitest.KubeAPIServer;
import io.fabric8.kubeapitest.KubeAPIServerConfigBuilder;

/** One run of {@code tests/benchmarks/test-start}: prints the seconds of a start, and the MiB of its processes. */
final class StartTime {
    private StartTime() {}

    public static void main(String... arguments) throws Exception {
        long startNanos = System.nanoTime();
        try (AutoCloseable server = switch (arguments[0]) {
            case "first", "api" -> MyriadCluster.builder().start();
            case "cluster" -> MyriadCluster.builder().nodes(3).start();
            case "kube-api-test" -> startUpstream(arguments[1]);
            default -> throw new IllegalArgumentException(arguments[0]);
        }) {
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            long kibibytes = 0;
            for (ProcessHandle process : ProcessHandle.current().descendants().toList()) {
                kibibytes += Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                        .filter(line -> line.startsWith("VmRSS:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
            }
            System.out.printf(Locale.ROOT, "%-14s %5.2f s %4d MiB%n", arguments[0], seconds, kibibytes >> 10);
        }
    }

    private static AutoCloseable startUpstream(String directory) {
        // Without a default route, kube-apiserver finds no address to advertise.
        KubeAPIServer server = new KubeAPIServer(KubeAPIServerConfigBuilder.anAPIServerConfig().withTestDir(directory)
                .withApiServerFlags(List.of("--advertise-address", "127.0.0.1", "--endpoint-reconciler-type", "none"))
                .build());
        server.start();
        return server::stop;
    }
}
