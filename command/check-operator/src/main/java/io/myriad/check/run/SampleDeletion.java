package io.myriad.check.run;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.throwaway.Installer;
import io.myriad.throwaway.OpenWatches;

/** Deletes the samples of one run, group by group. */
final class SampleDeletion {
    /** Finalizers may need such samples, so the most harmless order deletes them last. */
    private static final Set<String> CONFIGURATION = Set.of("secrets", "configmaps", "serviceaccounts", "roles",
            "rolebindings", "clusterroles", "clusterrolebindings");
    /** A parent's finalizer may wait for its dependents, so their deletion follows after this time in any case. */
    private static final Duration PARENT_WAIT = Duration.ofSeconds(3);
    private static final Duration MAX_HOLD = Duration.ofSeconds(10);

    private final ApiClient client;
    private final OpenWatches watches;
    private final Plan.Deletion order;
    private final List<ApiPath> samples;
    private final String operatorNamespace;
    private final Deque<List<ApiPath>> remaining;
    private List<ApiPath> current = List.of();
    private boolean holding;

    /** Prepares the deletion of samples, which are in the order of their creation. */
    SampleDeletion(ApiClient client, OpenWatches watches, Plan.Deletion order, List<ApiPath> samples,
            String operatorNamespace) {
        this.operatorNamespace = operatorNamespace;
        this.client = client;
        this.watches = watches;
        this.order = order;
        this.samples = samples;
        this.remaining = new ArrayDeque<>(groups(order, samples, operatorNamespace));
        if (order == Plan.Deletion.NAMESPACE) {
            // Otherwise finalizers race with the namespace controller, and a hang shows only by chance.
            holding = true;
            watches.hold(watch -> watch.group().contains(".")
                    && samples.stream().anyMatch(sample -> sample.resource().group().equals(watch.group())));
        }
    }

    /** Returns the objects that are deleted together. */
    static List<List<ApiPath>> groups(Plan.Deletion order, List<ApiPath> samples, String operatorNamespace) {
        Predicate<ApiPath> configuration = sample -> CONFIGURATION.contains(sample.resource().resource());
        List<ApiPath> namespaces = samples.stream().map(ApiPath::namespace)
                .filter(name -> SampleNamespaces.isDeletable(name, operatorNamespace)).distinct()
                .map(ApiPath.of(Resources.NAMESPACES)::named).toList();
        Stream<List<ApiPath>> groups = switch (order) {
            case NONE -> Stream.empty();
            case REVERSE -> Stream.of(configuration.negate(), configuration)
                    .map(kind -> samples.reversed().stream().filter(kind).toList());
            case CHILDREN -> Stream.of(samples);
            case FILE_ORDER -> samples.stream().map(List::of);
            case NAMESPACE -> Stream.of(namespaces,
                    samples.reversed().stream()
                            .filter(sample -> !SampleNamespaces.isDeletable(sample.namespace(), operatorNamespace))
                            .toList());
        };
        return groups.filter(group -> !group.isEmpty()).toList();
    }

    /**
     * Takes the next action if it is due, and returns whether it has.
     *
     * @param elapsed the time since the last action
     * @param quiet whether the cluster has reacted to that
     */
    boolean advance(Duration elapsed, boolean quiet) {
        if (holding && !current.isEmpty()) {
            holding = !(quiet && samples.stream().allMatch(this::isSwept)) && elapsed.compareTo(MAX_HOLD) < 0;
            if (!holding) {
                watches.resume();
            }
            return !holding;
        }
        if (remaining.isEmpty() || !isDue(elapsed, quiet)) {
            return false;
        }
        remaining.getFirst().forEach(path -> Installer
                .unlessDeleted(() -> client.delete(path, DeleteOptions.DEFAULT.withPropagation("Background"))));
        current = remaining.removeFirst();
        return true;
    }

    private boolean isDue(Duration elapsed, boolean quiet) {
        boolean gone = current.stream().allMatch(path -> client.find(path) == null);
        return (current.isEmpty() || order == Plan.Deletion.REVERSE)
                ? gone
                : (gone && quiet) || elapsed.compareTo(PARENT_WAIT) > 0;
    }

    /** Whether the namespace controller has nothing more to do for a sample. */
    private boolean isSwept(ApiPath sample) {
        ObjectNode object = SampleNamespaces.isDeletable(sample.namespace(), operatorNamespace)
                ? client.find(sample)
                : null;
        return object == null || object.path("metadata").has("deletionTimestamp");
    }

    /** Whether an action will follow, whatever the operator does. */
    boolean hasScheduledAction() {
        return holding || (order != Plan.Deletion.REVERSE && !remaining.isEmpty());
    }
}
