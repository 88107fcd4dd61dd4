package io.myriad.test;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * What a test can do in a whole {@linkplain MyriadCluster cluster} or in one {@linkplain MyriadNamespace namespace}, as
 * an administrator. Methods throw {@link MyriadException} if they fail.
 *
 * <p>A <em>location</em> is {@code classpath:NAME} or a path. It names a YAML or JSON file, or a directory of them.
 */
public abstract sealed class ClusterScope extends ClusterAccess implements AutoCloseable
        permits MyriadCluster, MyriadNamespace {
    /** Empty for the whole cluster. */
    final String namespace;

    ClusterScope(ServerProcess server, Cleanup cleanup, String namespace) {
        super(server, cleanup, server.call(new Request("kubeconfig").with("namespace", namespace)).get(0));
        this.namespace = namespace;
    }

    /**
     * Applies manifests with server-side apply, and returns when their definitions, roles and policies are in effect.
     * Objects that name no namespace go to this one, or to {@code default}.
     */
    public final void apply(String... locations) {
        if (locations.length > 0) {
            server.call(request("apply").with("source", Locations.resolve(locations)));
        }
    }

    /**
     * Creates a ServiceAccount with the permissions that an operator's manifests give it. The account, Roles and
     * RoleBindings move to this namespace, or to {@code default}, except those of {@code kube-} namespaces. Roles and
     * bindings get unique names and are deleted on {@link #close}. Objects of other kinds are ignored.
     *
     * @param name the account's name in the bindings
     */
    public final ClusterAccess serviceAccount(String name, String... locations) {
        List<String> reply = server
                .call(request("service-account").with("name", name).with("source", Locations.resolve(locations)));
        cleanup.add(() -> server.release(reply.get(0)));
        return new ClusterAccess(server, cleanup, reply.get(1));
    }

    /**
     * Registers the admission and conversion webhooks of manifests, and sends their calls to a server of the test until
     * {@link #close}. Each webhook keeps its path, and other objects are ignored. In a namespace, admission webhooks are
     * not called for other namespaces; conversion webhooks always serve the whole cluster.
     *
     * @param port the port of a running plain HTTP server on 127.0.0.1
     */
    public final void webhooks(int port, String... locations) {
        hold(request("webhooks").with("port", Integer.toString(port)).with("source", Locations.resolve(locations)));
    }

    /**
     * Makes present and future pods fail. When the fault ends they recover, after a kubelet's back-off. Of the open faults
     * that select a pod, the latest applies; when the last ends, the pod has its own annotations again.
     *
     * @param labelSelector such as {@code app=shop}; empty for all pods
     */
    public final Fault failPods(String labelSelector, PodFailure failure) {
        return hold(request("fail-pods").with("selector", labelSelector).with("failure", failure.name()));
    }

    /**
     * Rejects the next update or patch of a resource with 409 Conflict, unless the cluster's own components send it. Each
     * call adds one conflict.
     *
     * @param resource such as {@code deployments}, {@code shops.example.com} or {@code shops/status}
     */
    public final Fault conflictOnNextUpdate(String resource) {
        return hold(request("conflict").with("resource", resource));
    }

    /**
     * Ends the open watches of a resource with 410 Gone, so that informers have to list again. In a namespace, this
     * includes the watches of all namespaces. The cluster's own components are exempt.
     *
     * @param resource such as {@code deployments} or {@code shops.example.com}
     * @return the number of watches that were ended
     */
    public final int expireWatches(String resource) {
        return Integer.parseInt(server.call(request("expire-watches").with("resource", resource)).get(0));
    }

    /**
     * Returns the answered requests, oldest first, without those of this library and of the cluster's own components. A
     * namespace has the requests for its objects and those of its ServiceAccounts. A cluster keeps the latest 50,000.
     */
    public final List<RecordedRequest> requests() {
        List<RecordedRequest> requests = new ArrayList<>();
        Iterator<String> values = server.call(request("requests")).iterator();
        while (values.hasNext()) {
            requests.add(new RecordedRequest(values.next(), values.next(), values.next(), values.next(), values.next(),
                    values.next(), values.next(), values.next(), Integer.parseInt(values.next())));
        }
        return List.copyOf(requests);
    }

    /** Closes the clients, and ends the faults, accounts and webhooks that were created here. */
    @Override
    public abstract void close();

    final Request request(String operation) {
        return new Request(operation).with("namespace", namespace);
    }

    /** Runs an operation that is reverted at the latest on {@link #close}. */
    final Fault hold(Request request) {
        String handle = server.call(request).get(0);
        Cleanup own = cleanup.child();
        own.add(() -> server.release(handle));
        return own::run;
    }
}
