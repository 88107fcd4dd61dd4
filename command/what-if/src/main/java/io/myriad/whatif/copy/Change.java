package io.myriad.whatif.copy;

import java.util.List;

import io.myriad.throwaway.Manifest;
import io.myriad.whatif.manifest.Originals;

/**
 * The manifests that are deployed to a copy.
 *
 * @param removed the objects that only the previous revision has
 */
public record Change(List<Manifest> manifests, List<Manifest> removed, Originals originals, Deployer deployer) {
    /** The change that deploys nothing. */
    public static final Change NONE = new Change(List.of(), List.of(), new Originals(List.of()), (_, _) -> {});

    /** Returns a change that is deployed as by {@code kubectl apply}, and {@code kubectl delete} for what it removes. */
    public static Change applying(List<Manifest> manifests, List<Manifest> removed, Originals originals) {
        return new Change(manifests, removed, originals, (copy, ledger) -> {
            Applier applier = new Applier(copy, originals, ledger, true);
            applier.apply(manifests);
            applier.delete(removed);
        });
    }
}
