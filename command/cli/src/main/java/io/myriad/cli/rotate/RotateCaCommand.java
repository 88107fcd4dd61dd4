package io.myriad.cli.rotate;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.certificates.Credential;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.cli.keys.ExistingAuthority;
import io.myriad.cli.keys.KeyObjects;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.CaRotation;
import io.myriad.local.cluster.CaRotation.Stage;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code rotate ca}: replaces all CAs and the service account key in stages. It continues where it has stopped. */
public final class RotateCaCommand {
    private static final String FINISH = "--finish";
    private static final String FORCE = "--force";
    /** Longer than the interval at which nodes renew their Leases. */
    private static final Duration OBSERVATION = Duration.ofSeconds(15);
    private static final int NAMES_SHOWN = 10;
    private static final String PAUSE = """
            The rotation is paused. Old and new credentials are both valid. Now renew:
              - copies of the kubeconfig, and those of users: myriad get kubeconfig [--user NAME]
              - on real nodes, the CA and the kubelet's certificate: join them again
              - the tokens of pods on real nodes: they renew themselves within an hour
              - tokens in Secrets: kubectl patch secret NAME -p '{"data": {"token": null}}'
            Then repeat this command with --finish, which invalidates the old credentials.""";

    private final Installation installation;
    private final Pki pki;
    private final Progress progress;
    private final Duration limit;

    private RotateCaCommand(Installation installation, Pki pki, Progress progress, Duration limit) {
        this.installation = installation;
        this.pki = pki;
        this.progress = progress;
        this.limit = limit;
    }

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(RotateCaCommand::run, "Replace the CAs and the service account key. It pauses until"
                        + " kubeconfigs, nodes and tokens are renewed, and continues where it has stopped."))
                .addOption(flag(FINISH, "end the pause, unless old credentials are still in use"))
                .addOption(flag(FORCE, "with " + FINISH + ", also if they are, as after a leak"))
                .addOption(text(ExistingAuthority.CERTIFICATE, "FILE", "an existing CA to use as the new cluster CA"))
                .addOption(text(ExistingAuthority.KEY, "FILE", "the private key of that CA"))
                .addOption(InstallationOptions.waitOption());
    }

    private static void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        boolean finish = Arguments.isSet(arguments, FINISH);
        boolean force = Arguments.isSet(arguments, FORCE);
        if (force && !finish) {
            throw new UserError(FORCE + " needs " + FINISH);
        }
        Optional<Credential> authority = ExistingAuthority.read(arguments);
        InstallationOptions.changeUpgraded(arguments, session, (installation, pki, limit) -> {
            Optional<CaRotation> begun = CaRotation.read(pki);
            if (finish && begun.filter(rotation -> rotation.stage().compareTo(Stage.PAUSE) >= 0).isEmpty()) {
                throw new UserError("no rotation has reached its pause; run this command without " + FINISH);
            }
            CaRotation rotation = begun.isPresent() ? begun.get() : CaRotation.begin(pki, authority, session.clock());
            if (authority.isPresent() && !rotation.next().containsValue(authority.get().certificatePem())) {
                throw new UserError("the rotation in progress has another new CA; finish it first");
            }
            new RotateCaCommand(installation, pki, session.progress(), limit).resume(rotation, finish, force);
        });
    }

    private void resume(CaRotation rotation, boolean finish, boolean force) throws IOException, InterruptedException {
        for (Stage stage : EnumSet.range(rotation.stage(), Stage.RETIRE)) {
            if (stage != Stage.PAUSE) {
                enter(rotation.in(stage));
            } else if (!finish) {
                record(rotation.in(stage));
                progress.line(PAUSE);
                return;
            } else if (!force) {
                requireRenewed();
            }
        }
        CaRotation.end(pki);
        installation.publishKeys(pki, List.of(CaRotation.file(pki)), limit);
        progress.line("The rotation is finished, and the old credentials are invalid. Save a new snapshot.");
    }

    private void record(CaRotation rotation) throws IOException, InterruptedException {
        rotation.write(pki);
        installation.publishKeys(pki, List.of(CaRotation.file(pki)), limit);
    }

    private void enter(CaRotation rotation) throws IOException, InterruptedException {
        Stage stage = rotation.stage();
        record(rotation);
        progress.line(switch (stage) {
            case TRUST -> "Stage 1 of 4: trusting the new keys too";
            case RENEW, PAUSE -> "Stage 2 of 4: issuing tokens and client certificates with the new keys";
            case SERVE -> "Stage 3 of 4: giving the servers new certificates";
            case RETIRE -> "Stage 4 of 4: removing the old keys";
        });
        installation.restart(instance -> stage != Stage.RENEW || instance.kind() != ServiceKind.STORE, limit);
        try (ApiClient client = installation.client(pki)) {
            KeyObjects objects = new KeyObjects(client, pki);
            objects.publishAuthorities();
            if (stage == Stage.RETIRE) {
                objects.renewTokens();
            }
        }
    }

    private void requireRenewed() throws IOException, InterruptedException {
        List<String> users = progress.step("Watching for requests with old credentials", _ -> {
            Map<String, Long> before = formerRequests();
            Thread.sleep(OBSERVATION);
            return formerRequests().entrySet().stream()
                    .filter(user -> !user.getValue().equals(before.get(user.getKey())))
                    .map(user -> "user " + user.getKey()).toList();
        });
        List<String> remaining;
        try (ApiClient client = installation.client(pki)) {
            remaining = Stream.concat(users.stream(), new KeyObjects(client, pki).formerTokens().stream()
                    .map(secret -> "Secret " + secret.namespace() + "/" + secret.name())).toList();
        }
        if (!remaining.isEmpty()) {
            throw new UserError("the rotation stays paused, since old credentials are in use:\n  "
                    + String.join("\n  ", remaining.subList(0, Math.min(remaining.size(), NAMES_SHOWN)))
                    + (remaining.size() > NAMES_SHOWN ? "\n  and " + (remaining.size() - NAMES_SHOWN) + " more" : "")
                    + "\nRenew them and repeat the command, or lock them out with " + FORCE);
        }
    }

    /** Returns the number of requests with old credentials on all API servers, by user. */
    private Map<String, Long> formerRequests() throws IOException, InterruptedException {
        Map<String, Long> requests = new TreeMap<>();
        for (Installation.Instance server : installation.instances(ServiceKind.APISERVER)) {
            installation.info(server).path("formerCredentials")
                    .forEachEntry((user, count) -> requests.merge(user, count.asLong(), Long::sum));
        }
        return requests;
    }
}
