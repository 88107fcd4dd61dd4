package io.myriad.local.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import org.yaml.snakeyaml.nodes.Node;

import io.myriad.files.TextFile;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

/**
 * The pools that a file defines, before other settings complete the default pool.
 *
 * @param source the file, for error messages
 */
public record PoolSettings(NodePools pools, String source) {
    /** The default pool of a file that does not give its count. */
    private static final NodePool UNSIZED = ClusterSize.defaultPool(-1);
    /** The settings of a cluster that defines no pools. */
    static final PoolSettings NONE = new PoolSettings(NodePools.of(UNSIZED), Setting.NODES.flag());

    /**
     * A flag that sets a field of the default pool.
     *
     * @param value see {@link NodePools#withDefaultField}
     */
    public record Change(String flag, String field, Object value) {}

    /** Reads a file of kind NodePools. */
    public static PoolSettings read(Path file) {
        try {
            String text = TextFile.read(file);
            return new PoolSettings(checked(() -> NodePools.parse(file.toString(), text, UNSIZED)), file.toString());
        } catch (IOException e) {
            throw new UserError(Setting.POOLS.flag() + ": " + e.getMessage(), e);
        }
    }

    /** Reads the list of pools in a cluster's file. */
    public static PoolSettings read(Path file, Node list) {
        return new PoolSettings(checked(() -> NodePools.read(file.toString(), list, UNSIZED)), file.toString());
    }

    /** Reports invalid pools to the user. */
    public static NodePools checked(Supplier<NodePools> pools) {
        try {
            return pools.get();
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the count of the default pool, if the file has it. */
    public Optional<String> count() {
        return Optional.of(pools.defaultPool().count()).filter(count -> count != UNSIZED.count()).map(String::valueOf);
    }

    /** Returns the pools with a number of nodes in the default pool. */
    public NodePools withNodes(int nodes) {
        return checked(() -> pools.withCount(NodePool.DEFAULT, nodes, source));
    }

    /**
     * Returns the pools of a new cluster. Unless the size of the default pool is given, it is empty in a cluster that
     * has no simulator or that defines only other pools.
     *
     * @param given the settings that the user has given
     */
    NodePools resolve(Map<Setting, String> given, List<Change> changes) {
        NodePools changed = pools;
        for (Change change : changes) {
            NodePools before = changed;
            changed = checked(() -> before.withDefaultField(change.field, change.value, change.flag));
        }
        boolean simulated = Integer.parseInt(ClusterSettings.text(given, Setting.SIMULATORS)) > 0;
        boolean onlyOthers = !changed.others().isEmpty() && changed.defaultPool().equals(UNSIZED);
        String usual = simulated && !onlyOthers ? Setting.NODES.defaultValue() : "0";
        NodePools sized = new PoolSettings(changed, source)
                .withNodes(Integer.parseInt(given.getOrDefault(Setting.NODES, usual)));
        if (!simulated && sized.nodes() > 0) {
            throw new UserError("a cluster with simulated nodes needs a simulator: set " + Setting.SIMULATORS.flag()
                    + " to 1 or more");
        }
        return sized;
    }
}
