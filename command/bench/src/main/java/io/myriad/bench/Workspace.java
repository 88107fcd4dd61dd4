package io.myriad.bench;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.JsonWriter;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.ApiResponse;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Lists;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.terminal.UserError;

/**
 * The namespace of one load. Every object that the load creates, including cluster-scoped ones, has the label
 * {@value #LABEL} with the namespace's name as its value. Closing deletes them all.
 */
public final class Workspace implements AutoCloseable {
    public static final String LABEL = "myriad.io/bench";
    /** The resources that loads create, in deletion order. */
    private static final List<GroupVersionResource> KINDS = List.of(Resources.CUSTOM_RESOURCE_DEFINITIONS,
            Resources.DEPLOYMENTS, Resources.REPLICA_SETS, Resources.PODS, Resources.SERVICES,
            Resources.POD_DISRUPTION_BUDGETS, Resources.LEASES, Resources.EVENTS, Resources.CONFIG_MAPS,
            Resources.SECRETS, Resources.NODES, Resources.SERVICE_ACCOUNTS, Resources.NAMESPACES,
            Resources.PERSISTENT_VOLUMES);
    /** The smallest name suffix with four base-36 digits. */
    private static final int SUFFIX_MIN = 36 * 36 * 36;
    private static final int DELETIONS_AT_A_TIME = 64;
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final long TOKEN_SECONDS = 86_400;
    private static final DeleteOptions AT_ONCE = DeleteOptions.DEFAULT.withGracePeriodSeconds(0);

    private final ApiClient client;
    private final String name;
    private final StoredObjects objects;

    private Workspace(ApiClient client, String name) {
        this.client = client;
        this.name = name;
        this.objects = new StoredObjects(name);
    }

    /** Creates a namespace in which pods can be created. */
    static Workspace create(ApiClient client, RandomGenerator random) throws InterruptedException {
        String suffix = Integer.toString(random.nextInt(SUFFIX_MIN, SUFFIX_MIN * 36), 36);
        Workspace workspace = new Workspace(client, "myriad-bench-" + suffix);
        try {
            workspace.prepare();
            return workspace;
        } catch (RuntimeException e) {
            // The namespace may already exist, for example after Ctrl-C.
            try {
                workspace.close();
            } catch (RuntimeException ex) {
                e.addSuppressed(ex);
            }
            throw e;
        }
    }

    private void prepare() {
        client.create(ApiPath.of(Resources.NAMESPACES), objects.namespace());
        try {
            // Pods need a service account, and a cluster without controllers does not create the default one.
            client.create(path(Resources.SERVICE_ACCOUNTS), objects.serviceAccount());
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    public String name() {
        return name;
    }

    /** Returns the builder of objects for this namespace. */
    public StoredObjects objects() {
        return objects;
    }

    /** Builds a cluster-scoped object that the namespace owns, so that it is collected if this process is killed. */
    public ObjectNode owned(String apiVersion, String kind) {
        ObjectNode object = objects.object(apiVersion, kind, name);
        object.withObjectProperty("metadata").putArray("ownerReferences").addObject().put("apiVersion", "v1")
                .put("kind", "Namespace").put("name", name)
                .put("uid", client.get(ApiPath.of(Resources.NAMESPACES).named(name)).at("/metadata/uid").asString());
        return object;
    }

    /** Creates a service account, and returns a token of it. */
    public String token(String account) {
        ApiPath accounts = path(Resources.SERVICE_ACCOUNTS);
        client.create(accounts, objects.object("v1", "ServiceAccount", account));
        ObjectNode request = JsonNodes.FACTORY.objectNode().put("apiVersion", "authentication.k8s.io/v1").put("kind",
                "TokenRequest");
        request.putObject("spec").put("expirationSeconds", TOKEN_SECONDS);
        return client.create(accounts.named(account).sub("token"), request).at("/status/token").asString();
    }

    /** Binds a Role of this namespace, or a ClusterRole in all namespaces, to the service accounts of this one. */
    public void bind(String kind, String role) {
        ObjectNode binding = owned(RBAC + "/v1", kind + "Binding");
        binding.putObject("roleRef").put("apiGroup", RBAC).put("kind", kind).put("name", role);
        binding.putArray("subjects").addObject().put("apiGroup", RBAC).put("kind", "Group").put("name",
                "system:serviceaccounts:" + name);
        client.create(ApiPath.of(new GroupVersionResource(RBAC, "v1", kind.toLowerCase(Locale.ROOT) + "bindings"))
                .in(kind.equals("Role") ? name : ""), binding);
    }

    /** Creates a CustomResourceDefinition, and waits until it is established. */
    public void define(ObjectNode definition, Duration limit) throws InterruptedException {
        ApiPath definitions = ApiPath.of(Resources.CUSTOM_RESOURCE_DEFINITIONS);
        ApiPath created = definitions.named(client.create(definitions, definition).at("/metadata/name").asString());
        if (!Waiting.until(limit, () -> client.get(created).at("/status/conditions").valueStream()
                .anyMatch(condition -> condition.path("type").asString("").equals("Established")
                        && condition.path("status").asString("").equals("True")))) {
            throw new UserError("the CustomResourceDefinition was not established");
        }
    }

    /** Returns the path of a collection: within the namespace, except for nodes. */
    public ApiPath path(GroupVersionResource resource) {
        return resource.equals(Resources.NODES) ? ApiPath.of(resource) : ApiPath.of(resource).in(name);
    }

    /** Creates an object with a load's own client. The response is not decoded. */
    public CompletableFuture<ApiResponse> create(ApiClient loaded, GroupVersionResource resource, ObjectNode object) {
        return loaded.sendAsync(creation(resource, object));
    }

    /** Builds the request that creates an object. */
    public ApiRequest creation(GroupVersionResource resource, ObjectNode object) {
        return request("POST", path(resource), ApiRequest.JSON, JsonWriter.write(object));
    }

    /** Updates an object with a load's own client. The response is not decoded. */
    public CompletableFuture<ApiResponse> update(ApiClient loaded, GroupVersionResource resource, ObjectNode object) {
        return loaded.sendAsync(replacement(resource, object));
    }

    /** Builds the request that updates an object. */
    public ApiRequest replacement(GroupVersionResource resource, ObjectNode object) {
        return request("PUT", named(resource, object), ApiRequest.JSON, JsonWriter.write(object));
    }

    /** Updates an object of a built-in kind, encoded as protobuf. */
    public CompletableFuture<ApiResponse> replace(ApiClient loaded, GroupVersionResource resource, ObjectNode object) {
        return loaded.sendAsync(asProtobuf("PUT", named(resource, object), object));
    }

    /** Builds a request whose body is an object of a built-in kind, encoded as protobuf. */
    public static ApiRequest asProtobuf(String method, ApiPath path, ObjectNode object) {
        String apiVersion = object.path("apiVersion").asString();
        String kind = object.path("kind").asString();
        ObjectType type = Schema.builtin().kind(GroupVersionKind.of(apiVersion, kind));
        if (type == null) {
            throw new UserError(kind + " has no protobuf encoding");
        }
        return request(method, path, ApiRequest.PROTOBUF,
                Envelope.wrap(apiVersion, kind, ProtobufWriter.write(object, type)));
    }

    private ApiPath named(GroupVersionResource resource, ObjectNode object) {
        return path(resource).named(object.path("metadata").path("name").asString());
    }

    private static ApiRequest request(String method, ApiPath path, String contentType, byte[] body) {
        return ApiRequest.of(method, path.text()).withBody(contentType, body).withAccept(ApiRequest.PROTOBUF);
    }

    @Override
    public void close() throws InterruptedException {
        boolean interrupted = Thread.interrupted(); // Clear the interrupt, which would abort the delete requests too.
        remove(client, LABEL + "=" + name);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Deletes the objects left by all loads, and returns their number. */
    public static long removeAll(ApiClient client) throws InterruptedException {
        return remove(client, LABEL);
    }

    private static long remove(ApiClient client, String selector) throws InterruptedException {
        long removed = 0;
        for (GroupVersionResource kind : KINDS) {
            List<ApiPath> paths = Lists.all(client, ApiPath.of(kind), new Selection(selector, "", true),
                    object -> ApiPath.of(kind).in(object.namespace()).named(object.name()));
            try (Requests deletions = new Requests(DELETIONS_AT_A_TIME)) {
                for (ApiPath path : paths) {
                    deletions.send(() -> client.deleteAsync(path, AT_ONCE));
                }
            }
            removed += paths.size();
        }
        return removed;
    }
}
