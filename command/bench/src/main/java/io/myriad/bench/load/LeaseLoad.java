package io.myriad.bench.load;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.value.Timestamps;
import io.myriad.bench.Figure;
import io.myriad.bench.FillLoad;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.OpenLoop;
import io.myriad.bench.Requests;
import io.myriad.bench.ServerUsage;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.Resources;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Renews leases at a constant rate. Like a kubelet, it sends back the last response with a new renew time. */
final class LeaseLoad implements LoadGenerator {
    /** The interval between renewals of one lease, which determines the number of leases for a given rate. */
    private static final int SECONDS_BETWEEN_RENEWALS = 2;
    private static final int LEASES_MAX = 10_000;
    private static final int ANSWER_LIMIT_SECONDS = 60;

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        int count = (int) Math.min(SECONDS_BETWEEN_RENEWALS * settings.get(LoadOption.RATE), LEASES_MAX);
        Requests renewals = new Requests(count);
        double achieved;
        Optional<Figure> processorTime;
        LongAdder sent = new LongAdder();
        try (Workspace workspace = target.workspace();
                ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS));
                renewals) {
            Leases leases = Leases.create(count, workspace, client);
            Optional<ServerUsage> before = target.usage();
            achieved = OpenLoop.inRealTime().run(settings.get(LoadOption.RATE), settings.get(LoadOption.DURATION),
                    renewals.latencies()::reset, (number, dueNanos) -> {
                        sent.increment();
                        renewals.send(dueNanos, leases.nextRenewal());
                    });
            processorTime = ServerUsage.processorTime("renewal", before, target.usage(), sent.sum());
        }
        List<Figure> figures = new ArrayList<>(renewals.figures("renewal", ServiceLevel.WRITE));
        processorTime.ifPresent(figures::add);
        figures.add(Figure.of("renewals", achieved, Figure.Unit.PER_SECOND));
        return figures;
    }

    /** The Leases of a load. {@code idle} has those that are not being renewed, as the server last returned them. */
    record Leases(Workspace workspace, ApiClient client, BlockingQueue<ApiObject> idle) {
        static Leases create(int count, Workspace workspace, ApiClient client) throws InterruptedException {
            BlockingQueue<ApiObject> created = new LinkedBlockingQueue<>();
            try (Requests creations = new Requests(FillLoad.WRITES_AT_A_TIME)) {
                for (int i = 0; i < count; i++) {
                    int number = i;
                    creations.send(() -> workspace.create(client, Resources.LEASES, workspace.objects().lease(number))
                            .thenAccept(answer -> created.add(answer.object())));
                }
            }
            return new Leases(workspace, client, created);
        }

        /** Waits for an idle Lease, and returns the request that renews it. */
        Supplier<CompletableFuture<?>> nextRenewal() throws InterruptedException {
            ApiObject lease = idle.poll(ANSWER_LIMIT_SECONDS, TimeUnit.SECONDS);
            if (lease == null) {
                throw new UserError("no renewal was answered within " + ANSWER_LIMIT_SECONDS + " s");
            }
            return () -> {
                ObjectNode renewed = lease.copy();
                renewed.withObject("spec").put("renewTime", Timestamps.formatMicro(Instant.now()));
                return workspace.replace(client, Resources.LEASES, renewed)
                        .thenAccept(answer -> idle.add(answer.object()));
            };
        }
    }
}
