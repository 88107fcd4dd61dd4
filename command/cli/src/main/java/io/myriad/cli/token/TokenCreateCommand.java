package io.myriad.cli.token;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.terminal.Json;
import io.myriad.terminal.UserError;

/** {@code token create}. */
final class TokenCreateCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        String ttl = arguments.matchedOptionValue(TokenCommands.TTL, TokenCommands.DEFAULT_TTL);
        Duration valid = Durations.parse(ttl).orElseThrow(() -> new UserError(TokenCommands.TTL + ": '" + ttl
                + "' is not valid: must be a duration such as 30m or 24h; 0 for no end"));
        Cluster cluster = session.clusters().loadRunning(Arguments.clusterName(arguments, session)).cluster();
        BootstrapToken token;
        try (ApiClient client = AdminClients.of(cluster)) {
            token = new BootstrapTokens(client).create(
                    valid.isZero() ? Optional.empty() : Optional.of(TokenListCommand.seconds(session).plus(valid)),
                    session.random());
        }
        String join = joinCommand(cluster, token);
        if (!cluster.isJoinable()) {
            session.progress().line("The API server listens on " + cluster.listen()
                    + ": other machines cannot join. For a cluster that they can join: myriad create cluster --listen ADDRESS");
        }
        switch (Arguments.output(arguments)) {
            case json -> {
                Map<String, Object> json = new LinkedHashMap<>(TokenListCommand.json(token));
                json.put("joinCommand", join);
                session.terminal().out().println(Json.of(json));
            }
            case text -> session.terminal().out()
                    .println(Arguments.isSet(arguments, TokenCommands.PRINT_JOIN_COMMAND) ? join : token.token());
        }
    }

    private static String joinCommand(Cluster cluster, BootstrapToken token) throws IOException {
        return "kubeadm join " + URI.create(cluster.serverUrl()).getAuthority() + " --token "
                + token.token() + " --discovery-token-ca-cert-hash "
                + cluster.directory().pki().publicKeyHash(Pki.Authority.CLUSTER);
    }
}
