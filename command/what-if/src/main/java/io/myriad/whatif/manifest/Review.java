package io.myriad.whatif.manifest;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.myriad.analysis.Workload;

/**
 * What the manifests of a change have done, beyond the state of the pods.
 *
 * @param breakages those that the change has caused
 * @param standing the breakages that were there before, and remain
 * @param unresolved the new references to ConfigMaps and Secrets that could not be checked
 * @param assumed the other references that could not be checked
 * @param cautions the objects by the warning that concerns them
 * @param hasCustomResources whether the manifests have any, changed or not
 */
public record Review(List<ObjectChange> changes, List<Breakage> breakages, List<Breakage> standing,
        List<DataReference> unresolved,
        List<DataReference> assumed, Map<Caution, List<Workload>> cautions, boolean hasCustomResources) {
    /** The review of a change without manifests. */
    public static final Review NONE = new Review(List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(),
            false);

    public Stream<ObjectChange> with(ObjectChange.Result result) {
        return changes.stream().filter(change -> change.result() == result);
    }
}
