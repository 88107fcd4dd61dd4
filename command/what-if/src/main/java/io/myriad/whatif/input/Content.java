package io.myriad.whatif.input;

import java.util.List;

import io.myriad.throwaway.Chart;
import io.myriad.throwaway.Manifest;

/** One revision of what is deployed. */
public sealed interface Content {
    /**
     * Manifests, which are applied as with kubectl.
     *
     * @param serverSide whether the real deployment is known to write no last-applied annotation
     */
    record Plain(List<Manifest> manifests, boolean serverSide) implements Content {}

    /**
     * A chart.
     *
     * @param values Helm's flags for values
     */
    record Release(Chart chart, List<String> values) implements Content {}
}
