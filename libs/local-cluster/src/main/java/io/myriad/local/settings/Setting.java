package io.myriad.local.settings;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import io.myriad.api.value.IpAddresses;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

/**
 * The settings of a new cluster. Each defines a flag, a {@code MYRIAD_*} variable, a key of the configuration file,
 * and the help text of all three.
 */
public enum Setting {
    /** The cluster's name, which is part of its directory and its kubeconfig context. */
    NAME("name", "NAME", "myriad", "name of the cluster; its kubeconfig context is myriad-NAME") {
        @Override
        String complaint(String value) {
            return NAME_PATTERN.matcher(value).matches()
                    ? ""
                    : "must be at most 50 lower-case letters, digits and '-', starting and ending with a letter or digit";
        }
    },
    KUBERNETES_VERSION("kubernetesVersion", "VERSION", "", "version of Kubernetes, from " + KubernetesVersion.RANGE
            + "; by default the latest, or for a copy the nearest to its source's") {
        @Override
        String complaint(String value) {
            return KubernetesVersion.find(value).isPresent()
                    ? ""
                    : "must be a version of Kubernetes from " + KubernetesVersion.RANGE;
        }
    },
    NODES("nodes", "N", "10", "number of simulated nodes in the default pool; 0 if only other pools are defined") {
        @Override
        String complaint(String value) {
            return numberComplaint(value, 0, NodePools.NODES_MAX);
        }
    },
    POOLS("pools", "FILE", "", "file of kind NodePools with pools of simulated nodes") {
        @Override
        String complaint(String value) {
            return "";
        }
    },
    STORES("stores", "1|3|5", "1", "number of store members, 1, 3 or 5") {
        @Override
        String complaint(String value) {
            return List.of("1", "3", "5").contains(value) ? "" : "must be 1, 3 or 5";
        }
    },
    APISERVERS("apiservers", "N", "1", "number of API servers") {
        @Override
        String complaint(String value) {
            return numberComplaint(value, 1, Limits.REPLICAS);
        }
    },
    CONTROLLERS("controllers", "N", "1", "number of controller replicas, one of which is the leader; 0 for none") {
        @Override
        String complaint(String value) {
            return numberComplaint(value, 0, Limits.REPLICAS);
        }
    },
    SCHEDULERS("schedulers", "N", "1", "number of scheduler replicas, one of which is the leader; 0 for none") {
        @Override
        String complaint(String value) {
            return numberComplaint(value, 0, Limits.REPLICAS);
        }
    },
    SIMULATORS("simulators", "N", "1", "number of processes that share the simulated nodes; 0 for none") {
        @Override
        String complaint(String value) {
            return numberComplaint(value, 0, Limits.REPLICAS);
        }
    },
    LISTEN("listen", "ADDRESS", "127.0.0.1",
            "local IP address on which the API server listens; other machines can join unless it is a loopback address") {
        @Override
        String complaint(String value) {
            return value.indexOf(':') < 0 && IpAddresses.tryParse(value) != null && !value.equals("0.0.0.0")
                    ? ""
                    : "must be one IPv4 address of this machine, such as 192.0.2.10";
        }
    },
    TAINT("taint", "true|false", "false",
            "taint simulated nodes, so that only pods that tolerate myriad.io/simulated run there") {
        @Override
        String complaint(String value) {
            return switchComplaint(value);
        }
    },
    SEPARATE("separate", "true|false", "false",
            "run each service in its own process; implied if any service has more than one replica") {
        @Override
        String complaint(String value) {
            return switchComplaint(value);
        }
    },
    BEHAVIOR("behavior", "FILE", "", "file with behavior rules for simulated pods") {
        @Override
        String complaint(String value) {
            return "";
        }
    },
    SCHEDULING("scheduling", "FILE", "", "file with a KubeSchedulerConfiguration") {
        @Override
        String complaint(String value) {
            return "";
        }
    },
    WAIT("wait", "DURATION", "2m",
            "how long to wait for all nodes to be ready, such as 90s or 2m; 0s waits for the API server only") {
        @Override
        String complaint(String value) {
            return Durations.parse(value).isPresent() ? "" : "must be a duration such as 90s, 2m or 1h30m";
        }
    };

    private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9]([-a-z0-9]{0,48}[a-z0-9])?");

    /** Upper bounds that keep a typo from starting a thousand processes. */
    static final class Limits {
        static final int REPLICAS = 9;

        private Limits() {}
    }

    private final String key;
    private final String placeholder;
    private final String defaultValue;
    private final String description;

    Setting(String key, String placeholder, String defaultValue, String description) {
        this.key = key;
        this.placeholder = placeholder;
        this.defaultValue = defaultValue;
        this.description = description;
    }

    /** Returns why a value is invalid, or empty if it is valid. */
    abstract String complaint(String value);

    /** Returns the key in the configuration file. */
    public String key() {
        return key;
    }

    /** Whether the setting is a boolean, whose flag means true without a value. */
    public boolean isSwitch() {
        return placeholder.equals("true|false");
    }

    /** Whether its value is the path of a file. */
    public boolean isFile() { return placeholder.equals("FILE"); }

    /** Returns the flag, including its dashes. */
    public String flag() {
        return "--" + words('-').toLowerCase(Locale.ROOT);
    }

    private String words(char separator) {
        return key.replaceAll("(?=[A-Z])", String.valueOf(separator));
    }

    /** Returns the name of the environment variable. */
    public String variable() {
        return "MYRIAD_" + words('_').toUpperCase(Locale.ROOT);
    }

    /** Returns the placeholder for the value in help texts. */
    public String placeholder() {
        return placeholder;
    }

    public String defaultValue() {
        return defaultValue;
    }

    /** Returns the one-line help text. */
    public String description() {
        return description;
    }

    /** Whether a value is valid. */
    public boolean accepts(String value) {
        return complaint(value).isEmpty();
    }

    /**
     * Returns the value if it is valid.
     *
     * @param source
     *            where the value was given, such as {@code --nodes} or {@code MYRIAD_NODES}
     * @throws UserError
     *             naming source and value otherwise
     */
    public String check(String value, String source) {
        String complaint = complaint(value);
        if (!complaint.isEmpty()) {
            throw new UserError(source + ": '" + value + "' is not valid: " + complaint);
        }
        return value;
    }

    private static String switchComplaint(String value) {
        return value.equals("true") || value.equals("false") ? "" : "must be true or false";
    }

    private static String numberComplaint(String value, int minimum, int maximum) {
        try {
            int number = Integer.parseInt(value);
            if (number >= minimum && number <= maximum) {
                return "";
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number out of range.
        }
        return "must be a number from " + minimum + " to " + maximum;
    }

    /**
     * Parses a value of {@link #KUBERNETES_VERSION}; empty for an empty text.
     *
     * @throws UserError naming the source and the supported versions
     */
    public static Optional<KubernetesVersion> version(String value, String source) {
        return value.isEmpty() ? Optional.empty() : KubernetesVersion.find(KUBERNETES_VERSION.check(value, source));
    }

    /** Returns the setting with this key. */
    static Optional<Setting> of(String key) {
        for (Setting setting : values()) {
            if (setting.key.equals(key)) {
                return Optional.of(setting);
            }
        }
        return Optional.empty();
    }

    /** Parses a duration that has already been validated. */
    static Duration duration(String value) {
        return Durations.parse(value).orElseThrow();
    }
}
