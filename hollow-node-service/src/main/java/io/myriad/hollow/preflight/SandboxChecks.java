package io.myriad.hollow.preflight;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

import io.myriad.api.quota.PodResources;
import io.myriad.api.value.Quantity;

/** The memory limits and sysctl values with which the runtime cannot start a pod's sandbox. */
final class SandboxChecks {
    /** No runtime starts a process with less. How much more it needs depends on the node. */
    static final long MEMORY_BYTES_MIN = 256 << 10;
    private static final String FAILED = "rpc error: code = Unknown desc = failed to start sandbox \""
            + Refusal.CONTAINER_ID + "\": ";
    private static final Pattern NUMBER = Pattern.compile("-?([0-9]+|0[xX]\\p{XDigit}+)");
    private static final Pattern DECIMAL = Pattern.compile("0|-?[1-9][0-9]{0,17}");
    private static final int PORT_MAX = 65_535;

    private SandboxChecks() {}

    static Stream<PodChecks.Obstacle> obstacles(PodLayout pod) {
        long limit = memoryLimit(pod);
        Stream<String> problems = limit > 0 && limit < MEMORY_BYTES_MIN
                ? Stream.of(Refusal.RUNC + Refusal.NO_PROCESS + "container init was OOM-killed (memory limit too low?)")
                : pod.spec.path("securityContext").path("sysctls").valueStream().flatMap(SandboxChecks::sysctl);
        return problems.limit(1).map(problem -> PodChecks.Obstacle.ofSandbox(FAILED + problem));
    }

    /** Returns the memory limit in the spec of a pod or container, or 0. */
    static long memoryLimit(JsonNode spec) {
        return Quantity.parse(spec.path("resources").path("limits").path("memory").asString("0")).value();
    }

    /** Returns the memory limit of the pod's control group, or 0. */
    static long memoryLimit(PodLayout pod) {
        boolean limited = memoryLimit(pod.spec) > 0 || pod.containers().allMatch(one -> memoryLimit(one) > 0);
        Quantity total = limited && !pod.isForWindows() ? PodResources.limits(pod.spec).get("memory") : null;
        return total == null ? 0 : total.value();
    }

    private static Stream<String> sysctl(JsonNode sysctl) {
        String name = sysctl.path("name").asString("").replace('/', '.');
        String value = sysctl.path("value").asString("");
        return value.isBlank() || isValid(name, List.of(value.strip().split("\\s+", -1)))
                ? Stream.empty()
                : Stream.of(Refusal.IN_INIT + "failed to write sysctl " + name + " = " + Refusal.quote(value)
                        + ": write fsmount:fscontext:proc/./sys/" + name.replace('.', '/') + ": invalid argument");
    }

    /** Only safe sysctls are admitted, and all of them take numbers. */
    private static boolean isValid(String name, List<String> words) {
        return switch (name) {
            case "net.ipv4.ip_local_reserved_ports" -> words.getFirst().matches("[0-9][-,\\p{XDigit}xX]*");
            case "net.ipv4.ip_unprivileged_port_start" -> isInRange(words.getFirst(), 0, PORT_MAX);
            case "net.ipv4.ip_local_port_range" ->
                words.stream().limit(2).allMatch(word -> isInRange(word, 1, PORT_MAX));
            case "kernel.shm_rmid_forced" -> isInRange(words.getFirst(), 0, 1);
            default -> NUMBER.matcher(words.getFirst()).matches();
        };
    }

    private static boolean isInRange(String word, long lowest, long highest) {
        return DECIMAL.matcher(word).matches()
                ? Long.parseLong(word) >= lowest && Long.parseLong(word) <= highest
                : NUMBER.matcher(word).matches();
    }
}
