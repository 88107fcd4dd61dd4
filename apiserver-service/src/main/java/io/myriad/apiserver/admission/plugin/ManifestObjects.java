package io.myriad.apiserver.admission.plugin;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import tools.jackson.databind.node.ObjectNode;

/** Caches the parsed static manifests of one kind until the files are reloaded. */
final class ManifestObjects<T> implements Supplier<List<T>> {
    private record Parsed<T>(Map<String, List<ObjectNode>> from, List<T> objects) {}

    private final Supplier<Map<String, List<ObjectNode>>> manifests;
    private final String kind;
    private final Function<ObjectNode, T> reader;
    private volatile Parsed<T> latest = new Parsed<>(Map.of(), List.of());

    /** @param manifests supplies all manifests by kind; a new map instance after each reload */
    ManifestObjects(Supplier<Map<String, List<ObjectNode>>> manifests, String kind, Function<ObjectNode, T> reader) {
        this.manifests = manifests;
        this.kind = kind;
        this.reader = reader;
    }

    @Override
    public List<T> get() {
        Map<String, List<ObjectNode>> now = manifests.get();
        Parsed<T> known = latest;
        if (known.from != now) {
            known = new Parsed<>(now, now.getOrDefault(kind, List.of()).stream().map(reader).toList());
            latest = known;
        }
        return known.objects;
    }
}
