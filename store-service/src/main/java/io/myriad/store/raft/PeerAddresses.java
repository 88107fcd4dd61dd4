package io.myriad.store.raft;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.resolver.InetSocketAddressResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;

/**
 * Resolves the host names of peers, each on its own thread. The system resolver can take half a minute for the name of
 * a container that is gone; with Netty's default resolver this would block the event loop and with it the votes of all
 * other members. One lookup per name at a time. If a lookup fails or times out, the last known address is used.
 */
final class PeerAddresses extends AddressResolverGroup<InetSocketAddress> {

    /** Finds the address of a host; may block. */
    @FunctionalInterface
    interface Lookup {
        InetAddress find(String host) throws UnknownHostException;
    }

    private final Lookup lookup;
    private final long timeoutMillis;
    private final Map<String, CompletableFuture<InetAddress>> inFlight = new ConcurrentHashMap<>();
    private final Map<String, InetAddress> lastFound = new ConcurrentHashMap<>();

    /** @param timeoutMillis how long a connection waits for a lookup */
    PeerAddresses(Lookup lookup, long timeoutMillis) {
        this.lookup = lookup;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
        return new InetSocketAddressResolver(executor, new InetNameResolver(executor) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                lookUp(host, promise, executor);
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                promise.setFailure(new UnsupportedOperationException("resolving all addresses is not supported"));
            }
        });
    }

    /** Completes the promise on its event loop. A result that arrives after the loop has ended is dropped. */
    private void lookUp(String host, Promise<InetAddress> promise, EventExecutor executor) {
        find(host).copy().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).whenCompleteAsync((found, failure) -> {
            InetAddress address = found == null ? lastFound.get(host) : found;
            if (address != null) {
                promise.trySuccess(address);
            } else {
                promise.tryFailure(new UnknownHostException("failed to resolve " + host));
            }
        }, executor);
    }

    private CompletableFuture<InetAddress> find(String host) {
        return inFlight.computeIfAbsent(host, absent -> {
            CompletableFuture<InetAddress> result = new CompletableFuture<>();
            Thread.ofPlatform().name("store-peer-lookup").daemon().start(() -> find(host, result));
            return result;
        });
    }

    private void find(String host, CompletableFuture<InetAddress> result) {
        try {
            InetAddress found = lookup.find(host);
            lastFound.put(host, found);
            inFlight.remove(host);
            result.complete(found);
        } catch (UnknownHostException | RuntimeException e) {
            inFlight.remove(host);
            result.completeExceptionally(e);
        }
    }
}
