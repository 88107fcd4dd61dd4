package io.myriad.store.server.options;

import java.util.HashMap;
import java.util.Map;

import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;

/**
 * etcd's {@code --feature-gates}: {@code NAME=true,NAME=false}.
 *
 * @param on whether each gate is on
 */
public record FeatureGates(Map<String, Boolean> on) {

    private enum Stage {
        ALPHA("AllAlpha"), BETA("AllBeta");

        private final String all;

        Stage(String all) {
            this.all = all;
        }
    }

    /**
     * A feature gate.
     *
     * @param byDefault whether it is enabled by default
     */
    private record Gate(Stage stage, boolean byDefault) {}

    private static final Map<String, Gate> GATES = Map.of("CompactHashCheck", new Gate(Stage.ALPHA, false),
            "InitialCorruptCheck", new Gate(Stage.ALPHA, false), "StopGRPCServiceOnDefrag",
            new Gate(Stage.ALPHA, false), "FastLeaseKeepAlive", new Gate(Stage.BETA, true),
            "TxnModeWriteWithSharedBuffer", new Gate(Stage.BETA, true), "LeaseCheckpoint",
            new Gate(Stage.ALPHA, false), "LeaseCheckpointPersist", new Gate(Stage.ALPHA, false),
            "PriorityRequest", new Gate(Stage.ALPHA, false), "SetMemberLocalAddr", new Gate(Stage.ALPHA, false));

    /** Parses the flag's value; an empty value keeps all defaults. Error messages are etcd's. */
    public static FeatureGates of(String value) {
        Map<String, Boolean> given = new HashMap<>();
        for (String each : value.split(",")) {
            if (!each.isBlank()) {
                read(value, each.trim(), given);
            }
        }
        Map<String, Boolean> on = new HashMap<>();
        GATES.forEach((name, gate) -> on.put(name,
                given.getOrDefault(name, given.getOrDefault(gate.stage.all, gate.byDefault))));
        FeatureGates gates = new FeatureGates(Map.copyOf(on));
        if (gates.isOn("LeaseCheckpointPersist") && !gates.isOn("LeaseCheckpoint")) {
            throw new InvalidFlagException(
                    "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint");
        }
        return gates;
    }

    private static void read(String value, String gate, Map<String, Boolean> given) {
        String wrong = "invalid value \"" + value + "\" for --feature-gates: ";
        int separator = gate.indexOf('=');
        if (separator < 0) {
            throw new InvalidFlagException(wrong + "missing bool value for " + gate);
        }
        String name = gate.substring(0, separator).trim();
        String text = gate.substring(separator + 1).trim();
        Boolean isOn = FlagValues.parseBoolean(text);
        if (isOn == null) {
            throw new InvalidFlagException(wrong + "invalid value of " + name + "=" + text
                    + ", err: strconv.ParseBool: parsing \"" + text + "\": invalid syntax");
        }
        if (!GATES.containsKey(name) && !name.equals(Stage.ALPHA.all) && !name.equals(Stage.BETA.all)) {
            throw new InvalidFlagException(wrong + "unrecognized feature gate: " + name);
        }
        given.put(name, isOn);
    }

    /** Whether a feature gate is enabled. */
    public boolean isOn(String name) {
        return on.getOrDefault(name, false);
    }
}
