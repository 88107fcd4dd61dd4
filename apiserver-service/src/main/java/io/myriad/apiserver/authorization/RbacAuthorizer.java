package io.myriad.apiserver.authorization;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;

/** Role-based access control, with informers for roles and bindings. */
public final class RbacAuthorizer implements Authorizer, AutoCloseable {
    private static final String GROUP = "rbac.authorization.k8s.io";
    private static final Decision DENIED = new Decision(false, "", "");

    private final RbacPolicy policy = new RbacPolicy();
    private final List<LocalInformer> informers = new ArrayList<>();

    /** The storage of a resource, with its decoder. */
    public record Source(ObjectStorage storage, Function<CachedObject, ObjectNode> decoder) {}

    /** @param sources returns the storage of an RBAC resource */
    public RbacAuthorizer(Function<GroupVersionResource, Source> sources) {
        follow(sources, "clusterroles", policy::putRole, policy::removeRole);
        follow(sources, "roles", policy::putRole, policy::removeRole);
        follow(sources, "clusterrolebindings", policy::putBinding, policy::removeBinding);
        follow(sources, "rolebindings", policy::putBinding, policy::removeBinding);
    }

    private interface Put {
        void put(String namespace, String name, ObjectNode object);
    }

    private interface Remove {
        void remove(String namespace, String name);
    }

    private void follow(Function<GroupVersionResource, Source> sources, String resource, Put put, Remove remove) {
        Source source = sources.apply(new GroupVersionResource(GROUP, "v1", resource));
        informers.add(new LocalInformer(resource, source.storage, new LocalInformer.Handler() {
            @Override
            public void changed(CachedObject object) {
                put.put(object.namespace(), object.name(), source.decoder.apply(object));
            }

            @Override
            public void removed(String namespace, String name) {
                remove.remove(namespace, name);
            }

            /** Roles and bindings only grant, so an unreadable one grants nothing. */
            @Override
            public void unreadable(CachedObject.Unreadable object) {
                remove.remove(object.namespace(), object.name());
            }
        }));
    }

    /** Starts the informers for roles and bindings. Until the future completes, requests may be wrongly denied. */
    public CompletableFuture<Void> start() {
        informers.forEach(LocalInformer::start);
        return CompletableFuture.allOf(informers.stream().map(LocalInformer::synced).toArray(CompletableFuture[]::new));
    }

    @Override
    public Decision authorize(Attributes request) {
        Search search = new Search(request);
        return policy.visit(request.user(), request.namespace(), search) ? search.allowed() : denied(request);
    }

    private Decision denied(Attributes request) {
        List<String> missing = policy.missingRoles(request.user(), request.namespace());
        return missing.isEmpty()
                ? DENIED
                : new Decision(false,
                        "RBAC: " + AuthorizerChain.aggregate(missing),
                        "");
    }

    private static final class Search implements RbacPolicy.Visitor {
        private final Attributes request;
        private RbacPolicy.@Nullable Binding binding;
        private RbacPolicy.@Nullable Subject subject;

        Search(Attributes request) {
            this.request = request;
        }

        @Override
        public void binding(RbacPolicy.Binding binding, RbacPolicy.Subject subject) {
            this.binding = binding;
            this.subject = subject;
        }

        @Override
        public boolean test(PolicyRule rule) {
            return rule.allows(request);
        }

        Decision allowed() {
            RbacPolicy.Binding by = binding;
            RbacPolicy.Subject to = subject;
            if (by == null || to == null) {
                return new Decision(true, "", "");
            }
            String where = by.namespace().isEmpty()
                    ? "ClusterRoleBinding \"" + by.name() + "\""
                    : "RoleBinding \"" + by.name() + "/" + by.namespace() + "\"";
            return new Decision(true, "RBAC: allowed by " + where + " of " + (by.clusterRole() ? "ClusterRole" : "Role")
                    + " \"" + by.role() + "\" to " + to.shown(), "");
        }
    }

    @Override
    public List<Rule> rulesFor(User user, String namespace) {
        List<Rule> result = new ArrayList<>();
        policy.visit(user, namespace, rule -> {
            result.add(new Rule(rule.verbs(), rule.apiGroups(), rule.resources(), rule.resourceNames(),
                    rule.nonResourceUrls()));
            return false;
        });
        return result;
    }

    /**
     * Returns the rules in {@code wanted} that the user does not hold, formatted for an error message; empty if the
     * user holds them all.
     */
    public List<String> escalations(User user, String namespace, JsonNode wanted) {
        List<PolicyRule> owned = new ArrayList<>();
        policy.visit(user, namespace, rule -> {
            owned.add(rule);
            return false;
        });
        return PolicyRule.compact(PolicyRule.uncovered(owned, PolicyRule.of(wanted))).stream().map(PolicyRule::format)
                .sorted().toList();
    }

    @Override
    public void close() {
        informers.forEach(LocalInformer::close);
    }
}
