package io.myriad.apiserver.storage;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.grpc.Attributes;
import io.grpc.ClientTransportFilter;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the addresses of the store's members, one group per endpoint. Host names are resolved when the channel
 * opens and whenever gRPC asks again, which it does after each failed or closed connection, because a restarted pod
 * has a new address. Names are resolved independently: that of a removed container can take half a minute to fail,
 * and must not delay the others.
 */
final class MemberAddresses extends NameResolver.Factory {
    private static final int DEFAULT_PORT = 2379;
    /** The retry delay for a host name that has never resolved. */
    private static final long RETRY_MILLIS = 1_000;

    /** Resolves a host name. */
    @FunctionalInterface
    interface Lookup {
        InetAddress[] find(String host) throws UnknownHostException;
    }

    private final List<URI> endpoints;
    private final Lookup lookup;
    private final AtomicInteger connected = new AtomicInteger();
    private volatile boolean wasConnected;

    MemberAddresses(List<URI> endpoints, Lookup lookup) {
        this.endpoints = endpoints;
        this.lookup = lookup;
    }

    /** Whether there is a member without a connection. */
    boolean isMemberMissing() {
        return connected.get() < endpoints.size();
    }

    /** Whether a member has ever completed the handshakes of TLS and HTTP/2. */
    boolean wasConnected() {
        return wasConnected;
    }

    /** Returns a transport filter that counts the channel's connections. */
    ClientTransportFilter counter() {
        return new ClientTransportFilter() {
            @Override
            public Attributes transportReady(Attributes attributes) {
                wasConnected = true;
                connected.incrementAndGet();
                return attributes;
            }

            @Override
            public void transportTerminated(Attributes attributes) {
                connected.decrementAndGet();
            }
        };
    }

    @Override
    public String getDefaultScheme() { return "etcd"; }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new Resolver(args);
    }

    /** Runs in gRPC's synchronization context, except for the DNS lookups. */
    private final class Resolver extends NameResolver {
        private final Args args;
        private final SynchronizationContext context;
        /** The last resolved addresses of each endpoint, initially empty. Kept while a lookup is slow or fails. */
        private final List<List<SocketAddress>> found = new ArrayList<>(
                Collections.nCopies(endpoints.size(), List.of()));
        private final BitSet lookingUp = new BitSet();
        private SynchronizationContext.@Nullable ScheduledHandle retry;
        private boolean closed;
        private Listener2 listener = new Listener2() {
            @Override
            public void onResult(ResolutionResult result) {}

            @Override
            public void onError(Status error) {}
        };

        Resolver(Args args) {
            this.args = args;
            this.context = args.getSynchronizationContext();
        }

        @Override
        public String getServiceAuthority() { return endpoints.getFirst().getHost(); }

        @Override
        public void start(Listener2 newListener) {
            listener = newListener;
            refresh();
        }

        /**
         * Runs at most one lookup per name at a time. A skipped refresh is harmless: the next failure triggers another.
         */
        @Override
        public void refresh() {
            for (int i = lookingUp.nextClearBit(0); i < endpoints.size()
                    && !closed; i = lookingUp.nextClearBit(i + 1)) {
                int member = i;
                lookingUp.set(member);
                args.getOffloadExecutor().execute(() -> {
                    List<SocketAddress> addresses = addresses(endpoints.get(member));
                    context.execute(() -> found(member, addresses));
                });
            }
        }

        private void found(int member, List<SocketAddress> addresses) {
            lookingUp.clear(member);
            boolean changed = !addresses.isEmpty() && !addresses.equals(found.get(member));
            if (changed) {
                found.set(member, addresses);
            }
            if (!closed && (changed || lookingUp.isEmpty())) {
                listener.onResult2(ResolutionResult.newBuilder().setAddressesOrError(groups()).build());
            }
            if (!closed && found.get(member).isEmpty() && (retry == null || !retry.isPending())) {
                retry = context.schedule(this::refresh, RETRY_MILLIS, TimeUnit.MILLISECONDS,
                        args.getScheduledExecutorService());
            }
        }

        /** Omits unresolved endpoints: gRPC would resolve them on the thread that serves the other connections. */
        private StatusOr<List<EquivalentAddressGroup>> groups() {
            List<EquivalentAddressGroup> groups = new ArrayList<>(endpoints.size());
            for (int i = 0; i < endpoints.size(); i++) {
                URI endpoint = endpoints.get(i);
                if (!found.get(i).isEmpty()) {
                    groups.add(new EquivalentAddressGroup(found.get(i), Attributes.newBuilder()
                            .set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE,
                                    endpoint.getHost() + ":" + port(endpoint))
                            .build()));
                }
            }
            return groups.isEmpty()
                    ? StatusOr.fromStatus(Status.UNAVAILABLE.withDescription("no address found for " + endpoints))
                    : StatusOr.fromValue(groups);
        }

        @Override
        public void shutdown() {
            closed = true;
            if (retry != null) {
                retry.cancel();
            }
        }
    }

    private static int port(URI endpoint) {
        return endpoint.getPort() < 0 ? DEFAULT_PORT : endpoint.getPort();
    }

    private List<SocketAddress> addresses(URI endpoint) {
        try {
            List<SocketAddress> addresses = new ArrayList<>();
            for (InetAddress address : lookup.find(endpoint.getHost())) {
                addresses.add(new InetSocketAddress(address, port(endpoint)));
            }
            return addresses;
        } catch (UnknownHostException e) {
            return List.of();
        }
    }
}
