package io.myriad.hollow.stage;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The Stage objects of the cluster, each parsed once for each change of its spec. Not thread-safe. */
final class AppliedStages {
    /** Maximum number of Stage objects in effect, since every change of an object is matched against them. */
    static final int STAGES_MAX = 256;

    private static final class Entry {
        final ObjectNode object;
        @Nullable
        Stage stage;
        String reported = "";

        Entry(ObjectNode object) {
            this.object = object;
        }
    }

    private final BiConsumer<ObjectNode, String> problems;
    private Map<String, Entry> byUid = new HashMap<>();

    /** @param problems gets each Stage that has no effect, and the reason, once */
    AppliedStages(BiConsumer<ObjectNode, String> problems) {
        this.problems = problems;
    }

    /** Returns the valid stages among the objects. One whose spec has not changed keeps its instance. */
    List<Stage> update(Collection<ObjectNode> objects) {
        Map<String, Entry> now = new LinkedHashMap<>();
        for (ObjectNode object : objects.stream().sorted(Comparator
                .comparing((ObjectNode one) -> one.path("metadata").path("creationTimestamp").asString(""))
                .thenComparing(one -> one.path("metadata").path("name").asString(""))).toList()) {
            String uid = object.path("metadata").path("uid").asString("");
            Entry known = byUid.get(uid);
            Entry entry = known != null && known.object.path("spec").equals(object.path("spec"))
                    ? known
                    : new Entry(object);
            now.put(uid, entry);
            if (now.size() > STAGES_MAX) {
                report(entry, "the cluster has more than " + STAGES_MAX + " stages; delete some");
            } else if (entry.stage == null) {
                try {
                    entry.stage = StageReader.read(object);
                } catch (IllegalArgumentException e) {
                    report(entry, String.valueOf(e.getMessage()));
                }
            }
        }
        byUid = now;
        return now.values().stream().map(entry -> entry.stage).filter(Objects::nonNull).toList();
    }

    /** Reports why a valid stage cannot be played. */
    void report(Stage stage, String problem) {
        byUid.values().stream().filter(entry -> stage.equals(entry.stage)).forEach(entry -> report(entry, problem));
    }

    private void report(Entry entry, String problem) {
        if (!entry.reported.equals(problem)) {
            entry.reported = problem;
            problems.accept(entry.object, problem);
        }
    }
}
