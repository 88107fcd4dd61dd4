package io.myriad.process;

/**
 * How the heap of a process is divided. Every memory limit in the services is one of these shares, so that they fit
 * together at any heap size. The rest is for short-lived objects and the garbage collector.
 *
 * <p>A service usually has a process of its own. Where all services run in one process they share its heap, and each
 * gets less of it.
 */
public enum HeapShare {
    /** The store's keys, and the values that it keeps beside them. */
    STORE_STATE(50, 9),
    /** What was written to the store since its last checkpoint: it cannot be let go before the next. */
    STORE_UNSAVED(20, 7),
    /** The API server's objects, of all resources. */
    API_OBJECTS(45, 30),
    /** Objects that were replaced or deleted, for watches that are behind. */
    API_HISTORY(10, 7),
    /** Changes that wait while the API server reads its objects from the store. */
    API_LOADING(5, 3),
    /** Bodies of requests to the API server that are still arriving. */
    API_BODIES(10, 6),
    /** What the API server makes of these bodies: several times as much, for a moment. */
    API_REQUESTS(12, 8),
    /** What controllers, scheduler and nodes keep of the objects. It has no bound of its own, as it follows from the objects. */
    INFORMERS(70, 12);

    private static final long PERCENT = 100;
    private static volatile boolean together;

    private final int alonePercent;
    private final int togetherPercent;

    HeapShare(int alonePercent, int togetherPercent) {
        this.alonePercent = alonePercent;
        this.togetherPercent = togetherPercent;
    }

    /** Says that all services run in this process. To be called before any of them is made. */
    public static void shareAmongServices() {
        together = true;
    }

    /** How much of this process's heap it is. */
    public long bytes() {
        return of(Runtime.getRuntime().maxMemory(), together);
    }

    long of(long heapBytes, boolean shared) {
        return heapBytes / PERCENT * (shared ? togetherPercent : alonePercent);
    }

    /** Its name in metrics. */
    public String label() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
