package io.myriad.apiserver.authorization;

import java.util.List;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.apiserver.authentication.User;

/** Counts the requests that an authorizer allows and denies. */
public final class CountingAuthorizer implements Authorizer {
    private final Authorizer authorizer;
    private final Counter allowed;
    private final Counter denied;

    /** @param type the authorizer's mode, as in {@code --authorization-mode} */
    public CountingAuthorizer(Authorizer authorizer, String type, String name, MeterRegistry metrics) {
        this.authorizer = authorizer;
        this.allowed = decisions("allowed", type, name, metrics);
        this.denied = decisions("denied", type, name, metrics);
    }

    private static Counter decisions(String decision, String type, String name, MeterRegistry metrics) {
        return metrics.counter("apiserver_authorization_decisions_total", "decision", decision, "name", name, "type",
                type);
    }

    @Override
    public Decision authorize(Attributes attributes) {
        Decision decision = authorizer.authorize(attributes);
        if (decision.allowed()) {
            allowed.increment();
        } else if (decision.denied()) {
            denied.increment();
        }
        return decision;
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        return authorizer.rulesFor(user, namespace);
    }

    @Override
    public String rulesError(User user) {
        return authorizer.rulesError(user);
    }
}
