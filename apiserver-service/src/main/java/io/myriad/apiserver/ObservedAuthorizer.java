package io.myriad.apiserver;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.jar.Attributes;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;

/** Reports each decision to an observer, which returns whether the request is allowed. */
record ObservedAuthorizer(Authorizer authorizer, BiPredicate<Attributes, Boolean> observer) implements Authorizer {
    @Override
    public Decision authorize(Attributes attributes) {
        Decision decision = authorizer.authorize(attributes);
        boolean allowed = observer.test(attributes, decision.allowed());
        return allowed == decision.allowed() ? decision : new Decision(allowed, "", "");
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        return authorizer.rulesFor(user, namespace);
    }
}
