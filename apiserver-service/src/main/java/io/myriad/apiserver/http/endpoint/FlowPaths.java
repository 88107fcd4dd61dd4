package io.myriad.apiserver.http.endpoint;

import java.time.InstantSource;
import java.util.List;

import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.PlainText;

/** Serves the debug dumps of API Priority and Fairness. As upstream, these paths are not listed in the index. */
public final class FlowPaths implements NonResourcePaths.PathHandler {
    private static final String ROOT = "/debug/api_priority_and_fairness/";

    private final FlowControl control;
    private final InstantSource clock;

    public FlowPaths(FlowControl control, InstantSource clock) {
        this.control = control;
        this.clock = clock;
    }

    @Override
    public List<String> paths() {
        return List.of();
    }

    @Override
    public boolean serve(HttpCall call) {
        if (!call.path().startsWith(ROOT)) {
            return false;
        }
        String table = switch (call.path().substring(ROOT.length())) {
            case "dump_priority_levels" -> control.levelTable();
            case "dump_queues" -> control.queueTable();
            case "dump_requests" ->
                control.requestTable(clock.instant(), !call.query().text("includeRequestDetails").isEmpty());
            default -> "";
        };
        if (table.isEmpty()) {
            return false;
        }
        PlainText.respond(call, 200, table, false);
        return true;
    }
}
