package io.myriad.cli.store;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;
import tools.jackson.databind.json.JsonMapper;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.cli.installation.StoreClient;
import io.myriad.files.FileErrors;
import io.myriad.local.client.Management;
import io.myriad.local.client.Polling;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.store.api.StatusResponse;
import io.myriad.terminal.Progress;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code recover}: continues from one store member when the others have lost their data. */
public final class RecoverCommand {
    private static final String MEMBER = "--member";
    private static final String DRY_RUN = "--dry-run";
    /** A member without a leader accepts clients after ten seconds. */
    private static final Duration SURVEY_LIMIT = Duration.ofSeconds(30);

    private final Installation installation;
    private final Pki pki;
    private final List<Instance> members;

    private RecoverCommand(Installation installation, Pki pki) {
        this.installation = installation;
        this.pki = pki;
        this.members = StoreClient.members(installation);
    }

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(RecoverCommand::run, "Continue from one store member after most have lost their data."
                        + " Writes that only the others had are lost."))
                .addOption(text(MEMBER, "NAME",
                        "the member to continue from, even if others may still have data (the only one with data)"))
                .addOption(flag(DRY_RUN, "only say which member would continue, and which writes would be lost"))
                .addOption(InstallationOptions.waitOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        InstallationOptions.change(arguments, session,
                (installation, pki, limit) -> new RecoverCommand(installation, pki).recover(
                        Optional.ofNullable(arguments.matchedOptionValue(MEMBER, null)),
                        Arguments.isSet(arguments, DRY_RUN), session.progress(), limit));
    }

    private void recover(Optional<String> chosen, boolean dryRun, Progress progress, Duration limit)
            throws IOException, InterruptedException {
        Survey survey = progress.step("Asking the store's members", _ -> awaitSurvey(chosen));
        String name = survey.survivor(chosen);
        Instance survivor = members.stream().filter(member -> member.name().equals(name)).findFirst().orElseThrow();
        progress.line(survey.describeLoss(name, servedRevision()));
        if (dryRun) {
            return;
        }
        progress.step("Restarting " + name + " as the only member", _ -> {
            installation.expectStoreRestarts(List.of(survivor), "recovery requested");
            try (StoreClient client = StoreClient.connect(installation, survivor, pki)) {
                client.recover();
            } catch (IOException e) {
                // The member restarts right after its response, which may be lost: the following wait decides.
                progress.line(name + " did not confirm the recovery (" + FileErrors.describe(e) + ").");
            }
            Polling.until(name + " does not lead the store", limit, () -> status(survivor).getLeader() != 0);
            return "";
        });
        survey.withData().stream().filter(other -> !other.equals(name)).forEach(other -> progress
                .line(other + " has been removed from the cluster. It rejoins when you move its data directory away."));
        installation.awaitReady("the store is recovered", progress, limit);
        progress.line("Recovered " + installation.description() + " from " + name + ". All watches start again.");
    }

    /** Returns the highest revision in the API servers' watch caches; empty if none of them has one. */
    private OptionalLong servedRevision() throws InterruptedException {
        LongStream.Builder revisions = LongStream.builder();
        for (Instance server : installation.instances(ServiceKind.APISERVER)) {
            try {
                JsonMapper.shared().readTree(installation.actuator(server, "watchcaches", "application/json"))
                        .findValues("resourceVersion").forEach(version -> revisions.add(version.asLong(0)));
            } catch (IOException e) {
                // The result is a lower bound either way.
            }
        }
        return revisions.build().filter(revision -> revision > 0).max();
    }

    private Survey awaitSurvey(Optional<String> chosen) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + SURVEY_LIMIT.toNanos();
        Survey[] latest = new Survey[1];
        Polling.until("the members do not respond", SURVEY_LIMIT.multipliedBy(2), () -> {
            latest[0] = survey();
            return latest[0].isConclusive(chosen) || System.nanoTime() - deadlineNanos > 0;
        });
        return latest[0];
    }

    private Survey survey() throws InterruptedException {
        Map<String, Survey.State> states = new LinkedHashMap<>();
        for (Instance member : members) {
            try {
                StatusResponse status = status(member);
                states.put(member.name(),
                        new Survey.HasData(status.getLeader() != 0, status.getHeader().getRevision()));
            } catch (IOException e) {
                states.put(member.name(),
                        lacksData(member) ? new Survey.LacksData() : new Survey.Unknown(FileErrors.describe(e)));
            }
        }
        return new Survey(states);
    }

    private StatusResponse status(Instance member) throws IOException, InterruptedException {
        try (StoreClient client = StoreClient.connect(installation, member, pki)) {
            return client.status();
        }
    }

    /** Whether the member says that it lacks data. A member that does not respond has not said so. */
    private boolean lacksData(Instance member) throws InterruptedException {
        try {
            var _ = installation.actuator(member, "health/readiness", "application/json");
            return false;
        } catch (IOException e) {
            return e instanceof Management.ErrorResponseException response && response.reports("missingData");
        }
    }
}
