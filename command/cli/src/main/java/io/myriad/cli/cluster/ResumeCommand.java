package io.myriad.cli.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Lists;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.local.client.Concurrently;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.lifecycle.Session;
import io.myriad.model.simulation.Imported;
import io.myriad.terminal.Json;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;

/** {@code resume}: resumes the CronJobs and autoscalers that an import has paused. */
public final class ResumeCommand implements Action {
    public static CommandSpec spec() {
        return named(command(new ResumeCommand(), "Resume the CronJobs and autoscalers of an imported cluster."))
                .addOption(outputOption());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        ObjectNode unlabel = JsonNodes.FACTORY.objectNode();
        unlabel.putObject("metadata").putObject("labels").putNull(Imported.PAUSED_LABEL);
        ObjectNode unsuspend = unlabel.deepCopy();
        unsuspend.putObject("spec").put("suspend", false);
        try (ApiClient client = AdminClients
                .of(session.clusters().loadRunning(Arguments.clusterName(arguments, session)).cluster())) {
            int cronJobs = resume(client, ApiPath.of(Resources.CRON_JOBS), unsuspend);
            int autoscalers = resume(client, ApiPath.of(Resources.HORIZONTAL_POD_AUTOSCALERS), unlabel);
            session.terminal().out().println(switch (Arguments.output(arguments)) {
                case json -> Json.of(new TreeMap<>(Map.of("cronJobs", cronJobs, "autoscalers", autoscalers)));
                case text -> "Resumed CronJobs: " + cronJobs + ", autoscalers: " + autoscalers + ".";
            });
        }
    }

    private static int resume(ApiClient client, ApiPath resource, ObjectNode patch) throws InterruptedException {
        List<ApiPath> paused = Lists.all(client, resource, Selection.labels(Imported.PAUSED_LABEL),
                object -> resource.in(object.namespace()).named(object.name()));
        Concurrently.forEach(paused, path -> client.patch(path, PatchType.MERGE, patch));
        return paused.size();
    }
}
