package io.myriad.apiserver.authentication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An authenticated user.
 *
 * @param name the user name
 * @param uid a unique ID, or empty
 * @param groups the groups, including {@code system:authenticated} or {@code system:unauthenticated}
 * @param extra additional attributes, such as credential IDs
 */
public record User(String name, String uid, List<String> groups, Map<String, List<String>> extra) {
    /** The user of requests without credentials. */
    public static final User ANONYMOUS = new User("system:anonymous", "", List.of("system:unauthenticated"), Map.of());

    private static final String AUTHENTICATED = "system:authenticated";
    private static final String UNAUTHENTICATED = "system:unauthenticated";

    /** Returns the node name claim of a service account token, or empty if there is none. */
    public String podNode() {
        List<String> nodes = extra.getOrDefault("authentication.kubernetes.io/node-name", List.of());
        return name.startsWith("system:serviceaccount:") && nodes.size() == 1 ? nodes.getFirst() : "";
    }

    /** Returns this user with the group {@code system:authenticated} added, unless it is anonymous or unauthenticated. */
    public User authenticated() {
        if (groups.contains(AUTHENTICATED) || groups.contains(UNAUTHENTICATED) || name.equals(ANONYMOUS.name)) {
            return this;
        }
        List<String> all = new ArrayList<>(groups);
        all.add(AUTHENTICATED);
        return new User(name, uid, List.copyOf(all), extra);
    }
}
