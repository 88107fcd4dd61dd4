package io.myriad.bench.storm;

import java.io.IOException;
import java.util.List;

import io.myriad.bench.Consent;
import io.myriad.bench.Figure;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.bench.Workspace;
import io.myriad.terminal.UserError;

/** A faulty webhook that this process serves on the loopback interface during a storm. Closing unregisters it. */
interface Webhook extends AutoCloseable {

    /** Starts a webhook, and registers it. */
    interface Installer {
        Webhook install(Target target, Workspace workspace, Settings settings) throws IOException, InterruptedException;
    }

    /** Throws a {@link UserError} if the API server runs on another machine. */
    static void requireLocal(Target target) {
        if (!Consent.isLoopback(target.server())) {
            throw new UserError("a storm with a webhook needs an API server on this machine");
        }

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
