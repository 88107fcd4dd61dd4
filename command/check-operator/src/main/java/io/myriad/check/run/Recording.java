package io.myriad.check.run;

import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.authorization.Authorizer;
import io.myriad.apiserver.http.call.HttpCall;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.check.model.ApiCall;
import io.myriad.check.model.ApiCall.Trait;
import io.myriad.check.model.Contact;
import io.myriad.check.model.Fields;
import io.myriad.check.model.Grant;
import io.myriad.check.model.LogLine;
import io.myriad.check.model.ObjectKey;
import io.myriad.check.model.SecretValues;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.TransportException;

/** Records the operator's requests during one run, and passes its writes to the run's fault. Thread-safe. */
final class Recording {
    private static final int MAX_CONTACTS = 100;
    private static final String LEADER_ANNOTATION = "control-plane.alpha.kubernetes.io/leader";
    private static final Set<String> INCIDENTAL_GROUPS = Set.of("authentication.k8s.io", "authorization.k8s.io");
    private static final int MAX_REQUIRED_GRANTS = 10_000;
    private static final Set<String> INTO_PODS = Set.of("exec", "attach", "portforward", "proxy");

    final Transfers transfers = new Transfers();
    final CallLog log = new CallLog();
    final OperatorLog output = new OperatorLog();
    private final SecretValues secrets;
    private final ApiClient client;
    private final String operator;
    private final boolean readsChanges;
    private final Map<HttpCall, Exchange> inFlight = new ConcurrentHashMap<>();
    private final Set<ApiPath> locks = ConcurrentHashMap.newKeySet();
    private final Set<Contact> contacts = new LinkedHashSet<>();
    private final Set<Grant> required = ConcurrentHashMap.newKeySet();
    private final Set<Grant> ownerGrants = ConcurrentHashMap.newKeySet();
    private final Listener listener;

    /** Is called on the thread of a write, and may block it. */
    interface Listener {
        /** A write that names a resource version is about to be stored. The resource has its group and subresource. */
        void beforeConditionalWrite(String resource, ApiPath object);

        /** The write is stored, and its response has not been sent. */
        void afterEffectiveWrite();
    }

    /**
     * @param operator the user name of the operator's ServiceAccount
     * @param readsChanges whether to read each object before and after a write, to know what has changed
     */
    Recording(ApiClient client, SecretValues secrets, String operator, boolean readsChanges, Listener listener) {
        this.secrets = secrets;
        this.client = client;
        this.operator = operator;
        this.readsChanges = readsChanges;
        this.listener = listener;
    }

    static ObjectKey keyOf(RequestInfo info) {
        return new ObjectKey(info.group(), info.resource(), info.namespace(), info.name());
    }

    /** Returns the objects through which the operator has elected a leader. */
    Set<ApiPath> locks() {
        return Set.copyOf(locks);
    }

    void printed(String line) {
        output.add(new LogLine(log.millis(), line));
        Contact.logged(log.step(), line).ifPresent(this::contacted);
    }

    synchronized void contacted(Contact contact) {
        if (contacts.size() < MAX_CONTACTS) {
            contacts.add(contact);
        } else if (!contacts.contains(contact)) {
            log.truncate();
        }
    }

    synchronized List<Contact> contacts() {
        return List.copyOf(contacts);
    }

    void received(HttpCall call, RequestInfo info, String user) {
        log.arrived(info.isResource() ? info.verb() + " " + info.resource() : info.path());
        if (info.isResource()) {
            Exchange exchange = new Exchange(call, info, user);
            inFlight.put(call, exchange);
            call.onStatus(code -> {
                inFlight.remove(call);
                exchange.completed(code);
            });
        }
    }

    void authorized(HttpCall call) {
        Exchange exchange = inFlight.get(call);
        if (exchange != null) {
            exchange.authorized();
        }
    }

    /** Records a permission that a write requires in addition to its own verb. */
    void required(Authorizer.Attributes permission, boolean allowed) {
        if (allowed) {
            addGrant(permission, required);
        } else if (permission.user().name().equals(operator)) {
            log.add(permission.verb(),
                    new ObjectKey(permission.group(), permission.resource(), permission.namespace(), permission.name()),
                    permission.subresource(), "", 403, "", Set.of(Trait.DENIED), null);
        }
    }

    /** Records a permission that only clusters with OwnerReferencesPermissionEnforcement require. */
    void requiredForOwner(Authorizer.Attributes permission, boolean allowed) {
        addGrant(permission, required);
        if (!allowed) {
            addGrant(permission, ownerGrants);
        }
    }

    private void addGrant(Authorizer.Attributes permission, Set<Grant> grants) {
        // A wildcard is only tried in place of an owner's kind that is not served.
        if (!permission.user().name().equals(operator) || permission.resource().equals("*")) {
            return;
        }
        if (grants.size() < MAX_REQUIRED_GRANTS) {
            grants.add(new Grant(permission.group(), permission.resource()
                    + (permission.subresource().isEmpty() ? "" : "/" + permission.subresource()), permission.verb(),
                    permission.namespace()));
        } else {
            log.truncate();
        }
    }

    Set<Grant> missingOwnerGrants() {
        return Set.copyOf(ownerGrants);
    }

    /** Returns the further permissions that the operator's writes have required so far. */
    Set<Grant> requiredGrants() {
        return Set.copyOf(required);
    }

    /** Returns the object in a request's body; a missing node if it has none, as in a JSON patch. */
    private static JsonNode objectIn(HttpCall call) {
        try {
            return ApiObject.of(call.body()).tree();
        } catch (RuntimeException e) {
            return JsonNodes.FACTORY.missingNode();
        }
    }

    /** One request, from its authentication to its status. */
    private final class Exchange {
        private final HttpCall call;
        private final RequestInfo info;
        private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        private ApiPath path;
        private boolean authorized;
        private @Nullable ObjectNode before;

        Exchange(HttpCall call, RequestInfo info, String user) {
            this.call = call;
            this.info = info;
            this.path = ApiPath.of(new GroupVersionResource(info.group(), info.version(), info.resource()))
                    .in(info.namespace()).named(info.name());
            if (!user.equals(operator)) {
                traits.add(Trait.OTHER_USER);
            }
        }

        void authorized() {
            authorized = true;
            if (INTO_PODS.contains(info.subresource())) {
                contacted(new Contact(log.step(), info.name(), info.subresource() + " to " + keyOf(info)));
            }
            boolean updates = info.verb().equals("update") || info.verb().equals("patch");
            if (!updates && !info.verb().equals("create")) {
                return;
            }
            JsonNode object = objectIn(call);
            JsonNode metadata = object.path("metadata");
            if (info.name().isEmpty()) {
                path = path
                        .named(metadata.path("name").stringValue(metadata.path("generateName").stringValue("") + "*"));
            }
            boolean acquiresLease = info.resource().equals("leases")
                    && !object.path("spec").path("holderIdentity").stringValue("").isEmpty();
            if (acquiresLease || metadata.path("annotations").has(LEADER_ANNOTATION)) {
                locks.add(path);
            }
            if (updates && !isIncidental()) {
                if (!metadata.path("resourceVersion").stringValue("").isEmpty()) {
                    traits.add(Trait.CONDITIONAL);
                    listener.beforeConditionalWrite(keyOf(info).groupResource(info.subresource()), path);
                }
                before = read();
            }
        }

        private boolean isIncidental() {
            return info.resource().equals("leases") || info.resource().equals("events") || locks.contains(path)
                    || INCIDENTAL_GROUPS.contains(info.group()) || info.subresource().equals("token")
                    || INTO_PODS.contains(info.subresource()) || call.query().has("dryRun");
        }

        /** Returns null if the object is absent, or if its conversion webhook does not answer. */
        private @Nullable ObjectNode read() {
            try {
                return readsChanges && Thread.currentThread().isVirtual() ? client.find(path) : null;
            } catch (StatusException | TransportException e) {
                return null;
            }
        }

        void completed(int code) {
            if (code == 403 && !authorized) {
                traits.add(Trait.DENIED);
            }
            if (isIncidental()) {
                traits.add(Trait.INCIDENTAL);
            }
            if (info.verb().equals("list") && code == 200) {
                transfers.listed(call, info);
                if (call.query().text("continue").isEmpty() && !call.query().text("limit").equals("1")) {
                    traits.add(Trait.FIRST_PAGE);
                }
            }
            ObjectNode old = code / 100 == 2 ? before : null;
            ObjectNode now = old == null ? null : read();
            ApiCall.Change change = old == null || now == null
                    ? null
                    : ApiCall.Change.between(Fields.of(old), Fields.of(now));
            if (info.resource().equals("secrets") && call.body().length > 0) {
                secrets.add(now == null ? objectIn(call) : now);
            }
            if (log.add(info.verb(), keyOf(info).named(path.name()), info.subresource(), Transfers.selectorOf(call),
                    code, call.failure(), traits, change).isEffective()) {
                listener.afterEffectiveWrite();
            }
        }
    }
}
