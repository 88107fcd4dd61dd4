package io.myriad.cli.token;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.control.client.ApiClient;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

/** {@code token list}. */
final class TokenListCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException {
        Cluster cluster = session.clusters().loadRunning(Arguments.clusterName(arguments, session)).cluster();
        List<BootstrapToken> tokens;
        try (ApiClient client = AdminClients.of(cluster)) {
            tokens = new BootstrapTokens(client).list();
        }
        switch (Arguments.output(arguments)) {
            case json ->
                session.terminal().out().println(Json.of(tokens.stream().map(TokenListCommand::json).toList()));
            case text -> {
                TextTable table = new TextTable("TOKEN", "TTL", "EXPIRES", "USAGES", "GROUPS", "DESCRIPTION");
                Instant now = seconds(session);
                tokens.forEach(token -> table.row(token.token(),
                        token.expiration().map(end -> ttl(now, end)).orElse("-"),
                        token.expiration().map(Instant::toString).orElse("never"), String.join(",", token.usages()),
                        String.join(",", token.groups()), token.description()));
                session.terminal().out().print(table);
            }
        }
    }

    private static String ttl(Instant now, Instant end) {
        return now.isBefore(end) ? Durations.age(Duration.between(now, end)) : "expired";
    }

    /** Returns the current time truncated to seconds, like API timestamps. */
    static Instant seconds(Session session) {
        return session.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    static Map<String, Object> json(BootstrapToken token) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("token", token.token());
        token.expiration().ifPresent(end -> json.put("expires", end));
        json.put("usages", token.usages());
        json.put("groups", token.groups());
        if (!token.description().isEmpty()) {
            json.put("description", token.description());
        }
        return json;
    }
}
