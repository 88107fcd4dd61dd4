package io.myriad.api.version;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** The version of Kubernetes that a service emulates, and the state of its feature gates. Immutable. */
public final class Features {

    private static final String COMPONENT = "kube";
    private static final String GATES_FLAG = "--feature-gates";
    /** The gates that are enabled upstream, but whose features Myriad lacks. They accept both values. */
    static final Set<String> ALWAYS_OFF = Set.of("APIServerIdentity", "APIServerTracing");
    /** Gates that upstream had removed before the oldest supported version. */
    private static final Set<String> FORMER = Set.of("ServerSideApply", "ServerSideFieldValidation", "WatchBookmark");

    /** The defaults of the latest version. */
    public static final Features LATEST = of(KubernetesVersion.LATEST);

    /**
     * A gate of this version.
     *
     * @param stage upstream's label value: {@code ALPHA}, {@code BETA}, {@code DEPRECATED}, or empty for a stable feature
     * @param enabled false for a gate {@linkplain GatesWithoutEffect without effect}, whatever its value
     */
    public record State(String name, String stage, boolean enabled) {}

    private final KubernetesVersion version;
    private final Map<String, Boolean> switched;
    private final Set<Feature> enabled = EnumSet.noneOf(Feature.class);

    private Features(KubernetesVersion version, Map<String, Boolean> switched) {
        this.version = version;
        this.switched = switched;
        Stream.of(Feature.values()).filter(feature -> isEnabled(feature.gate())).forEach(enabled::add);
    }

    /** Returns the defaults of a version. */
    public static Features of(KubernetesVersion version) {
        return new Features(version, Map.of());
    }

    /**
     * Parses the values of {@code --emulated-version} and {@code --feature-gates}.
     *
     * @throws IllegalArgumentException naming the flag, if a version or a gate's value is not supported
     */
    public static Features ofFlags(List<String> emulatedVersions, List<String> featureGates) {
        List<KubernetesVersion> versions = emulatedVersions.stream()
                .map(text -> KubernetesVersion.parse(withoutPrefix(text, COMPONENT + "="), "--emulated-version"))
                .distinct().toList();
        if (versions.size() > 1) {
            throw new IllegalArgumentException("--emulated-version: must specify exactly one version, got " + versions);
        }
        KubernetesVersion version = versions.isEmpty() ? KubernetesVersion.LATEST : versions.getFirst();
        Map<String, Boolean> switched = new TreeMap<>();
        for (String pair : featureGates) {
            String[] parts = withoutPrefix(pair, COMPONENT + ":").split("=", 2);
            String value = parts.length == 1 || parts[1].isEmpty() ? "true" : parts[1];
            if (!value.equals("true") && !value.equals("false")) {
                throw new IllegalArgumentException(GATES_FLAG + ": must be KEY=true or KEY=false: " + pair);
            }
            switched.put(parts[0], value.equals("true"));
        }
        switched.entrySet().removeIf(entry -> !changesDefault(entry.getKey(), entry.getValue(), version));
        return new Features(version, switched);
    }

    private static String withoutPrefix(String text, String prefix) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }

    /** @throws IllegalArgumentException if the gate cannot have this value */
    private static boolean changesDefault(String name, boolean value, KubernetesVersion version) {
        if (!FORMER.contains(name) && !GateTable.names().contains(name)) {
            throw new IllegalArgumentException(GATES_FLAG + ": unknown feature gate: " + name);
        }
        if (ALWAYS_OFF.contains(name) || value == (FORMER.contains(name) || GateTable.isOnByDefault(name, version))) {
            return false;
        }
        Optional<GateTable.Gate> gate = GateTable.find(name, version);
        if (gate.isPresent() && !gate.get().locked() && GateTable.differs(name)) {
            return true;
        }
        throw new IllegalArgumentException(GATES_FLAG + ": " + name + "=" + value + " is not supported: "
                + gate.map(known -> known.locked()
                        ? "the gate is locked in Kubernetes " + version
                        : "a gate can be changed only if its default differs within Kubernetes "
                                + KubernetesVersion.RANGE)
                        .orElse("Kubernetes " + version + " does not have this gate"));
    }

    public KubernetesVersion version() {
        return version;
    }

    public boolean isEnabled(Feature feature) {
        return enabled.contains(feature);
    }

    /** Whether a gate that a table names is enabled. */
    public boolean isEnabled(String gate) {
        return switched.getOrDefault(gate, !ALWAYS_OFF.contains(gate) && GateTable.isOnByDefault(gate, version));
    }

    /** Whether a gate is disabled here, or was removed with its feature before the oldest supported version. */
    public boolean lacks(String gate) {
        return !GateTable.names().contains(gate) || !isEnabled(gate);
    }

    /** Returns the gates that differ from this version's defaults, with their values. */
    public Map<String, Boolean> switched() {
        return Collections.unmodifiableMap(switched);
    }

    /** Returns all gates of this version, by name. */
    public List<State> states() {
        Set<String> withoutEffect = GatesWithoutEffect.names();
        return GateTable.names().stream()
                .flatMap(name -> GateTable.find(name, version).stream().map(gate -> new State(name,
                        gate.stage().equals("GA") ? "" : gate.stage().toUpperCase(Locale.ROOT),
                        isEnabled(name) && !withoutEffect.contains(name))))
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Features features && version.equals(features.version)
                && switched.equals(features.switched);
    }

    @Override
    public int hashCode() {
        return Objects.hash(version, switched);
    }

    @Override
    public String toString() {
        return version + (switched.isEmpty() ? "" : " " + switched);
    }
}
