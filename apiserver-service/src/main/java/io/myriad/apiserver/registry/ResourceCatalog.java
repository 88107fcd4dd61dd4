package io.myriad.apiserver.registry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.api.version.Features;

/**
 * The resources that are currently served. Readers see immutable snapshots; CustomResourceDefinitions publish new
 * ones. Thread-safe.
 */
public final class ResourceCatalog {
    /**
     * An API group and its resources.
     *
     * @param name empty for the core group
     * @param preferredVersion the preferred version in discovery
     * @param versions the resources in discovery order, by version in order of preference
     */
    public record Group(String name, String preferredVersion, Map<String, List<Resource>> versions) {}

    /**
     * An immutable snapshot of the catalog.
     *
     * @param groups the groups in discovery order, the core group first
     * @param served the stored resources
     * @param virtual the resources without storage, such as reviews and bindings
     * @param generation incremented on every change
     */
    public record State(List<Group> groups, Map<GroupVersionResource, ServedResource> served,
            Map<GroupVersionResource, Resource> virtual, long generation) {
        /** Returns the served resource with storage, or null. */
        public @Nullable ServedResource served(GroupVersionResource name) {
            return served.get(name);
        }

        /** Whether the group is served and has built-in resources. */
        public boolean isBuiltin(String groupName) {
            return group(groupName) instanceof Group found && found.versions().values().stream().flatMap(List::stream)
                    .anyMatch(resource -> !(served(resource.name()) instanceof ServedResource stored
                            && stored.custom()));
        }

        /** Whether any resource of the group and version is served. */
        public boolean serves(String group, String version) {
            return group(group) instanceof Group found && found.versions().containsKey(version);
        }

        /** Returns the API group with this name, or null. */
        public @Nullable Group group(String name) {
            for (Group group : groups) {
                if (group.name().equals(name)) {
                    return group;
                }
            }
            return null;
        }
    }

    private final Features features;
    private final State builtin;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<String>> deletionListeners = new CopyOnWriteArrayList<>();
    private volatile State state;

    ResourceCatalog(Features features, State builtin) {
        this.features = features;
        this.builtin = builtin;
        this.state = builtin;
    }

    /** Returns the emulated version and its feature gates. */
    public Features features() {
        return features;
    }

    /** Returns the current snapshot. */
    public State state() {
        return state;
    }

    /**
     * Replaces all custom resources.
     *
     * @param custom their groups in discovery order, with versions in order of preference; they are listed after the
     *         built-in groups, or merged into a built-in group of the same name
     */
    public synchronized void replaceCustom(Collection<Group> custom, Collection<ServedResource> resources) {
        Map<GroupVersionResource, ServedResource> served = new HashMap<>(builtin.served());
        resources.forEach(resource -> served.put(resource.name(), resource));
        Map<String, Group> groups = new LinkedHashMap<>();
        builtin.groups().forEach(group -> groups.put(group.name(), group));
        custom.forEach(group -> groups.merge(group.name(), group, ResourceCatalog::merge));
        state = new State(List.copyOf(groups.values()), Map.copyOf(served), builtin.virtual(),
                state.generation() + 1);
        changeListeners.forEach(Runnable::run);
    }

    /** Registers a listener that is called after each change of the state. It must not block. */
    public void onChange(Runnable listener) {
        changeListeners.add(listener);
    }

    /** Registers a listener for {@link #deleted}. */
    public void onDeletion(Consumer<String> listener) {
        deletionListeners.add(listener);
    }

    /**
     * Notifies listeners that a custom resource, such as {@code widgets.example.com}, was removed in all its versions.
     */
    public void deleted(String groupResource) {
        deletionListeners.forEach(listener -> listener.accept(groupResource));
    }

    private static Group merge(Group builtin, Group custom) {
        Map<String, List<Resource>> versions = new LinkedHashMap<>(builtin.versions());
        custom.versions().forEach((version, resources) -> versions.merge(version, resources, (first, second) -> {
            List<Resource> both = new ArrayList<>(first);
            both.addAll(second);
            return List.copyOf(both);
        }));
        return new Group(builtin.name(), builtin.preferredVersion(), Collections.unmodifiableMap(versions));
    }
}
