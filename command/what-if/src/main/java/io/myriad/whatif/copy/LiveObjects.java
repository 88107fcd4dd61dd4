package io.myriad.whatif.copy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Views;
import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.ObjectView;
import io.myriad.api.value.Names;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Await;
import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.Definitions;
import io.myriad.whatif.manifest.Originals;

/** Finds the objects of manifests in a copy. */
public final class LiveObjects {
    private final ApiClient client;
    private final Discovery discovery;

    LiveObjects(ApiClient client) {
        this.client = client;
        this.discovery = new Discovery(client, System::nanoTime);
    }

    /** Repeats the discovery, after definitions may have changed. */
    void refresh() {
        discovery.since(System.nanoTime());
    }

    /** Returns the resource of a kind, or null if the copy did not serve it at the last discovery. */
    Discovery.@Nullable ApiResource resource(GroupVersionKind kind) {
        return discovery.known().kind(kind);
    }

    /** Returns the served API versions, alone and with each kind, as in the capabilities of a chart. */
    public List<String> apiVersions() {
        return discovery.known().preferred().stream().map(Discovery.ApiResource::kind)
                .flatMap(kind -> Stream.of(kind.apiVersion(), kind.apiVersion() + "/" + kind.kind())).distinct()
                .toList();
    }

    /**
     * Returns manifests that have a namespace exactly if their kind has namespaces. An undefined kind has.
     *
     * @param namespace that of the objects that name none
     */
    public List<Manifest> scoped(List<Manifest> manifests, String namespace) {
        Map<String, Boolean> namespaced = new HashMap<>();
        discovery.known().preferred().forEach(one -> namespaced.put(Key.kindName(one.kind()), one.namespaced()));
        manifests.stream().filter(Definitions::isOne).forEach(definition -> namespaced.put(Definitions.kind(definition),
                !definition.object().path("spec").path("scope").asString("").equals("Cluster")));
        return manifests.stream().map(Manifest::copy).map(manifest -> {
            if (!namespaced.getOrDefault(Key.kindName(manifest.type()), true)) {
                manifest.metadata().remove("namespace");
            } else if (manifest.namespace().isEmpty()) {
                manifest.metadata().put("namespace", namespace);
            }
            return manifest;
        }).toList();
    }

    /** Returns the path of a manifest's object; empty if the copy does not serve its kind, or it has no valid name. */
    Optional<ApiPath> path(Manifest manifest) {
        String namespace = Originals.namespace(manifest.object());
        return Optional.ofNullable(resource(manifest.type()))
                .filter(_ -> !manifest.name().isEmpty() && Names.pathSegment(manifest.name()).isEmpty()
                        && Names.dns1123Label(namespace).isEmpty())
                .map(resource -> ApiPath.of(resource.name()).in(resource.namespaced() ? namespace : "")
                        .named(manifest.name()));
    }

    /** Returns the object of a manifest as the copy has it. */
    public Optional<ObjectNode> find(Manifest manifest) {
        return path(manifest).map(client::find);
    }

    /** Waits until the copy serves the kinds of these definitions, or has rejected their names. */
    public void awaitEstablished(List<Manifest> definitions) {
        definitions.forEach(definition -> Await.until(definition.description() + " is not established",
                () -> find(definition).map(this::isDecided).orElse(true)));
    }

    private boolean isDecided(ObjectNode definition) {
        ObjectView status = ObjectView.of(definition).at("status");
        JsonNode spec = definition.path("spec");
        BooleanSupplier served = () -> spec.path("versions").valueStream()
                .filter(version -> version.path("served").asBoolean(false))
                .allMatch(version -> resource(new GroupVersionKind(spec.path("group").asString(""),
                        version.path("name").asString(""), spec.path("names").path("kind").asString(""))) != null);
        if (Views.condition(status, "NamesAccepted", "False").isPresent() || served.getAsBoolean()) {
            return true;
        }
        refresh();
        return served.getAsBoolean();
    }
}
