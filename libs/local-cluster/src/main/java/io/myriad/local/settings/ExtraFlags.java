package io.myriad.local.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.myriad.api.version.Features;
import io.myriad.api.version.GatesWithoutEffect;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.terminal.UserError;

/**
 * The user's flags for the services of a cluster. Each service validates its own flags.
 *
 * @param byService the flags by the names in {@link #SERVICES}; no list is empty
 */
public record ExtraFlags(Map<String, List<Flag>> byService) {
    /** The empty set of flags. */
    public static final ExtraFlags NONE = new ExtraFlags(Map.of());
    /** The key in configuration and state files. */
    public static final String KEY = "extraFlags";
    /** The API server's flag for its encryption keys, without which the stored data cannot be read. */
    public static final String ENCRYPTION = "encryption-provider-config";
    /** The API server's flag for the keys that the command manages, which {@link #ENCRYPTION} overrides. */
    public static final String MANAGED_ENCRYPTION = "managed-encryption-config";
    /** The services' flag for their version of Kubernetes, which a cluster sets for all of them. */
    public static final String EMULATED_VERSION = "emulated-version";
    /** The service names, as shown by {@code myriad status}. */
    public static final List<String> SERVICES = List.of("store", "apiserver", "controller", "scheduler",
            "hollow-nodes");

    /**
     * One flag.
     *
     * @param name its name without dashes
     * @param value its value; {@code true} for a boolean flag given without one
     */
    public record Flag(String name, String value) {
        private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*");
        /** The flags that connect a cluster's services, which users cannot override. */
        private static final Set<String> RESERVED = Set.of("name", "data-dir", "wal-dir", "config-file",
                "listen-client-urls",
                "advertise-client-urls", "listen-peer-urls", "initial-advertise-peer-urls", "initial-cluster",
                "etcd-servers",
                "bind-address", "secure-port", "management-port", "kubeconfig", "servers", "node-name-prefix",
                "shard-index", "shard-count", MANAGED_ENCRYPTION, "help",
                "version");
        private static final Map<String, Setting> SETTINGS = Map.of("nodes", Setting.NODES, "behavior",
                Setting.BEHAVIOR,
                "config", Setting.SCHEDULING, "pools", Setting.POOLS);
        private static final List<String> INPUT_SUFFIXES = List.of("file", "-config", "-certificate", "-client-key",
                "-certificate-authority", "bootstrap-objects", "initial-snapshot");

        /**
         * Parses {@code --name=value}, {@code name=value} or {@code name}.
         *
         * @param source where it was given, for error messages
         * @throws UserError naming the source, if the flag is malformed or reserved
         */
        public static Flag parse(String text, String source) {
            String[] parts = text.split("=", 2);
            Flag flag = new Flag(parts[0].replaceFirst("^--?", "").replace('_', '-'),
                    parts.length == 2 ? parts[1] : "true");
            if (!NAME.matcher(flag.name).matches()) {
                throw new UserError(source + ": must be NAME=VALUE, such as audit-log-maxage=7");
            }
            if (flag.value.chars().anyMatch(Character::isISOControl)) {
                throw new UserError(source + ": the value of --" + flag.name + " has a control character");
            }
            Setting setting = SETTINGS.get(flag.name);
            if (setting != null || RESERVED.contains(flag.name)) {
                throw new UserError(source + ": --" + flag.name + " is set by the command"
                        + (setting == null ? ", and cannot be changed" : "; use " + setting.flag()));
            }
            return flag;
        }

        /** Whether the value is a file that the service reads. */
        public boolean namesInput() {
            return !value.isEmpty() && !name.equals("runtime-config")
                    && INPUT_SUFFIXES.stream().anyMatch(name::endsWith);
        }

        /** Whether the value is a file that the service writes. */
        public boolean namesOutput() {
            return name.equals("audit-log-path") && !value.isEmpty() && !value.equals("-");
        }

        /** Returns a copy with another value. */
        public Flag with(Object newValue) {
            return new Flag(name, newValue.toString());
        }

        @Override
        public String toString() {
            return "--" + name + "=" + value;
        }
    }

    /** Transforms a flag of a service. */
    public interface Change<E extends Exception> {
        Flag apply(String service, Flag flag) throws E;
    }

    public ExtraFlags {
        byService = Map.copyOf(byService);
    }

    /** Returns a service's flags in the order in which they were given. */
    public List<Flag> of(String service) {
        return byService.getOrDefault(service, List.of());
    }

    /** Returns a copy with an additional flag. */
    public ExtraFlags plus(String service, Flag flag) {
        List<Flag> flags = new ArrayList<>(of(service));
        flags.add(flag);
        Map<String, List<Flag>> all = new TreeMap<>(byService);
        all.put(service, List.copyOf(flags));
        return new ExtraFlags(all);
    }

    /** Returns a copy without some flags. */
    public ExtraFlags without(Predicate<Flag> unwanted) {
        ExtraFlags kept = NONE;
        for (String service : SERVICES) {
            for (Flag flag : of(service)) {
                kept = unwanted.test(flag) ? kept : kept.plus(service, flag);
            }
        }
        return kept;
    }

    /** Returns these flags followed by {@code others}, which replace flags of the same name. */
    public ExtraFlags overriddenBy(ExtraFlags others) {
        ExtraFlags merged = NONE;
        for (String service : SERVICES) {
            for (Flag flag : of(service)) {
                merged = others.has(service, flag.name) ? merged : merged.plus(service, flag);
            }
            for (Flag flag : others.of(service)) {
                merged = merged.plus(service, flag);
            }
        }
        return merged;
    }

    /** Returns the version that the API server's {@code --emulated-version} names, if it has that flag. */
    public Optional<KubernetesVersion> emulatedVersion() {
        List<String> values = of("apiserver").stream()
                .filter(flag -> flag.name.equals(EMULATED_VERSION) && !flag.value.isEmpty())
                .flatMap(flag -> Stream.of(flag.value.split(","))).toList();
        try {
            return values.isEmpty() ? Optional.empty() : Optional.of(Features.ofFlags(values, List.of()).version());
        } catch (IllegalArgumentException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns a warning for each feature gate without effect that a service is given. */
    public List<String> warnings() {
        return GatesWithoutEffect.warnings(SERVICES.stream().flatMap(service -> of(service).stream())
                .filter(flag -> flag.name.equals(GatesWithoutEffect.FLAG)).map(Flag::value).toList());
    }

    /** Whether a service has a flag of this name. */
    public boolean has(String service, String name) {
        return of(service).stream().anyMatch(flag -> flag.name.equals(name));
    }

    /** Returns a copy with each flag transformed. */
    public <E extends Exception> ExtraFlags map(Change<E> change) throws E {
        ExtraFlags changed = NONE;
        for (String service : SERVICES) {
            for (Flag flag : of(service)) {
                changed = changed.plus(service, change.apply(service, flag));
            }
        }
        return changed;
    }
}
