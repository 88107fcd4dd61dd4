package io.myriad.bench.load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.myriad.bench.Figure;
import io.myriad.bench.Latencies;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.control.client.ApiClient;
import io.myriad.terminal.Progress;

/** Lists all pods repeatedly and sequentially. */
final class ListLoad implements LoadGenerator {
    private static final int WARM_UP_ROUNDS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PODS = "/api/v1/pods";

    private enum Format {
        PROTOBUF("protobuf", "application/vnd.kubernetes.protobuf"),
        JSON("JSON", "application/json"),
        TABLE("table", "application/json;as=Table;v=v1;g=meta.k8s.io");

        private final String title;
        private final String mediaType;

        Format(String title, String mediaType) {
            this.title = title;
            this.mediaType = mediaType;
        }
    }

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step)
            throws IOException, InterruptedException {
        List<Figure> figures = new ArrayList<>();
        try (ApiClient client = target.connectWithoutRetries(TIMEOUT)) {
            for (Format format : Format.values()) {
                step.detail("as " + format.title);
                figures.addAll(measure(target, client, format, settings.count(LoadOption.LISTS)));
            }
        }
        return figures;
    }

    private static List<Figure> measure(Target target, ApiClient client, Format format, int lists) {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            client.getAndDiscard(PODS, format.mediaType);
        }
        Optional<ServerUsage> before = target.usage();
        Latencies latencies = new Latencies();
        long bytes = 0;
        for (int i = 0; i < lists; i++) {
            long start = System.nanoTime();
            bytes = client.getAndDiscard(PODS, format.mediaType);
            latencies.add(System.nanoTime() - start);
        }
        Optional<ServerUsage> after = target.usage();
        List<Figure> figures = new ArrayList<>(latencies.figures(format.title, ServiceLevel.LIST));
        ServerUsage.processorTime(format.title, before, after, lists).ifPresent(figures::add);
        figures.add(Figure.of(format.title + ", size", bytes / 1e6, Figure.Unit.MEGABYTES));
        return figures;
    }
}
