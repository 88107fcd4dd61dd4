package io.myriad.benchmarks.store;

import java.nio.file.Path;
import java.util.Set;

/**
 * The options of the store benchmark.
 *
 * @param jdk the JDK that runs Myriad's store
 * @param build the directory with its jars
 * @param peers the directory with upstream's programs
 * @param directory the directory for data
 * @param rounds the number of measured rounds per workload
 * @param only the workloads to run; empty for all
 * @param gigabytes the amount of data in the workloads that fill a store
 * @param json whether to print JSON instead of a table
 */
record Settings(Path jdk, Path build, Path peers, Path directory, int rounds, Set<String> only, int gigabytes,
        boolean json) {

    /** Parses the command line. */
    static Settings parse(String... arguments) {
        Path directory = Path.of(System.getProperty("java.io.tmpdir"));
        int rounds = 3;
        Set<String> only = Set.of();
        int gigabytes = 1;
        boolean json = false;
        for (int i = 2; i < arguments.length; i += 2) {
            String value = i + 1 < arguments.length ? arguments[i + 1] : "";
            switch (arguments[i]) {
                case "--rounds" -> rounds = number(arguments[i], value, 100);
                case "--only" -> only = Set.of(value.split(","));
                case "--gigabytes" -> gigabytes = number(arguments[i], value, 100);
                case "--directory" -> directory = Path.of(value);
                case "--output" -> json = value.equals("json");
                default -> throw new IllegalArgumentException("unknown argument " + arguments[i]);
            }
        }
        String home = System.getenv().getOrDefault("MYRIAD_PEERS",
                System.getProperty("user.home") + "/.cache/myriad-peers");
        return new Settings(Path.of(arguments[0]), Path.of(arguments[1]), Path.of(home), directory, rounds, only,
                gigabytes, json);
    }

    private static int number(String flag, String value, int max) {
        try {
            int number = Integer.parseInt(value);
            if (number >= 1 && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Invalid input falls through to the error below.
        }
        throw new IllegalArgumentException(flag + ": a number from 1 to " + max + " is expected");
    }
}
