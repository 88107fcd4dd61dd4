package io.myriad.apiserver.authorization;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.value.Names;
import io.myriad.api.version.Feature;
import io.myriad.api.version.Features;
import io.myriad.apiserver.authentication.User;

/**
 * Authorizes impersonation.
 *
 * <p>The verb {@code impersonate} grants everything that the impersonated user may do. Constrained impersonation is tried first: it requires {@code impersonate:MODE} on the identity and {@code impersonate-on:MODE:VERB} on
 * the request. As upstream, the mode that last succeeded for a requester is tried before the others.
 */
public final class Impersonation {
    private static final String VERB = "impersonate";
    private static final String AUTHENTICATION = "authentication.k8s.io";
    private static final String ACCOUNT_PREFIX = "system:serviceaccount:";
    private static final String NODE_PREFIX = "system:node:";
    private static final String UNAUTHENTICATED = "system:unauthenticated";

    /** The impersonation modes, by type of identity. Nodes and service accounts are impersonated by name only. */
    private enum Mode {
        ASSOCIATED_NODE("associated-node"),
        ARBITRARY_NODE("arbitrary-node"),
        SERVICE_ACCOUNT("serviceaccount"),
        USER_INFO("user-info"),
        /** Legacy impersonation with the verb {@code impersonate}. */
        UNCONSTRAINED("");

        private final String key;

        Mode(String key) {
            this.key = key;
        }

        boolean isFor(User wanted, User sender) {
            String node = node(wanted.name());
            boolean account = Account.of(wanted.name()) != null;
            boolean nameOnly = wanted.uid().isEmpty() && wanted.groups().isEmpty() && wanted.extra().isEmpty();
            return switch (this) {
                case ASSOCIATED_NODE -> nameOnly && node != null && node.equals(sender.podNode());
                case ARBITRARY_NODE -> nameOnly && node != null;
                case SERVICE_ACCOUNT -> nameOnly && account;
                case USER_INFO -> node == null && !account;
                case UNCONSTRAINED -> true;
            };
        }
    }

    /** The namespace and name in a service account's user name. */
    private record Account(String namespace, String name) {
        static @Nullable Account of(String user) {
            String[] parts = user.startsWith(ACCOUNT_PREFIX)
                    ? user.substring(ACCOUNT_PREFIX.length()).split(":", -1)
                    : new String[0];
            return parts.length == 2 && Names.dns1123Label(parts[0]).isEmpty()
                    && Names.dns1123Subdomain(parts[1]).isEmpty() ? new Account(parts[0], parts[1]) : null;
        }
    }

    /**
     * The result of an authorized impersonation.
     *
     * @param constraint the constrained verb that allowed it, or empty for the legacy verb {@code impersonate}
     */
    public record Impersonated(User user, String constraint) {}

    private static final int MAX_CACHED_REQUESTERS = 10_000;

    private final Authorizer authorizer;
    private final List<Mode> enabledModes;
    private final Cache<String, Mode> lastModes = CacheBuilder.newBuilder().maximumSize(MAX_CACHED_REQUESTERS).build();

    public Impersonation(Authorizer authorizer, Features features) {
        this.enabledModes = features.isEnabled(Feature.CONSTRAINED_IMPERSONATION)
                ? List.of(Mode.values())
                : List.of(Mode.UNCONSTRAINED);
        this.authorizer = authorizer;
    }

    /**
     * Authorizes an impersonation and returns the impersonated user.
     *
     * @param wanted the user from the impersonation headers
     * @param request the request's attributes, with the requesting user
     * @throws StatusException 403 if the impersonation is not allowed
     */
    public Impersonated apply(User wanted, Authorizer.Attributes request) {
        Status first = null;
        SequencedSet<Mode> modes = new LinkedHashSet<>(enabledModes);
        Optional.ofNullable(lastModes.getIfPresent(request.user().name())).ifPresent(modes::addFirst);
        for (Mode mode : modes) {
            if (mode.isFor(wanted, request.user())) {
                Status refusal = refusal(mode, wanted, request);
                if (refusal == null) {
                    lastModes.put(request.user().name(), mode);
                    return new Impersonated(complete(wanted, mode),
                            mode == Mode.UNCONSTRAINED ? "" : VERB + ":" + mode.key);
                }
                first = first == null ? refusal : first;
            }
        }
        throw new StatusException(Objects.requireNonNull(first));
    }

    private @Nullable Status refusal(Mode mode, User wanted, Authorizer.Attributes request) {
        if (mode == Mode.UNCONSTRAINED) {
            return refusal(permissions(request.user(), VERB, "", wanted));
        }
        User requester = mode == Mode.ASSOCIATED_NODE ? withoutValues(request.user()) : request.user();
        String verb = VERB + ":" + mode.key;
        Status refusal = refusal(
                List.of(request.as(requester).withVerb(VERB + "-on:" + mode.key + ":" + request.verb())));
        if (refusal != null) {
            return refusal;
        }
        String node = node(wanted.name());
        if (node != null) {
            // The permission to impersonate the associated node is checked independently of the node name.
            return refusal(List.of(permission(requester, verb, AUTHENTICATION, "nodes", "",
                    mode == Mode.ASSOCIATED_NODE ? "*" : node)));
        }
        List<Authorizer.Attributes> permissions = permissions(requester, verb, AUTHENTICATION, wanted);
        for (Authorizer.Attributes permission : permissions) {
            String ban = ban(permission);
            if (!ban.isEmpty()) {
                return permission.forbidden(ban);
            }
        }
        return refusal(permissions);
    }

    /** Returns why constrained impersonation never allows this attribute, or empty if it can be allowed. */
    private static String ban(Authorizer.Attributes permission) {
        String key = permission.subresource();
        return switch (permission.resource()) {
            case "groups" -> permission.name().isEmpty()
                    ? "impersonating the empty string group is not allowed"
                    : permission.name().equals(AuthorizerChain.MASTERS)
                            ? "impersonating the system:masters group is not allowed"
                            : "";
            case "userextras" -> permission.name().isEmpty()
                    ? "impersonating the empty string value in extra is not allowed"
                    : !Names.domainPrefixedPath(key).isEmpty() || !key.equals(key.toLowerCase(Locale.ROOT))
                            ? "impersonating an invalid key in extra is not allowed: \"" + key + "\""
                            : "";
            default -> "";
        };
    }

    /** Returns the authorization checks for impersonating a user: one each for the name, UID, groups and extras. */
    private static List<Authorizer.Attributes> permissions(User requester, String verb, String group, User wanted) {
        List<Authorizer.Attributes> permissions = new ArrayList<>();
        Account account = Account.of(wanted.name());
        permissions.add(account == null
                ? permission(requester, verb, group, "users", "", wanted.name())
                : new Authorizer.Attributes(requester, verb, account.namespace, group, "v1", "serviceaccounts", "",
                        account.name, "", ""));
        if (!wanted.uid().isEmpty()) {
            permissions.add(permission(requester, verb, AUTHENTICATION, "uids", "", wanted.uid()));
        }
        wanted.groups().forEach(name -> permissions.add(permission(requester, verb, group, "groups", "", name)));
        wanted.extra().forEach((key, values) -> values
                .forEach(value -> permissions
                        .add(permission(requester, verb, AUTHENTICATION, "userextras", key, value))));
        return permissions;
    }

    private static Authorizer.Attributes permission(User requester, String verb, String group, String resource,
            String subresource, String name) {
        return new Authorizer.Attributes(requester, verb, "", group, "v1", resource, subresource, name, "", "");
    }

    private @Nullable Status refusal(List<Authorizer.Attributes> permissions) {
        for (Authorizer.Attributes permission : permissions) {
            Authorizer.Decision decision = authorizer.authorize(permission);
            if (!decision.allowed()) {
                return permission.forbidden(decision.reason());
            }
        }
        return null;
    }

    /** Returns the requester with only the keys of its extras, so that it is identical on all nodes. */
    private static User withoutValues(User requester) {
        return new User(requester.name(), requester.uid(), requester.groups(), Map.of(
                "authentication.kubernetes.io/associated-node-keys",
                List.copyOf(new TreeSet<>(requester.extra().keySet()))));
    }

    /** Returns the user with the groups implied by its name added. */
    private static User complete(User wanted, Mode mode) {
        List<String> groups = new ArrayList<>(wanted.groups());
        Account account = Account.of(wanted.name());
        if (groups.isEmpty() && account != null) {
            groups.add("system:serviceaccounts");
            groups.add("system:serviceaccounts:" + account.namespace);
        } else if (mode == Mode.ASSOCIATED_NODE || mode == Mode.ARBITRARY_NODE) {
            groups.add("system:nodes");
        }
        String standing = wanted.name().equals(User.ANONYMOUS.name()) ? UNAUTHENTICATED : "system:authenticated";
        if (!groups.contains(UNAUTHENTICATED) && !groups.contains(standing)) {
            groups.add(standing);
        }
        return new User(wanted.name(), wanted.uid(), List.copyOf(groups), wanted.extra());
    }

    /** Returns the node name in a {@code system:node:} user name, or null. */
    private static @Nullable String node(String user) {
        String name = user.startsWith(NODE_PREFIX) ? user.substring(NODE_PREFIX.length()) : "";
        return Names.dns1123Subdomain(name).isEmpty() ? name : null;
    }
}
