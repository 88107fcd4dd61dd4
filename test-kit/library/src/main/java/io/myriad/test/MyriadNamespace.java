package io.myriad.test;

import java.util.stream.Collectors;

/** A namespace for one test. It is the default namespace of its kubeconfig and clients. */
public final class MyriadNamespace extends ClusterScope {
    MyriadNamespace(ServerProcess server, Cleanup cleanup, String name) {
        super(server, cleanup, name);
    }

    /** Returns the name of the namespace. */
    public String name() {
        return namespace;
    }

    /** Describes the objects, events and rejected requests for a human reader, without the values of Secrets. */
    public String describe() {
        return describe(namespace);
    }

    private String describe(String name) {
        return server.call(new Request("describe").with("namespace", name)).get(0);
    }

    /** Also describes the namespaces that clients have created since, as Java Operator SDK's extension does. */
    String describeWithLaterNamespaces() {
        return describe()
                + server.call(request("other-namespaces")).stream().map(this::describe).collect(Collectors.joining());
    }

    /**
     * Ends what was created here, and deletes the namespace without waiting. In a cluster without the namespace
     * controller, it stays {@code Terminating} and keeps its objects.
     */
    @Override
    public void close() {
        cleanup.run();
    }
}
