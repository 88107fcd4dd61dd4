package io.myriad.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.Resources;
import io.myriad.terminal.Progress;

/** Creates objects as fast as the server accepts them. */
public final class FillLoad implements LoadGenerator {
    public static final int WRITES_AT_A_TIME = 64;
    private static final int PROGRESS_INTERVAL = 500;

    private record Kind(GroupVersionResource resource, LoadOption count, IntFunction<ObjectNode> object) {}

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        Workspace workspace = target.workspace();
        boolean keep = false;
        try {
            List<Figure> figures = fill(workspace, target, settings, step);
            keep = settings.isSet(Settings.KEEP);
            return figures;
        } finally {
            if (!keep) {
                step.detail("removing the objects");
                workspace.close();
            }
        }
    }

    /** Creates all objects in the given workspace. */
    public static List<Figure> fill(Workspace workspace, Target target, Settings settings, Progress.Step step)
            throws InterruptedException {
        StoredObjects objects = workspace.objects();
        int apps = settings.count(LoadOption.APPS);
        int nodes = settings.count(LoadOption.NODES);
        int padding = settings.count(LoadOption.PADDING);
        List<Kind> kinds = List.of(new Kind(Resources.NODES, LoadOption.NODES, objects::node),
                new Kind(Resources.LEASES, LoadOption.LEASES, objects::lease),
                new Kind(Resources.PODS, LoadOption.PODS, number -> objects.pod(number, apps, nodes, padding)),
                new Kind(Resources.EVENTS, LoadOption.EVENTS, objects::event),
                new Kind(Resources.CONFIG_MAPS, LoadOption.CONFIGMAPS, number -> objects.configMap(number, padding)));
        long start = System.nanoTime();
        Requests writes = new Requests(WRITES_AT_A_TIME);
        try (ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS)); writes) {
            for (Kind kind : kinds) {
                int count = settings.count(kind.count);
                for (int i = 0; i < count; i++) {
                    int number = i;
                    writes.send(() -> workspace.create(client, kind.resource, kind.object.apply(number)));
                    if (i % PROGRESS_INTERVAL == 0) {
                        step.detail(kind.resource.resource() + " " + i + "/" + count);
                    }
                }
            }
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        List<Figure> figures = new ArrayList<>(writes.figures("write", ServiceLevel.WRITE));
        figures.add(Figure.of("writes", writes.latencies().count() / seconds, Figure.Unit.PER_SECOND));
        return figures;
    }
}
