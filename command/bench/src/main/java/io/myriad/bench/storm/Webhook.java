package io.myriad.bench.storm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import io.myriad.bench.Consent;
import io.myriad.bench.Figure;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.terminal.UserError;

/** A faulty webhook that this process serves on the loopback interface during a storm. Closing unregisters it. */
interface Webhook extends AutoCloseable {
    String HOST = "127.0.0.1";

    /** Starts a webhook, and registers it. */
    interface Installer {
        Webhook install(Target target, Workspace workspace, Settings settings) throws IOException, InterruptedException;
    }

    /** Returns the address to listen on, or throws a {@link UserError} if the API server runs on another machine. */
    static InetSocketAddress address(Target target) {
        if (!Consent.isLoopback(target.server())) {
            throw new UserError("a storm with a webhook needs an API server on this machine");
        }
        return new InetSocketAddress(InetAddress.ofLiteral(HOST), 0);
    }

    long calls();

    /** A storm proves nothing if the API server has not reached the webhook, such as from a container. */
    default List<Figure> figures() {
        return List.of(calls() == 0
                ? Figure.of("the webhook was never called", 1, Figure.Unit.FAILURES)
                : Figure.of("calls of the webhook", (double) calls(), Figure.Unit.OBJECTS));
    }

    @Override
    void close() throws IOException, InterruptedException;
}
