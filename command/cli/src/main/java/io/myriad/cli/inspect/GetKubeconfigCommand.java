package io.myriad.cli.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.certificates.Credential;
import io.myriad.certificates.KeyPairs;
import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.files.ControlCharacters;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Kubeconfigs;
import io.myriad.local.cluster.Pki;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.repeated;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code get kubeconfig}: prints the administrator's self-contained kubeconfig, or issues one for another user. */
public final class GetKubeconfigCommand implements Action {
    private static final String USER = "--user";
    private static final String GROUP = "--group";
    private static final String TTL = "--ttl";
    private static final String DEFAULT_TTL = "720h";
    /** The limit of RFC 5280 for a common name and an organization. */
    private static final int MAX_NAME_LENGTH = 64;

    /** The user for whom a certificate is issued. */
    private record Subject(String user, List<String> groups, Duration validity) {}

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(new GetKubeconfigCommand(),
                        "Print the administrator's kubeconfig, or issue one for another user."))
                .addOption(text(USER, "NAME", "issue a new key and certificate for this user"))
                .addOption(repeated(GROUP, "NAME", "a group of that user"))
                .addOption(text(TTL, "DURATION",
                        "how long that certificate is valid (" + DEFAULT_TTL + ")"))
                .addOption(text(Arguments.SERVER, "URL",
                        "the API server's URL in the kubeconfig (the cluster's own; for a release, its Service)"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Optional<Subject> subject = subject(arguments);
        Optional<String> server = Arguments.serverUrl(arguments);
        if (InstallationOptions.isLocal(arguments)) {
            refuseCopy(session.clusters().load(Arguments.clusterNameQuietly(arguments, session)));
        }
        try (Installation installation = InstallationOptions.open(arguments, session);
                ScratchDirectory scratch = ScratchDirectory.create()) {
            Pki pki = installation.pki(scratch.directory("pki"));
            Installation.Endpoint endpoint = installation.endpoint(pki);
            Path authorities = pki.certificate(Pki.Authority.CLUSTER);
            Kubeconfigs kubeconfigs = new Kubeconfigs(endpoint.clusterName(), server.orElse(endpoint.url()),
                    TextFile.readAscii(authorities));
            session.terminal().out().print(subject.isPresent()
                    ? issue(subject.get(), pki, kubeconfigs, session)
                    : kubeconfigs.of(pki.credential(Pki.Identity.ADMIN)));
        }
    }

    private static void refuseCopy(ClusterState state) {
        if (state.isCopy()) {
            String name = state.cluster().name();
            throw new UserError("cluster '" + name + "' is a copy of '" + state.origin()
                    + "' and has no kubeconfig of its own until it is started: myriad start --name " + name);
        }
    }

    private static String issue(Subject subject, Pki pki, Kubeconfigs kubeconfigs, Session session)
            throws IOException {
        Credential credential = pki.authority(Pki.Authority.CLUSTER, session.clock())
                .issueUser(KeyPairs.generateRsa(), subject.user, subject.groups, subject.validity);
        session.progress().line("The certificate expires at " + credential.certificate().getNotAfter().toInstant()
                + (subject.groups.contains("system:masters")
                        ? ". Until then it may do everything, since RBAC cannot restrict the group system:masters."
                        : ". Grant permissions with 'kubectl create rolebinding', and withdraw them by deleting it."));
        return kubeconfigs.ofUser(subject.user, credential);
    }

    private static Optional<Subject> subject(ParseResult arguments) {
        if (!arguments.hasMatchedOption(USER)) {
            Stream.of(GROUP, TTL).filter(arguments::hasMatchedOption).findFirst().ifPresent(option -> {
                throw new UserError(option + " needs " + USER);
            });
            return Optional.empty();
        }
        String ttl = arguments.matchedOptionValue(TTL, DEFAULT_TTL);
        Duration validity = Durations.parse(ttl).filter(duration -> duration.toSeconds() > 0)
                .orElseThrow(() -> new UserError(TTL + ": '" + ControlCharacters.escape(ttl)
                        + "' is not valid: must be a duration of at least 1s, such as 8h or " + DEFAULT_TTL));
        return Optional.of(new Subject(name(USER, arguments.matchedOptionValue(USER, "")),
                arguments.<List<String>>matchedOptionValue(GROUP, List.of()).stream().map(group -> name(GROUP, group))
                        .toList(),
                validity));
    }

    private static String name(String option, String name) {
        if (name.isBlank() || name.length() > MAX_NAME_LENGTH || name.chars().anyMatch(Character::isISOControl)) {
            throw new UserError(option + ": '" + ControlCharacters.escape(name) + "' is not valid: must have 1 to "
                    + MAX_NAME_LENGTH + " characters, and no control character");
        }
        return name;
    }
}
