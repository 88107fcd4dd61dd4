package io.myriad.local.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.myriad.terminal.UserError;

/**
 * The ports of a cluster. They are chosen once, at creation, so that its addresses survive restarts.
 *
 * <p>They lie below the ephemeral port range (from 32768 on Linux, from 49152 elsewhere), because an outgoing
 * connection could otherwise occupy the port of a stopped cluster.
 *
 * @param numbers the port numbers by {@code component/port}
 */
public record Ports(Map<String, Integer> numbers) {
    private static final int FIRST = 20_000;
    private static final int LAST = 32_767;
    private static final int ATTEMPTS = 10_000;
    private static final String LOAD_BALANCER = Cluster.LOAD_BALANCER + "/" + Port.SECURE.key();

    public Ports {
        numbers = Map.copyOf(numbers);
    }

    /** Returns an empty set of ports. */
    public static Ports none() {
        return new Ports(Map.of());
    }

    /**
     * Returns a copy with ports for the instances that have none.
     *
     * @param components the instances, with or without ports
     * @param listen the address of the API servers
     * @param taken the ports of other clusters, running or not
     * @param random used to choose ports
     */
    Ports withPortsFor(Stream<Component> components, String listen, Set<Integer> taken, RandomGenerator random) {
        Map<String, Integer> all = new TreeMap<>(numbers);
        Set<Integer> occupied = new TreeSet<>(taken);
        occupied.addAll(numbers.values());
        components.forEach(component -> {
            for (Port port : component.kind().ports()) {
                all.computeIfAbsent(key(component, port), absent -> choose(listen, occupied, random));
            }
        });
        return new Ports(all);
    }

    /** Returns other numbers for the same ports. */
    Ports chosenAgain(String listen, Set<Integer> taken, RandomGenerator random) {
        Set<Integer> occupied = new TreeSet<>(taken);
        Map<String, Integer> all = new TreeMap<>(numbers);
        all.replaceAll((_, _) -> choose(listen, occupied, random));
        return new Ports(all);
    }

    /** Returns the port of the load balancer, if the cluster has one. */
    public Optional<Integer> loadBalancer() {
        return Optional.ofNullable(numbers.get(LOAD_BALANCER));
    }

    /** Returns a copy in which the load balancer has the secure port of an API server, which is left without one. */
    Ports givenToLoadBalancer(Component server) {
        Map<String, Integer> all = new TreeMap<>(numbers);
        all.put(LOAD_BALANCER, of(server, Port.SECURE));
        all.remove(key(server, Port.SECURE));
        return new Ports(all);
    }

    /** Whether an instance of this name has ports. */
    boolean has(String component) {
        return numbers.containsKey(component + "/" + Port.MANAGEMENT.key());
    }

    /** Whether the two sets share a port. */
    boolean overlap(Ports other) {
        return !Collections.disjoint(numbers.values(), other.numbers.values());
    }

    /** Returns the given number of currently free loopback ports. */
    public static List<Integer> free(int count, RandomGenerator random) {
        Set<Integer> occupied = new TreeSet<>();
        return IntStream.range(0, count).mapToObj(any -> choose(Cluster.ADDRESS, occupied, random)).toList();
    }

    private static int choose(String listen, Set<Integer> occupied, RandomGenerator random) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = random.nextInt(FIRST, LAST + 1);
            if (!occupied.contains(port) && isFree(listen, port)) {
                occupied.add(port);
                return port;
            }
        }
        throw new UserError("no free port found between " + FIRST + " and " + LAST);
    }

    /** Whether a port is free on both the loopback interface and the given address. */
    private static boolean isFree(String listen, int port) {
        return canListen(Cluster.ADDRESS, port) && (listen.equals(Cluster.ADDRESS) || canListen(listen, port));
    }

    public static boolean canListen(String address, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Connections of an earlier listener in TIME_WAIT must not count as occupying the port.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the first of the cluster's ports that another process occupies, as {@code component/port number}.
     *
     * @param listen the address of the API servers
     */
    public Optional<String> firstOccupied(String listen) {
        return new TreeMap<>(numbers).entrySet().stream().filter(entry -> !isFree(listen, entry.getValue()))
                .map(entry -> entry.getKey() + " " + entry.getValue()).findFirst();
    }

    int of(Component component, Port port) {
        Integer number = numbers.get(key(component, port));
        if (number == null) {
            throw new IllegalStateException("no port " + key(component, port));
        }
        return number;
    }

    private static String key(Component component, Port port) {
        return component.name() + "/" + port.key();
    }
}
