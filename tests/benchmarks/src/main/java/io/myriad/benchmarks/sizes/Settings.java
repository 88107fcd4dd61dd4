package io.myriad.benchmarks.sizes;

import java.util.ArrayList;
import java.util.List;

/**
 * The options of the scale test.
 *
 * @param nodes the number of simulated nodes
 * @param pools the number of node pools that share the nodes; 0 for the default pool alone
 * @param pods the total number of pods
 * @param workload the kind of workload that owns the pods
 * @param objects the number of workload objects
 * @param json whether to print JSON instead of a table
 * @param rest whether to measure idle memory and CPU usage after the load
 * @param restart whether to restart the cluster at the end
 * @param keep whether to leave the cluster running
 * @param createFlags additional flags for {@code create cluster}
 */
record Settings(int nodes, int pools, int pods, Workload workload, int objects, boolean json, boolean rest,
        boolean restart,
        boolean keep, List<String> createFlags) {
    /** Parses the command line. */
    static Settings parse(String... arguments) {
        int nodes = 1_000;
        int pools = 0;
        int pods = 10_000;
        Workload workload = Workload.DEPLOYMENTS;
        int objects = 20;
        boolean json = false;
        boolean rest = false;
        boolean restart = false;
        boolean keep = false;
        List<String> flags = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            switch (arguments[i]) {
                case "--nodes" -> nodes = number(arguments, ++i, 1, 10_000);
                case "--pool-count" -> pools = number(arguments, ++i, 1, 1_000);
                case "--pods" -> pods = number(arguments, ++i, 0, 200_000);
                case "--workload" -> workload = workload(arguments, ++i);
                case "--objects", "--deployments" -> objects = number(arguments, ++i, 1, 10_000);
                case "--rest" -> rest = true;
                case "--restart" -> restart = true;
                case "--keep" -> keep = true;
                case "--output" -> json = json(arguments, ++i);
                default -> flags.add(arguments[i]);
            }
        }
        if (workload == Workload.DAEMONSETS) {
            pods = Math.multiplyExact(nodes, objects);
        }
        return new Settings(nodes, pools, pods, workload, objects, json, rest, restart, keep, List.copyOf(flags));
    }

    private static int number(String[] arguments, int at, int min, int max) {
        try {
            int number = at < arguments.length ? Integer.parseInt(arguments[at]) : -1;
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Invalid input falls through to the error below.
        }
        throw new IllegalArgumentException(
                arguments[at - 1] + ": a number from " + min + " to " + max + " is expected");
    }

    private static Workload workload(String[] arguments, int at) {
        try {
            return Workload.of(at < arguments.length ? arguments[at] : "");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--workload: one of " + List.of(Workload.values()) + " is expected");
        }
    }

    private static boolean json(String[] arguments, int at) {
        String format = at < arguments.length ? arguments[at] : "";
        if (!format.equals("json") && !format.equals("table")) {
            throw new IllegalArgumentException("--output: table or json is expected");
        }
        return format.equals("json");
    }
}
