package io.myriad.hollow.command;

import java.util.List;
import java.util.Map;

/**
 * The simulated behavior of a pod's containers of all types. Immutable.
 *
 * @param runs the successive runs of each container, by name; the last one repeats. Runs differ if a container reads
 *     what its earlier runs left in a volume.
 * @param needsPod whether an outcome depends on the individual pod (its name, {@code $RANDOM}, the downward API,
 *     ConfigMaps or Secrets). If so, this result must be replaced with that of {@link PodInterpreter#individual}.
 */
public record PodOutcome(Map<String, List<ContainerOutcome>> runs, boolean needsPod) {
    /** Returns the outcome of the run of a container that has the given restart count. */
    public ContainerOutcome of(String container, int restartCount) {
        List<ContainerOutcome> all = runs.get(container);
        return all == null ? ContainerOutcome.ENTRYPOINT : all.get(Math.min(restartCount, all.size() - 1));
    }
}
