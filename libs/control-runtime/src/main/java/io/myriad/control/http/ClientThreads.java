package io.myriad.control.http;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads on which an API client handles responses and timeouts. They are never shut down, so that pending requests
 * are still notified when a connection closes.
 */
public final class ClientThreads {
    /** One may be blocked, for example by a credential plugin. */
    private static final int HEARTBEAT_THREADS = 2;
    private static final long IDLE_SECONDS = 10;

    private ClientThreads() {}

    public static Executor of(Route.Client client) {
        if (client != Route.Client.HEARTBEAT) {
            ThreadFactory threads = Thread.ofVirtual().name("api-client-", 0).factory();
            return task -> threads.newThread(task).start();
        }
        // The client's limit on in-flight requests bounds the queue.
        ThreadPoolExecutor threads = new ThreadPoolExecutor(HEARTBEAT_THREADS, HEARTBEAT_THREADS, IDLE_SECONDS,
                TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("api-heartbeat-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
