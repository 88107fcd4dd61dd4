package io.myriad.hollow.pod;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.container.SyncPass;
import io.myriad.hollow.model.Reference;

/** Holds the results of one pod's checks of referenced objects until its next sync takes them. */
final class ReferenceLookups {
    private final PodWorker worker;
    private final Set<String> pending = new HashSet<>(2);
    private final Map<String, String> results = new HashMap<>(2);
    private boolean checking;

    ReferenceLookups(PodWorker worker) {
        this.worker = worker;
    }

    /** See {@link SyncPass#unresolved}. Each result is returned once, so that the next call checks again. */
    @Nullable
    String take(String owner, List<Reference> references) {
        if (!results.containsKey(owner) && pending.add(owner)) {
            checking = true;
            worker.node().context.objects().check(worker.node().index,
                    references.stream().map(reference -> reference.forPod(worker.pod().name())).toList(),
                    problem -> checked(owner, problem));
            checking = false;
        }
        return results.remove(owner);
    }

    private void checked(String owner, String problem) {
        pending.remove(owner);
        results.put(owner, problem);
        if (!checking) {
            worker.run(PodRuntime::sync);
        }
    }

    boolean isIdle() { return pending.isEmpty() && results.isEmpty(); }
}
