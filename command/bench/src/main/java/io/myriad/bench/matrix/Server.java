package io.myriad.bench.matrix;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.myriad.api.GroupVersionResource;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Target;
import io.myriad.bench.WebhookServer;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;

/** One of the compared servers, with the account, definitions and stored objects that all cells share. */
final class Server {

    /** Reads find this many copies of their object, or as many as fit into {@link #STORED_BYTES}. */
    private static final int STORED_COPIES = 1_000;
    private static final int STORED_BYTES = 8 << 20;
    /** The bounds of a round that writes, which keep both stores far from their limits. */
    private static final int ROUND_BYTES = 150 << 20;
    private static final int ROUND_OBJECTS = 20_000;
    private static final int CONNECTIONS = 4;
    private static final Duration DEFINITION_LIMIT = Duration.ofMinutes(1);

    /** The work that is done with the meter of a cell. */
    interface Measurement {

        void run(Meter meter) throws InterruptedException;
    }

    private final Target target;
    private final ClusterProcesses processes;
    private final WebhookServer webhook;
    private final Workspace shared;
    private final String token;
    private final Set<GroupVersionResource> defined = new HashSet<>();
    private final Map<String, Copies> stored = new HashMap<>();

    Server(Target target, ClusterProcesses processes, WebhookServer webhook) throws InterruptedException {
        this.target = target;
        this.processes = processes;
        this.webhook = webhook;
        shared = target.workspace();
        token = shared.token("operator");
        shared.bind("ClusterRole", "cluster-admin");
    }

    /** Prepares the server for a cell, runs the measurement, and removes the cell's objects. */
    void with(Cell cell, Measurement measurement) throws InterruptedException {
        try (Target account = target.as(token);
                Target user = (cell.has(Cell.Option.TOKEN) ? account : target)
                        .withCompression(cell.has(Cell.Option.GZIP));
                ApiClient client = user.connect(CONNECTIONS)) {
            Operations operations = new Operations(cell, client);
            if (!cell.path().isEmpty()) {
                measurement.run(new Meter(operations.ofPath(), () -> {}, processes, Integer.MAX_VALUE));
            } else if (cell.verb() == Cell.Verb.GET || cell.verb() == Cell.Verb.LIST) {
                measurement.run(new Meter(operations.read(stored(cell.sample()), storedCount(cell.sample())), () -> {},
                        processes, Integer.MAX_VALUE));
            } else {
                withWrites(cell, operations, measurement);
            }
        }
    }

    private void withWrites(Cell cell, Operations operations, Measurement measurement) throws InterruptedException {
        Copies copies = copies(cell.sample());
        int objects = Math.min(ROUND_OBJECTS, cell.sample().copiesIn(ROUND_BYTES));
        try (AdmissionRules rules = new AdmissionRules(target.client(), copies)) {
            rules.register(cell, webhook);
            try (Operation operation = operations.write(copies)) {
                measurement.run(new Meter(operation, copies::awaitCache, processes,
                        cell.verb() == Cell.Verb.DELETECOLLECTION ? objects / Operations.COLLECTION : objects));
            }
        }
    }

    private void define(Sample sample) throws InterruptedException {
        if (sample.definition().isPresent() && defined.add(sample.resource())) {
            shared.define(sample.definition().get(), DEFINITION_LIMIT);
        }
    }

    private Copies copies(Sample sample) throws InterruptedException {
        define(sample);
        return new Copies(target, sample);
    }

    private Copies stored(Sample sample) throws InterruptedException {
        Copies copies = stored.get(sample.name());
        if (copies == null) {
            copies = copies(sample);
            copies.create(storedCount(sample), Operations.GROUPS);
            stored.put(sample.name(), copies);
        }
        return copies;
    }

    private static int storedCount(Sample sample) {
        return Math.clamp(sample.copiesIn(STORED_BYTES), 1, STORED_COPIES);
    }
}
