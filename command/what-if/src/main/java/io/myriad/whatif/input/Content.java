package io.myriad.whatif.input;

import java.util.List;

import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Manifest;

/** One revision of what is deployed. */
public sealed interface Content {
    /** Manifests, which are applied as with kubectl. */
    record Plain(List<Manifest> manifests) implements Content {}

    /**
     * A chart.
     *
     * @param values Helm's flags for values
     */
    record Release(Chart chart, List<String> values) implements Content {}
}
