package io.myriad.apiserver.authorization;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.authentication.User;

/**
 * Roles and bindings in memory. Bindings are indexed by subject, so a request only looks at those of its user and
 * groups. Each map has one writer, the informer of its resource, and any number of readers. A reader can see a
 * binding before its role; as in kube-apiserver, it then grants nothing.
 */
final class RbacPolicy {
    /** A binding's subject, used as an index key. {@code namespace} is set for service accounts only. */
    record Subject(String kind, String namespace, String name) {
        String shown() {
            return kind + " \"" + name + (namespace.isEmpty() ? "" : "/" + namespace) + "\"";
        }
    }

    /**
     * A binding. {@code namespace} is empty for a ClusterRoleBinding; {@code clusterRole} is the kind of its roleRef.
     */
    record Binding(String namespace, String name, boolean clusterRole, String role, List<Subject> subjects) {}

    /** The namespace and name of a role or binding. */
    private record Key(String namespace, String name) {}

    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    private final Map<Key, List<PolicyRule>> roles = new ConcurrentHashMap<>();
    private final Map<Key, Binding> bindings = new ConcurrentHashMap<>();
    private final Map<Subject, Set<Binding>> bySubject = new ConcurrentHashMap<>();

    /** Adds or updates a Role, or a ClusterRole if {@code namespace} is empty. */
    void putRole(String namespace, String name, ObjectNode role) {
        roles.put(new Key(namespace, name), PolicyRule.of(role.path("rules")));
    }

    void removeRole(String namespace, String name) {
        roles.remove(new Key(namespace, name));
    }

    /** Adds or updates a RoleBinding, or a ClusterRoleBinding if {@code namespace} is empty. */
    void putBinding(String namespace, String name, ObjectNode object) {
        JsonNode roleRef = object.path("roleRef");
        List<Subject> subjects = object.path("subjects").valueStream()
                .map(subject -> subject(subject, namespace)).toList();
        Binding binding = new Binding(namespace, name, roleRef.path("kind").stringValue("").equals("ClusterRole"),
                roleRef.path("name").stringValue(""), subjects);
        Binding before = bindings.put(new Key(namespace, name), binding);
        for (Subject subject : subjects) {
            bySubject.computeIfAbsent(subject, ignored -> ConcurrentHashMap.newKeySet()).add(binding);
        }
        if (before != null && !before.equals(binding)) {
            forget(before);
        }
    }

    void removeBinding(String namespace, String name) {
        Binding before = bindings.remove(new Key(namespace, name));
        if (before != null) {
            forget(before);
        }
    }

    private void forget(Binding binding) {
        for (Subject subject : binding.subjects) {
            bySubject.computeIfPresent(subject, (ignored, set) -> {
                set.remove(binding);
                return set.isEmpty() ? null : set;
            });
        }
    }

    private static Subject subject(JsonNode subject, String bindingNamespace) {
        String kind = subject.path("kind").stringValue("");
        String namespace = kind.equals("ServiceAccount")
                ? subject.path("namespace").stringValue(bindingNamespace)
                : "";
        return new Subject(kind, namespace, subject.path("name").stringValue(""));
    }

    /** Visits each binding that applies to a user, with the matching subject, and then the rules of its role. */
    interface Visitor extends Predicate<PolicyRule> {
        /** Called before the rules of each binding. */
        default void binding(Binding binding, Subject subject) {}
    }

    /**
     * Visits the cluster-wide and namespaced rules that apply to a user, until the visitor returns true.
     *
     * @return whether the visitor returned true
     */
    boolean visit(User user, String namespace, Visitor visitor) {
        for (String group : user.groups()) {
            if (visit(new Subject("Group", "", group), namespace, visitor)) {
                return true;
            }
        }
        if (visit(new Subject("User", "", user.name()), namespace, visitor)) {
            return true;
        }
        Subject account = serviceAccount(user.name());
        return account != null && visit(account, namespace, visitor);
    }

    private boolean visit(Subject subject, String namespace, Visitor visitor) {
        Set<Binding> found = bySubject.get(subject);
        if (found == null) {
            return false;
        }
        for (Binding binding : found) {
            if (!binding.namespace.isEmpty() && !binding.namespace.equals(namespace)) {
                continue;
            }
            visitor.binding(binding, subject);
            for (PolicyRule rule : rules(binding.clusterRole ? "" : binding.namespace, binding.role)) {
                if (visitor.test(rule)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the missing roles that the user's bindings refer to, formatted for an error message. */
    List<String> missingRoles(User user, String namespace) {
        Set<String> missing = new TreeSet<>();
        visit(user, namespace, new Visitor() {
            @Override
            public void binding(Binding binding, Subject subject) {
                if (!roles.containsKey(new Key(binding.clusterRole ? "" : binding.namespace, binding.role))) {
                    missing.add((binding.clusterRole ? "clusterrole" : "role") + ".rbac.authorization.k8s.io \""
                            + binding.role + "\" not found");
                }
            }

            @Override
            public boolean test(PolicyRule rule) {
                return false;
            }
        });
        return List.copyOf(missing);
    }

    /** Returns the rules of a role; empty if the role does not exist. */
    List<PolicyRule> rules(String namespace, String role) {
        return roles.getOrDefault(new Key(namespace, role), List.of());
    }

    private static @Nullable Subject serviceAccount(String userName) {
        if (!userName.startsWith(SERVICE_ACCOUNT_PREFIX)) {
            return null;
        }
        int colon = userName.indexOf(':', SERVICE_ACCOUNT_PREFIX.length());
        return colon < 0
                ? null
                : new Subject("ServiceAccount", userName.substring(SERVICE_ACCOUNT_PREFIX.length(), colon),
                        userName.substring(colon + 1));
    }
}
