package io.myriad.apiserver;

import java.util.List;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.http.call.RequestInterceptor;

/** Reports each decision to a {@link RequestInterceptor}. */
record ObservedAuthorizer(Authorizer authorizer, RequestInterceptor interceptor) implements Authorizer {
    @Override
    public Decision authorize(Attributes attributes) {
        Decision decision = authorizer.authorize(attributes);
        interceptor.required(attributes, decision.allowed());
        return decision;
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        return authorizer.rulesFor(user, namespace);
    }
}
