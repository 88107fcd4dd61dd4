package io.myriad.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import io.myriad.bench.Figure;
import io.myriad.bench.Kubectl;
import io.myriad.bench.Latencies;
import io.myriad.bench.LoadOption;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Runs commands of kubectl one after the other. Their times include kubectl's own, which dominates large lists. */
final class KubectlLoad {
    private KubectlLoad() {}

    static List<Figure> getPods(Target target, Settings settings, Progress.Step step)
            throws IOException, InterruptedException {
        return run("get pods",
                Collections.nCopies(settings.count(LoadOption.LISTS), List.of("get", "pods", "--all-namespaces")),
                target, settings, step);
    }

    /** Describes another node each time, as long as the cluster has one. */
    static List<Figure> describeNodes(Target target, Settings settings, Progress.Step step)
            throws IOException, InterruptedException {
        int count = settings.count(LoadOption.LISTS);
        List<ApiObject> nodes = target.client().list(ApiPath.of(Resources.NODES), Selection.METADATA, count, "")
                .items();
        if (nodes.isEmpty()) {
            throw new UserError("the cluster has no nodes. To store some with pods: myriad bench fill --keep");
        }
        return run("describe node",
                IntStream.range(0, count).mapToObj(i -> List.of("describe", "node", nodes.get(i % nodes.size()).name()))
                        .toList(),
                target, settings, step);
    }

    private static List<Figure> run(String name, List<List<String>> commands, Target target, Settings settings,
            Progress.Step step) throws IOException, InterruptedException {
        Kubectl kubectl = new Kubectl(settings.file(Settings.KUBECTL), target);
        Optional<ServerUsage> before = target.usage();
        Latencies latencies = new Latencies();
        for (List<String> command : commands) {
            step.detail((latencies.count() + 1) + " of " + commands.size());
            long start = System.nanoTime();
            kubectl.run(command.toArray(String[]::new));
            latencies.add(System.nanoTime() - start);
        }
        List<Figure> figures = new ArrayList<>(latencies.figures(name, null));
        ServerUsage.processorTime(name, before, target.usage(), commands.size()).ifPresent(figures::add);
        return figures;
    }
}
