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
import io.myriad.apiserver.authentication.User;

/**
 * Lets users act as others if the authorizer allows it.
 *
 * <p>The verb {@code impersonate} allows it for all that the other user may do. Since v1.36 there are narrower rights,
 * which are tried first: {@code impersonate:MODE} to be a user, together with {@code impersonate-on:MODE:VERB} for what
 * is requested. As upstream, the kind of right that last allowed a sender to impersonate is tried before the others.
 */
public final class Impersonation {
    private static final String VERB = "impersonate";
    private static final String AUTHENTICATION = "authentication.k8s.io";
    private static final String ACCOUNT_PREFIX = "system:serviceaccount:";
    private static final String NODE_PREFIX = "system:node:";
    private static final String UNAUTHENTICATED = "system:unauthenticated";

    /** The kinds of rights, by whom they are about. Only users that Kubernetes does not define have more than a name. */
    private enum Mode {
        ASSOCIATED_NODE("associated-node"),
        ARBITRARY_NODE("arbitrary-node"),
        SERVICE_ACCOUNT("serviceaccount"),
        USER_INFO("user-info"),
        /** The verb {@code impersonate}. */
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

    /** The user name of a service account, in its parts. */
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
     * Somebody who is acted as.
     *
     * @param constraint the verb that allowed it, or empty if that was the one for everything
     */
    public record Impersonated(User user, String constraint) {}

    private static final int MAX_REMEMBERED_SENDERS = 10_000;

    private final Authorizer authorizer;
    private final Cache<String, Mode> lastModes = CacheBuilder.newBuilder().maximumSize(MAX_REMEMBERED_SENDERS).build();

    public Impersonation(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /**
     * The user that a request acts as.
     *
     * @param wanted what the request says of that user
     * @param request the request, with the user who sends it
     * @throws StatusException 403 when it is not allowed
     */
    public Impersonated apply(User wanted, Authorizer.Attributes request) {
        Status first = null;
        SequencedSet<Mode> modes = new LinkedHashSet<>(List.of(Mode.values()));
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
            return refusal(rights(request.user(), VERB, "", wanted));
        }
        User sender = mode == Mode.ASSOCIATED_NODE ? withoutValues(request.user()) : request.user();
        String verb = VERB + ":" + mode.key;
        Status refusal = refusal(List.of(request.as(sender).withVerb(VERB + "-on:" + mode.key + ":" + request.verb())));
        if (refusal != null) {
            return refusal;
        }
        String node = node(wanted.name());
        if (node != null) {
            // The right to be the node that one runs on is the same on all nodes.
            return refusal(List.of(right(sender, verb, AUTHENTICATION, "nodes", "",
                    mode == Mode.ASSOCIATED_NODE ? "*" : node)));
        }
        List<Authorizer.Attributes> rights = rights(sender, verb, AUTHENTICATION, wanted);
        for (Authorizer.Attributes right : rights) {
            String ban = ban(right);
            if (!ban.isEmpty()) {
                return right.forbidden(ban);
            }
        }
        return refusal(rights);
    }

    /** Why nobody gets a narrower right to something, or empty. */
    private static String ban(Authorizer.Attributes right) {
        String key = right.subresource();
        return switch (right.resource()) {
            case "groups" -> right.name().isEmpty()
                    ? "impersonating the empty string group is not allowed"
                    : right.name().equals(AuthorizerChain.MASTERS)
                            ? "impersonating the system:masters group is not allowed"
                            : "";
            case "userextras" -> right.name().isEmpty()
                    ? "impersonating the empty string value in extra is not allowed"
                    : !Names.domainPrefixedPath(key).isEmpty() || !key.equals(key.toLowerCase(Locale.ROOT))
                            ? "impersonating an invalid key in extra is not allowed: \"" + key + "\""
                            : "";
            default -> "";
        };
    }

    /** What somebody has to be allowed who wants to be a user: a right for each thing that is said of that user. */
    private static List<Authorizer.Attributes> rights(User sender, String verb, String group, User wanted) {
        List<Authorizer.Attributes> rights = new ArrayList<>();
        Account account = Account.of(wanted.name());
        rights.add(account == null
                ? right(sender, verb, group, "users", "", wanted.name())
                : new Authorizer.Attributes(sender, verb, account.namespace, group, "v1", "serviceaccounts", "",
                        account.name, "", ""));
        if (!wanted.uid().isEmpty()) {
            rights.add(right(sender, verb, AUTHENTICATION, "uids", "", wanted.uid()));
        }
        wanted.groups().forEach(name -> rights.add(right(sender, verb, group, "groups", "", name)));
        wanted.extra().forEach((key, values) -> values
                .forEach(value -> rights.add(right(sender, verb, AUTHENTICATION, "userextras", key, value))));
        return rights;
    }

    private static Authorizer.Attributes right(User sender, String verb, String group, String resource,
            String subresource, String name) {
        return new Authorizer.Attributes(sender, verb, "", group, "v1", resource, subresource, name, "", "");
    }

    private @Nullable Status refusal(List<Authorizer.Attributes> rights) {
        for (Authorizer.Attributes right : rights) {
            Authorizer.Decision decision = authorizer.authorize(right);
            if (!decision.allowed()) {
                return right.forbidden(decision.reason());
            }
        }
        return null;
    }

    /** The sender as the same on all nodes: which facts are known of it, but not what they are. */
    private static User withoutValues(User sender) {
        return new User(sender.name(), sender.uid(), sender.groups(), Map.of(
                "authentication.kubernetes.io/associated-node-keys",
                List.copyOf(new TreeSet<>(sender.extra().keySet()))));
    }

    /** The user with the groups that follow from its name. */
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

    /** The node of which this is the user name, or null. */
    private static @Nullable String node(String user) {
        String name = user.startsWith(NODE_PREFIX) ? user.substring(NODE_PREFIX.length()) : "";
        return Names.dns1123Subdomain(name).isEmpty() ? name : null;
    }
}
