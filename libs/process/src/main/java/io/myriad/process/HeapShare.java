package io.myriad.process;

/**
 * How the heap of a process is divided. Every memory limit in the services is one of these shares, so that they fit
 * together at any heap size. The rest is for short-lived objects and the garbage collector.
 *
 * <p>A service usually has a process of its own. Where all services run in one process they share its heap, and each
 * gets less of it.
 */
public enum HeapShare {
    /** The store's key index and cached values. */
    STORE_STATE(50, 9),
    /** Writes to the store since its last checkpoint, which must stay in memory until the next one. */
    STORE_UNSAVED(20, 7),
    /** The objects in the API server's watch caches. */
    API_OBJECTS(45, 30),
    /** Replaced and deleted objects in the event history of the watch caches. */
    API_HISTORY(10, 7),
    /** Events that are buffered while a watch cache is being initialized. */
    API_LOADING(5, 3),
    /** Request bodies that the API server is still receiving. */
    API_BODIES(10, 6),
    /** Decoded request bodies, which briefly take several times their encoded size. */
    API_REQUESTS(9, 6),
    /** Custom resources as conversion webhooks have returned them. */
    API_CONVERSIONS(3, 2),
    /**
     * The informer caches of controllers, scheduler and nodes. Not enforced, since their size follows from the objects.
     */
    INFORMERS(70, 10),
    /** The Events that the scheduler has yet to send. */
    SCHEDULER_EVENTS(10, 1),
    /** The Events that simulated nodes have yet to send. */
    NODE_EVENTS(10, 1);

    /** The system property with the number of bytes that the shares divide, if that is less than the maximum heap. */
    public static final String BUDGET_PROPERTY = "myriad.heap.budget";

    private static final long PERCENT = 100;
    private static volatile boolean together;

    private final int alonePercent;
    private final int togetherPercent;

    HeapShare(int alonePercent, int togetherPercent) {
        this.alonePercent = alonePercent;
        this.togetherPercent = togetherPercent;
    }

    /** Switches to the shares for a process with all services. Must be called before any service is created. */
    public static void shareAmongServices() {
        together = true;
    }

    /** Returns the size of this share in this process. */
    public long bytes() {
        return of(budgetBytes(), together);
    }

    /** Returns the part of the maximum heap that belongs to no share. */
    public static long spareBytes() {
        return Runtime.getRuntime().maxMemory() - budgetBytes();
    }

    private static long budgetBytes() {
        return Math.min(Runtime.getRuntime().maxMemory(), Long.getLong(BUDGET_PROPERTY, Long.MAX_VALUE));
    }

    long of(long heapBytes, boolean shared) {
        return heapBytes / PERCENT * (shared ? togetherPercent : alonePercent);
    }

    /** Returns the value of the metric label {@code share}. */
    public String label() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
