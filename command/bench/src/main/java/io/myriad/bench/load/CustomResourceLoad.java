package io.myriad.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonWriter;
import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.FillLoad;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Requests;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Waiting;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.Progress;

/**
 * Creates custom resources as fast as the server accepts them. Like an operator, it sends each response back to the
 * status subresource, with a status.
 */
final class CustomResourceLoad implements LoadGenerator {
    private static final int PROGRESS_INTERVAL = 500;
    private static final ApiPath DEFINITIONS = ApiPath.of(Resources.CUSTOM_RESOURCE_DEFINITIONS);

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        Workspace workspace = target.workspace();
        Databases databases = new Databases(workspace.objects(), workspace.name());
        ApiPath definition = DEFINITIONS.named(databases.resource().groupResource());
        Duration limit = Duration.ofMillis(settings.get(LoadOption.TIMEOUT));
        boolean keep = false;
        List<Figure> figures;
        try {
            workspace.define(databases.definition(), limit);
            figures = measure(target, workspace, databases, settings, step);
            keep = settings.isSet(Settings.KEEP);
        } finally {
            if (!keep) {
                step.detail("removing the objects");
                workspace.close();
            }
        }
        // The server deletes the objects in the background, which would slow down a run that follows.
        if (!keep && !Waiting.until(limit, () -> target.client().find(definition) == null)) {
            figures.add(Figure.of("CRDs that were not deleted", 1, Figure.Unit.FAILURES));
        }
        return figures;
    }

    private static List<Figure> measure(Target target, Workspace workspace, Databases databases, Settings settings,
            Progress.Step step) throws InterruptedException {
        int count = settings.count(LoadOption.OBJECTS);
        ApiPath path = workspace.path(databases.resource());
        // Servers set up a resource and its watch cache at the first request.
        target.client().list(path, Selection.METADATA, 1, "");
        ClusterProcesses processes = new ClusterProcesses(settings.processes(target.server()));
        long cpuMillis = processes.cpuMillis();
        long startNanos = System.nanoTime();
        long limitNanos = Duration.ofMillis(settings.get(LoadOption.TIMEOUT)).toNanos();
        Requests writes = new Requests(FillLoad.WRITES_AT_A_TIME);
        try (ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS)); writes) {
            for (int i = 0; i < count && System.nanoTime() - startNanos < limitNanos; i++) {
                ObjectNode database = databases.database(i);
                ApiPath status = path.named(Databases.name(i)).sub("status");
                writes.send(() -> send(client, "POST", path, database)
                        .thenCompose(created -> send(client, "PUT", status, Databases.withStatus(created.tree()))));
                if (i % PROGRESS_INTERVAL == 0) {
                    step.detail(i + "/" + count);
                    if (processes.exited() > 0) {
                        break;
                    }
                }
            }
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        long done = writes.latencies().count();
        List<Figure> figures = new ArrayList<>(writes.figures("creation and status", null));
        figures.add(Figure.of("objects", done / seconds, Figure.Unit.PER_SECOND));
        processes.figure("processor time per object", (double) (processes.cpuMillis() - cpuMillis) / done,
                Figure.Unit.MILLIS).ifPresent(figures::add);
        if (done < count) {
            figures.add(Figure.of("objects without a status", (double) (count - done), Figure.Unit.FAILURES));
            return figures;
        }
        figures.add(Figure.of("all objects have a status", seconds, Figure.Unit.SECONDS));
        try {
            target.client().list(path, Selection.METADATA, 1, ""); // Waits until the watch cache has all objects.
            processes.memory("API server and store").ifPresent(figures::add);
            target.usage().ifPresent(usage -> figures.add(usage.memory()));
            figures.add(Figure.of("size of an object as sent", JsonWriter.write(databases.database(0)).length / 1e3,
                    Figure.Unit.KILOBYTES));
            figures.add(Figure.of("size of an object with its status and managed fields",
                    target.client().getAndDiscard(path.named(Databases.name(0)).text(), ApiRequest.JSON) / 1e3,
                    Figure.Unit.KILOBYTES));
        } catch (StatusException | TransportException e) {
            figures.add(Figure.failure("reading the objects", e));
        }
        return figures;
    }

    private static CompletableFuture<ApiResponse> send(ApiClient client, String method, ApiPath path,
            ObjectNode object) {
        return client.sendAsync(ApiRequest.of(method, path.text()).withBody(ApiRequest.JSON, JsonWriter.write(object))
                .withAccept(ApiRequest.JSON));
    }
}
