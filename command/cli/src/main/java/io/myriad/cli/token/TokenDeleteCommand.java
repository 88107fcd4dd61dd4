package io.myriad.cli.token;

import java.io.IOException;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code token delete TOKEN}. */
final class TokenDeleteCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        String argument = Arguments.argument(arguments);
        String id = BootstrapToken.id(argument).orElseThrow(() -> new UserError("'" + argument
                + "' is not a token: must be an id of 6 lower-case letters and digits, such as abcdef, or a whole token, such as abcdef.0123456789abcdef"));
        Cluster cluster = session.clusters().loadRunning(Arguments.clusterName(arguments, session)).cluster();
        try (ApiClient client = AdminClients.of(cluster)) {
            new BootstrapTokens(client).delete(id);
        }
        session.progress().line("Deleted the token " + id + ".");
    }
}
