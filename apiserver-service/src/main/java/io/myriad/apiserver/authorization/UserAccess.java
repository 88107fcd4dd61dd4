package io.myriad.apiserver.authorization;

import java.util.List;
import java.util.Map;

import io.myriad.apiserver.authentication.User;
import io.myriad.cel.CelAuthorizer;

/** Backs the CEL {@code authorizer} variable for one user. */
public record UserAccess(Authorizer authorizer, User user) implements CelAuthorizer {
    @Override
    public Decision check(Attributes question) {
        Authorizer.Decision decision = authorizer.authorize(new Authorizer.Attributes(user, question.verb(),
                question.namespace(), question.group(), question.resource().isEmpty() ? "" : "*", question.resource(),
                question.subresource(), question.name(), question.path(), question.fieldSelector(),
                question.labelSelector()));
        return new Decision(decision.allowed(), decision.reason(), decision.evaluationError());
    }

    @Override
    public CelAuthorizer ofServiceAccount(String namespace, String name) {
        return new UserAccess(authorizer,
                new User("system:serviceaccount:" + namespace + ":" + name, "", List.of("system:serviceaccounts",
                        "system:serviceaccounts:" + namespace, "system:authenticated"), Map.of()));
    }
}
