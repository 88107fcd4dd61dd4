package io.myriad.bench.load;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.myriad.bench.Figure;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.OpenLoop;
import io.myriad.bench.Requests;
import io.myriad.bench.ServiceLevel;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Lists pods with narrow selectors at a constant rate. */
final class SelectionLoad implements LoadGenerator {
    private static final int LISTS_AT_A_TIME_MAX = 500;
    /** Limits the total number of pods in all in-flight lists, which this process holds in memory. */
    private static final int PODS_AT_A_TIME_MAX = 50_000;
    /** Maximum number of distinct selectors, which are used in rotation. */
    private static final int SELECTIONS_MAX = 500;

    /** Finds the selectors to list with. */
    interface Selections {
        List<Selection> find(ApiClient client);
    }

    private final Selections selections;

    SelectionLoad(Selections selections) {
        this.selections = selections;
    }

    /**
     * Returns one selector per node: for the nodes that a load has created if there are any, else for the cluster's
     * own.
     */
    static List<Selection> ofNodes(ApiClient client) {
        return nodes(client, SELECTIONS_MAX);
    }

    static List<Selection> nodes(ApiClient client, int max) {
        List<Selection> nodes = Stream.of(Workspace.LABEL, "")
                .map(label -> client.list(ApiPath.of(Resources.NODES), new Selection(label, "", true), max, "").items())
                .filter(found -> !found.isEmpty()).findFirst().orElse(List.of()).stream()
                .map(node -> Selection.fields("spec.nodeName=" + node.name())).toList();
        if (nodes.isEmpty()) {
            throw new UserError("the cluster has no nodes. To store some with pods: myriad bench fill --keep");
        }
        return nodes;
    }

    /** Returns one selector per value of the {@code app} label. */
    static List<Selection> ofApps(ApiClient client) {
        List<Selection> apps = client
                .list(ApiPath.of(Resources.PODS), new Selection("app", "", true), SELECTIONS_MAX, "").items().stream()
                .map(pod -> pod.labels().get("app")).distinct().map(app -> Selection.labels("app=" + app)).toList();
        if (apps.isEmpty()) {
            throw new UserError("no pod has the label 'app'. To store some: myriad bench fill --keep");
        }
        return apps;
    }

    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        List<Selection> parts = selections.find(target.client());
        int pods = target.client().list(ApiPath.of(Resources.PODS), parts.getFirst(), 0, "").items().size();
        // The responses are not decoded, which would take the client longer than the server takes to send them.
        List<ApiRequest> requests = parts.stream().map(SelectionLoad::request).toList();
        Requests lists = new Requests(Math.clamp(PODS_AT_A_TIME_MAX / Math.max(pods, 1), 1, LISTS_AT_A_TIME_MAX));
        try (ApiClient client = target.connect(settings.count(LoadOption.CONNECTIONS)); lists) {
            OpenLoop.inRealTime().run(settings.get(LoadOption.RATE), settings.get(LoadOption.DURATION),
                    lists.latencies()::reset, (number, dueNanos) -> lists.send(dueNanos,
                            () -> client.sendAsync(requests.get(number % requests.size()))));
        }
        return lists.figures("list", ServiceLevel.LIST);
    }

    private static ApiRequest request(Selection part) {
        return ApiRequest.of("GET", ApiPath.of(Resources.PODS).text()).withAccept(ApiRequest.PROTOBUF).withQuery(
                ApiRequest.query(Map.of("labelSelector", part.labelSelector(), "fieldSelector", part.fieldSelector())));
    }
}
