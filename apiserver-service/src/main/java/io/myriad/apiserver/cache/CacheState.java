package io.myriad.apiserver.cache;

/**
 * The published snapshot of a cache.
 *
 * @param tree the objects
 * @param revision the revision of {@code tree}; later revisions may have the same objects, see
 *         {@link StoreWatcher#head}
 * @param sequence the number of the last event that {@code tree} includes
 * @param epoch incremented on every initialization; events of different epochs are not contiguous
 * @param ready false before the cache is initialized and while it is being reinitialized
 */
record CacheState(ObjectTree tree, long revision, long sequence, int epoch, boolean ready) {
    static final CacheState INITIAL = new CacheState(ObjectTree.EMPTY, 0, 0, 0, false);
}
