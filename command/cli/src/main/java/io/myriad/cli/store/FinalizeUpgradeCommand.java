package io.myriad.cli.store;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.cli.installation.StoreClient;
import io.myriad.files.ControlCharacters;
import io.myriad.files.FileErrors;
import io.myriad.local.cluster.Pki;
import io.myriad.local.lifecycle.Session;
import io.myriad.store.api.upgrade.UpgradeStatus;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.outputOption;

/** {@code finalize-upgrade}: lets the store use the data format of its version. */
public final class FinalizeUpgradeCommand {
    private static final String DRY_RUN = "--dry-run";

    private FinalizeUpgradeCommand() {}

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(FinalizeUpgradeCommand::run, "Let the store use the data format of its version."
                        + " Versions without that format cannot be rolled back to afterwards."))
                .addOption(flag(DRY_RUN, "only show the format, and whether it can change")).addOption(outputOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        try (Installation installation = InstallationOptions.open(arguments, session);
                ScratchDirectory scratch = ScratchDirectory.create()) {
            Instance member = StoreClient.members(installation).getFirst();
            Pki pki = installation.pki(scratch.directory("pki"));
            try (StoreClient client = StoreClient.connect(installation, member, pki)) {
                UpgradeStatus before = client.upgradeStatus();
                print(before, arguments.hasMatchedOption(DRY_RUN) ? before : client.finalizeUpgrade(), arguments,
                        session);
            } catch (IOException e) {
                throw new UserError("the upgrade is not finalized; " + member.name() + ": " + FileErrors.describe(e)
                        + ". All store members must be healthy and run this version", e);
            }
        }
    }

    private static void print(UpgradeStatus before, UpgradeStatus after, ParseResult arguments, Session session) {
        var out = session.terminal().out();
        if (Arguments.output(arguments) == Arguments.OutputFormat.json) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("previousFormat", before.getFormat());
            fields.put("format", after.getFormat());
            fields.put("latestFormat", after.getLatestFormat());
            fields.put("obstacles", List.copyOf(after.getObstaclesList()));
            out.println(Json.of(fields));
            return;
        }
        after.getObstaclesList().forEach(obstacle -> out.println("Obstacle: " + ControlCharacters.escape(obstacle)));
        if (after.getFormat() > before.getFormat()) {
            out.println(
                    "Changed the store's data format from " + before.getFormat() + " to " + after.getFormat() + ".");
        } else if (after.getFormat() < after.getLatestFormat()) {
            out.println("The store has data format " + after.getFormat() + ". Finalizing changes it to "
                    + after.getLatestFormat() + ".");
        } else if (after.getObstaclesCount() == 0) {
            out.println(
                    "The store has the latest data format, " + after.getFormat() + ". There is nothing to finalize.");
        }
    }
}
