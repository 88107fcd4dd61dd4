package io.myriad.throwaway;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Selection;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Applies manifests on the server side, and returns when they are in effect. */
public final class Installer {
    private static final String APPLY_QUERY = "fieldManager=myriad-test&force=true&fieldValidation=Strict";
    /** Other objects depend on these kinds. */
    private static final List<String> FIRST = List.of("Namespace", Manifest.DEFINITION, "PriorityClass",
            "ServiceAccount");

    private final ApiClient client;
    private final Discovery discovery;

    public Installer(ApiClient client) {
        this.client = client;
        this.discovery = new Discovery(client, System::nanoTime);
    }

    /** Applies objects; those that name no namespace go to the given one. */
    public void apply(List<Manifest> manifests, String namespace) {
        List<ApiPath> applied = new ArrayList<>();
        for (Manifest manifest : manifests.stream().sorted(Comparator.comparingInt(Installer::rank)).toList()) {
            ApiPath path = path(manifest, namespace);
            try {
                client.send(ApiRequest.of("PATCH", path.text()).withQuery(APPLY_QUERY)
                        .withBody(PatchType.APPLY.mediaType(), manifest.object().toString().getBytes(UTF_8)));
            } catch (StatusException e) {
                throw manifest.refused(e.status().message());
            }
            if (manifest.kind().equals(Manifest.DEFINITION)) {
                Await.until(manifest.name() + " is not established", () -> isServed(manifest, client.get(path)));
            }
            applied.add(path);
        }
        awaitEffect(applied);
    }

    /** Applies objects, and returns their deletion. Definitions stay, since other tests may use them. */
    public Undo applyTemporarily(List<Manifest> manifests, String namespace) {
        List<ApiPath> paths = manifests.stream().filter(manifest -> !manifest.kind().equals(Manifest.DEFINITION))
                .map(manifest -> path(manifest, namespace)).toList();
        try {
            apply(manifests, namespace);
        } catch (UserError e) {
            delete(paths);
            throw e;
        }
        return () -> delete(paths);
    }

    private void delete(List<ApiPath> paths) {
        paths.forEach(path -> unlessDeleted(() -> client.delete(path, DeleteOptions.DEFAULT)));
        awaitEffect(paths);
    }

    /** Sends a request for an object that the test may have deleted. */
    public static void unlessDeleted(Runnable request) {
        try {
            request.run();
        } catch (StatusException e) {
            if (e.status().reason() != StatusReason.NOT_FOUND) {
                throw e;
            }
        }
    }

    private static int rank(Manifest manifest) {
        return FIRST.contains(manifest.kind()) ? FIRST.indexOf(manifest.kind()) : FIRST.size();
    }

    /** Returns the path of an object; the namespace is used if it names none. */
    public ApiPath path(Manifest manifest, String namespace) {
        Discovery.ApiResource resource = discovery.known().kind(manifest.type());
        if (resource == null) {
            throw manifest.refused("the cluster has no such kind in " + manifest.type().apiVersion()
                    + ", and the manifests have no CustomResourceDefinition for it");
        }
        ApiPath path = ApiPath.of(resource.name()).named(manifest.name());
        return resource.namespaced()
                ? path.in(manifest.namespace().isEmpty() ? Namespaces.orDefault(namespace) : manifest.namespace())
                : path;
    }

    private boolean isServed(Manifest manifest, ObjectNode definition) {
        boolean established = false;
        for (JsonNode condition : definition.path("status").path("conditions")) {
            String state = condition.path("type").asString("") + "=" + condition.path("status").asString("");
            if (state.equals("NamesAccepted=False")) {
                throw manifest.refused(condition.path("message").asString(""));
            }
            established |= state.equals("Established=True");
        }
        if (!established) {
            return false;
        }
        JsonNode spec = definition.path("spec");
        Discovery.Snapshot served = discovery.since(System.nanoTime());
        return spec.path("versions").valueStream().filter(version -> version.path("served").asBoolean(false))
                .allMatch(version -> served.kind(new GroupVersionKind(spec.path("group").asString(),
                        version.path("name").asString(), spec.path("names").path("kind").asString())) != null);
    }

    /** Waits until authorization and admission know the changes. A list waits for the watch cache that feeds them. */
    private void awaitEffect(List<ApiPath> changed) {
        changed.stream().map(path -> path.named("")).distinct()
                .forEach(collection -> client.list(collection, Selection.METADATA, 0, ""));
        Await.until("the API server has not processed the manifests", LocalInformer.allDrained()::isDone);
    }
}
