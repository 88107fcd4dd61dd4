package io.myriad.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Runs {@code kubectl get pods --all-namespaces} repeatedly and sequentially. Most of the time is spent in kubectl
 * itself.
 */
final class KubectlLoad implements LoadGenerator {
    private static final String NAME = "get pods";

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step)
            throws IOException, InterruptedException {
        int lists = settings.count(LoadOption.LISTS);
        Optional<ServerUsage> before = target.usage();
        Latencies latencies = new Latencies();
        for (int i = 1; i <= lists; i++) {
            step.detail(i + " of " + lists);
            long start = System.nanoTime();
            getPods(settings.file(Settings.KUBECTL), target.kubeconfig());
            latencies.add(System.nanoTime() - start);
        }
        List<Figure> figures = new ArrayList<>(latencies.figures(NAME, null));
        ServerUsage.processorTime(NAME, before, target.usage(), lists).ifPresent(figures::add);
        return figures;
    }

    private static void getPods(Path kubectl, List<Path> kubeconfig) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(kubectl.toString(), "get", "pods", "--all-namespaces").inheritIO()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("KUBECONFIG",
                kubeconfig.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        Process process = builder.start();
        try {
            int exitCode = process.waitFor();
            if (exitCode != 0) {
                throw new UserError(kubectl + " exited with code " + exitCode);
            }
        } finally {
            process.destroy();
        }
    }
}
