package io.myriad.apiserver.authorization;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.authentication.User;

/**
 * Tries authorizers in order; the first one that allows or denies a request decides. Members of {@code system:masters} are
 * always allowed, so that a broken policy can be repaired.
 */
public final class AuthorizerChain implements Authorizer {
    /** The superuser group. */
    public static final String MASTERS = "system:masters";

    private static final Rule EVERY_RESOURCE = new Rule(List.of("*"), List.of("*"), List.of("*"), List.of(), List.of());
    private static final Rule EVERY_PATH = new Rule(List.of("*"), List.of(), List.of(), List.of(), List.of("*"));

    /** An authorizer with its name, which prefixes its reason if no authorizer has an opinion. */
    public record Named(String name, Authorizer authorizer) {}

    private final Supplier<List<Named>> authorizers;
    private final boolean namesReasons;

    /** @param authorizers supplies the current authorizers */
    public AuthorizerChain(Supplier<List<Named>> authorizers, Features features) {
        this.namesReasons = features.isEnabled(Feature.NAMED_AUTHORIZER_REASONS);
        this.authorizers = authorizers;
    }

    @Override
    public Decision authorize(Attributes attributes) {
        if (attributes.user().groups().contains(MASTERS)) {
            return new Decision(true, "", "");
        }
        List<String> reasons = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (Named named : authorizers.get()) {
            Decision decision = named.authorizer.authorize(attributes);
            if (decision.allowed() || decision.denied()) {
                return decision;
            }
            if (!decision.reason().isEmpty()) {
                reasons.add((namesReasons ? named.name + ": " : "") + decision.reason());
            }
            if (!decision.evaluationError().isEmpty()) {
                errors.add(decision.evaluationError());
            }
        }
        return new Decision(false, String.join("\n", reasons), aggregate(errors));
    }

    /** Formats a list of errors as upstream does. */
    public static String aggregate(List<String> errors) {
        List<String> distinct = errors.stream().distinct().toList();
        return distinct.size() > 1 ? distinct.toString() : String.join("", distinct);
    }

    @Override
    public String rulesError(User user) {
        return aggregate(authorizers.get().stream().map(named -> named.authorizer.rulesError(user))
                .filter(error -> !error.isEmpty()).toList());
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        List<Rule> rules = new ArrayList<>();
        if (user.groups().contains(MASTERS)) {
            rules.add(EVERY_RESOURCE);
            rules.add(EVERY_PATH);
        }
        for (Named named : authorizers.get()) {
            rules.addAll(named.authorizer.rulesFor(user, namespace));
        }
        if (user.groups().contains(MASTERS)) {
            // Drop the duplicates that the cluster-admin binding adds for system:masters.
            rules.subList(2, rules.size()).removeAll(List.of(EVERY_RESOURCE, EVERY_PATH));
        }
        return rules;
    }
}
