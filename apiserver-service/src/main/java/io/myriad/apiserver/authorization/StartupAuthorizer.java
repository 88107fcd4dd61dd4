package io.myriad.apiserver.authorization;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.myriad.apiserver.authentication.User;

/**
 * Holds back denials until the server is ready. A server that has just started has not read any roles or bindings, so
 * a denial would be wrong, and clients treat 403 as final. Requests that would be denied wait until the server is
 * ready and are then authorized again. The number of waiting requests is bounded by the request limits, and each
 * waits for a limited time on its virtual thread.
 */
public final class StartupAuthorizer implements Authorizer {
    private final Authorizer authorizer;
    private final Future<?> ready;
    private final Duration timeout;

    /**
     * @param authorizer the delegate
     * @param ready completes when the delegate's informers have synced
     * @param timeout how long a denied request waits for that before the denial is returned
     */
    public StartupAuthorizer(Authorizer authorizer, Future<?> ready, Duration timeout) {
        this.authorizer = authorizer;
        this.ready = ready;
        this.timeout = timeout;
    }

    @Override
    public Decision authorize(Attributes attributes) {
        // Read first: a denial is final only if the server was ready before the delegate decided.
        boolean wasReady = ready.isDone();
        Decision decision = authorizer.authorize(attributes);
        return decision.allowed() || wasReady || !awaitReady() ? decision : authorizer.authorize(attributes);
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        if (!ready.isDone()) {
            awaitReady();
        }
        return authorizer.rulesFor(user, namespace);
    }

    @Override
    public String rulesError(User user) {
        return authorizer.rulesError(user);
    }

    private boolean awaitReady() {
        try {
            ready.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }
}
