package io.myriad.controller;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerSpec;
import io.myriad.controller.model.Samples;
import io.myriad.testing.Await;

/** All controllers against a real API server and store; the test plays scheduler and kubelet. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ControllersFixture {
    ControlPlane plane;
    Informer<String> leases;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        // So long that moving the time ahead does not count as a process that stood still.
        plane = new ControlPlane(directory, "--node-monitor-period=30s", "--simulated-load-balancers",
                "--controllers=*,bootstrap-signer-controller,token-cleaner-controller", "--allocate-node-cidrs=true",
                "--cluster-cidr=10.128.0.0/16");
        leases = plane.informers.own(InformerSpec.<String>of(Resources.LEASES, object -> object.resourceVersion())
                .select(Selection.METADATA));
        plane.start();
    }

    @AfterAll
    void stop() {
        plane.close();
    }

    static ApiPath path(GroupVersionResource resource, String namespace) {
        return ApiPath.of(resource).in(namespace);
    }

    ObjectNode create(GroupVersionResource resource, String namespace, String json) {
        return plane.client.create(path(resource, namespace), Samples.json(json));
    }

    ObjectNode get(GroupVersionResource resource, String namespace, String name) {
        return plane.client.get(path(resource, namespace).named(name));
    }

    boolean gone(GroupVersionResource resource, String namespace, String name) {
        try {
            get(resource, namespace, name);
            return false;
        } catch (StatusException e) {
            return e.status().reason() == StatusReason.NOT_FOUND;
        }
    }

    List<ObjectNode> list(GroupVersionResource resource, String namespace, String labels) {
        return plane.client.list(path(resource, namespace), Selection.labels(labels), 0, "").items().stream()
                .map(one -> one.tree()).toList();
    }

    void merge(GroupVersionResource resource, String namespace, String name, String subresource, String json) {
        plane.client.patch(path(resource, namespace).named(name).sub(subresource), PatchType.MERGE, Samples.json(json));
    }

    void delete(GroupVersionResource resource, String namespace, String name, String propagation) {
        plane.client.delete(path(resource, namespace).named(name),
                DeleteOptions.DEFAULT.withPropagation(propagation));
    }

    String namespace(String name) {
        create(Resources.NAMESPACES, "", "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'" + name + "'}}");
        Await.until("a service account in " + name, () -> !gone(Resources.SERVICE_ACCOUNTS, name, "default"));
        return name;
    }

    static String meta(String name) {
        return "'metadata':{'name':'" + name + "'}";
    }

    void ready(String namespace, String pod, boolean ready) {
        plane.client.patch(path(Resources.PODS, namespace).named(pod).sub("status"), PatchType.STRATEGIC,
                Samples.json("{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'"
                        + (ready ? "True" : "False") + "','lastTransitionTime':'2026-01-01T00:00:00Z'}]}}"));
    }
}
