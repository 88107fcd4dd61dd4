package io.myriad.api.apply;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Managed fields of the {@code scale} subresource. The owners of the parent's replicas field own {@code .spec.replicas}
 * of the Scale: entries are translated before the Scale is updated or applied, and translated back afterwards. The
 * rules are those of apimachinery's {@code ScaleHandler}.
 */
public final class ScaleOwnership {
    private static final String SCALE_VERSION = "autoscaling/v1";
    private static final FieldSet SCALE_REPLICAS = FieldSet.ofPath("spec", "replicas");

    private ScaleOwnership() {}

    /**
     * Derives the managed fields of the Scale from those of its parent.
     *
     * @param parentEntries the parent's {@code metadata.managedFields}, or null if it has none
     * @param replicasPaths the path of the replicas field in each version of the parent, such as
     *         {@code apps/v1 -> [spec, replicas]}
     */
    public static ArrayNode toScale(@Nullable JsonNode parentEntries, Map<String, List<String>> replicasPaths) {
        Managers scale = new Managers();
        ManagedFields.decodeOrEmpty(parentEntries, true).owners().forEach((id, owned) -> {
            List<String> path = replicasPaths.get(owned.apiVersion());
            if (path != null && owned.fields().has(path.toArray(String[]::new))) {
                scale.owners().put(inVersion(id, SCALE_VERSION),
                        new Managers.Owned(SCALE_REPLICAS, SCALE_VERSION, owned.time()));
            }
        });
        return scale.encode();
    }

    /**
     * Returns the parent's managed fields after a write to its Scale. Managers gain or lose the parent's replicas field
     * as they did in the Scale.
     *
     * @param parentEntries the parent's previous {@code metadata.managedFields}, or null if it had none
     * @param scaleEntries the Scale's managed fields after the write, or null if it has none
     * @param parentVersion the parent's API version
     * @param replicasPaths the path of the replicas field in each version of the parent
     */
    public static ArrayNode toParent(@Nullable JsonNode parentEntries, @Nullable JsonNode scaleEntries,
            String parentVersion, Map<String, List<String>> replicasPaths) {
        Managers before = ManagedFields.decodeOrEmpty(parentEntries, true);
        Managers scale = ManagedFields.decodeOrEmpty(scaleEntries, false);
        Managers after = new Managers();
        before.owners().forEach((id, owned) -> {
            List<String> path = replicasPaths.get(owned.apiVersion());
            if (path == null) {
                return;
            }
            FieldSet replicas = FieldSet.ofPath(path.toArray(String[]::new));
            boolean keeps = !owned.fields().has(path.toArray(String[]::new))
                    || scale.owners().remove(inVersion(id, SCALE_VERSION)) != null;
            FieldSet fields = keeps ? owned.fields() : owned.fields().difference(replicas);
            if (!fields.isEmpty()) {
                after.owners().put(id, owned.with(fields));
            }
        });
        List<String> path = replicasPaths.get(parentVersion);
        if (path != null) {
            FieldSet replicas = FieldSet.ofPath(path.toArray(String[]::new));
            scale.owners().forEach((id, owned) -> {
                if (owned.fields().has("spec", "replicas")) {
                    after.owners().merge(inVersion(id, parentVersion),
                            new Managers.Owned(replicas, parentVersion, null),
                            (old, added) -> old.with(old.fields().union(added.fields())));
                }
            });
        }
        return after.encode();
    }

    private static Managers.Id inVersion(Managers.Id id, String apiVersion) {
        return new Managers.Id(id.manager(), id.applied(), id.applied() ? "" : apiVersion, id.subresource());
    }
}
