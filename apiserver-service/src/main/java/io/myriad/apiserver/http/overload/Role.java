package io.myriad.apiserver.http.overload;

import java.util.Set;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.AuthorizerChain;

/** The part that a user plays in the cluster. All but {@link #OTHER} keep their connections under overload. */
public enum Role {
    ADMINISTRATOR,
    /** The controllers, the scheduler, or the simulator of nodes. */
    COMPONENT,
    NODE,
    OTHER;

    private static final Set<String> COMPONENTS = Set.of("system:kube-controller-manager", "system:kube-scheduler",
            "myriad:hollow-nodes");

    static Role of(User user) {
        if (isComponent(user.name())) {
            return COMPONENT;
        }
        if (user.groups().stream().anyMatch(Role::isAdministrators)) {
            return ADMINISTRATOR;
        }
        return user.groups().contains("system:nodes") ? NODE : OTHER;
    }

    private static boolean isAdministrators(String group) {
        return group.equals(AuthorizerChain.MASTERS) || group.equals("kubeadm:cluster-admins")
                || group.startsWith("myriad:admins:");
    }

    public static boolean isComponent(String user) {
        return COMPONENTS.contains(user);
    }
}
