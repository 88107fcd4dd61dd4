package io.myriad.scheduler.config;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.StatusException;
import io.myriad.api.codec.JsonReader;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Features;
import io.myriad.control.election.LeaderElection;
import io.myriad.files.TextFile;
import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.properties.LeaderElectionProperties;

/** A file with a {@code KubeSchedulerConfiguration}. */
public final class ConfigurationFile {
    private static final String VERSION = "kubescheduler.config.k8s.io/v1";
    private static final String KIND = "KubeSchedulerConfiguration";
    /** Fields that are accepted but have no effect in this scheduler. */
    private static final List<String> WITHOUT_EFFECT = List.of("/parallelism", "/enableProfiling",
            "/enableContentionProfiling", "/delayCacheUntilActive", "/clientConnection/qps", "/clientConnection/burst",
            "/clientConnection/contentType", "/clientConnection/acceptContentTypes");

    private final ObjectNode document;

    private final String source;

    private ConfigurationFile(ObjectNode document, String source) {
        this.document = document;
        this.source = source;
    }

    /**
     * Reads a configuration file.
     *
     * @param flag the flag that names the file, for error messages
     * @throws InvalidFlagException if it is unreadable or invalid; the message names the file and the cause
     */
    public static ConfigurationFile read(String flag, Path file) {
        String source = flag + ": " + file;
        try {
            return new ConfigurationFile(of(TextFile.readUtf8(file)).document, source);
        } catch (IOException e) {
            throw new InvalidFlagException(flag + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new InvalidFlagException(source + ": " + e.getMessage());
        }
    }

    /** @throws IllegalArgumentException for unknown or duplicate fields, or values of the wrong type */
    static ConfigurationFile of(byte[] yaml) {
        try {
            JsonReader.Parsed parsed = YamlReader.read(yaml, null);
            String version = parsed.object().path("apiVersion").asString("");
            String kind = parsed.object().path("kind").asString("");
            if (!version.equals(VERSION) || !kind.equals(KIND)) {
                throw new IllegalArgumentException("no kind \"" + kind + "\" is registered for version \"" + version
                        + "\": " + KIND + " of " + VERSION + " is expected");
            }
            List<String> problems = new ArrayList<>(parsed.problems());
            JsonReader.Parsed typed = JsonReader.read(parsed.object(), ConfigurationTypes.CONFIGURATION);
            problems.addAll(typed.problems());
            readArguments(typed.object(), problems);
            if (!problems.isEmpty()) {
                throw new IllegalArgumentException("strict decoding error: " + String.join(", ", problems));
            }
            return new ConfigurationFile(typed.object(), "--config");
        } catch (StatusException e) {
            throw new IllegalArgumentException(e.status().message(), e);
        }
    }

    private static void readArguments(ObjectNode document, List<String> problems) {
        int profile = 0;
        for (JsonNode given : document.path("profiles")) {
            int index = 0;
            for (JsonNode plugin : given.path("pluginConfig")) {
                String name = plugin.path("name").asString("");
                ObjectType type = ConfigurationTypes.arguments(name);
                String at = "decoding .profiles[" + profile + "].pluginConfig[" + index++ + "]: ";
                if (type == null) {
                    throw new IllegalArgumentException(at + "plugin " + name + " does not exist or takes no args");
                }
                if (plugin.path("args") instanceof ObjectNode args) {
                    JsonReader.Parsed parsed = JsonReader.read(args, type);
                    parsed.problems().forEach(problem -> problems.add(at
                            + "strict decoding error: decoding args for plugin " + name + ": strict decoding error: "
                            + problem));
                    ((ObjectNode) plugin).set("args", parsed.object());
                }
            }
            profile++;
        }
    }

    /**
     * Returns the scheduling configuration, validated for the given feature gates.
     *
     * @throws InvalidFlagException if a field is invalid or unsupported; the message names it
     */
    public Scheduling scheduling(Features features) {
        try {
            return readScheduling(features);
        } catch (IllegalArgumentException e) {
            throw new InvalidFlagException(source + ": " + e.getMessage());
        }
    }

    private Scheduling readScheduling(Features features) {
        ValidationErrors findings = new ValidationErrors();
        int parallelism = document.path("parallelism").asInt(16);
        findings.require(parallelism > 0, FieldError.invalid("parallelism", parallelism,
                "should be an integer value greater than zero"));
        findings.require(document.at("/clientConnection/burst").asInt(0) >= 0, FieldError.invalid(
                "clientConnection.burst", document.at("/clientConnection/burst").asInt(0), "must be non-negative"));
        JsonNode given = document.path("profiles").isEmpty()
                ? JsonNodes.FACTORY.arrayNode().add(JsonNodes.FACTORY.objectNode())
                : document.path("profiles");
        int percent = ProfileReader.percent(document, "", 0, findings);
        ExtendersReader extendersReader = new ExtendersReader(findings);
        List<ExtenderSettings> extenders = extendersReader.read(document.path("extenders"));
        List<Profile> profiles = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (JsonNode profile : given) {
            String path = "profiles[" + profiles.size() + "]";
            String name = profile.path("schedulerName").asString(given.size() == 1 ? "default-scheduler" : "");
            findings.require(!name.isEmpty(), FieldError.required(path + ".schedulerName", ""));
            findings.require(names.add(name), FieldError.duplicate(path + ".schedulerName", name));
            profiles.add(
                    new ProfileReader(profile, path, features, findings).read(name, percent, extendersReader.ignored));
        }
        long first = document.path("podInitialBackoffSeconds").asLong(1);
        long longest = document.path("podMaxBackoffSeconds").asLong(10);
        findings.require(first > 0,
                FieldError.invalid("podInitialBackoffSeconds", first, "must be greater than 0"));
        findings.require(longest >= first, FieldError.invalid("podMaxBackoffSeconds", longest,
                "must be greater than or equal to PodInitialBackoffSeconds"));
        findings.raise();
        return new Scheduling(profiles, extenders, first * 1000, longest * 1000, withoutEffect());
    }

    private List<String> withoutEffect() {
        return WITHOUT_EFFECT.stream().filter(field -> !document.at(field).isMissingNode())
                .map(field -> field.substring(1).replace('/', '.')).toList();
    }

    /** Returns {@code clientConnection.kubeconfig}, or null if it is unset. */
    public @Nullable Path kubeconfig() {
        String file = document.at("/clientConnection/kubeconfig").asString("");
        return file.isEmpty() ? null : Path.of(file);
    }

    /**
     * Returns the settings of leader election. Properties that were set explicitly override the file.
     *
     * @param isGiven whether a flag was set explicitly
     */
    public LeaderElection election(LeaderElectionProperties flags, Predicate<String> isGiven) {
        JsonNode given = document.path("leaderElection");
        boolean elects = isGiven.test("--leader-elect")
                ? flags.leaderElect()
                : given.path("leaderElect").asBoolean(true);
        String lock = given.path("resourceLock").asString("leases");
        if (elects && !lock.equals("leases")) {
            throw new InvalidFlagException("--config: leaderElection.resourceLock: Invalid value: \"" + lock
                    + "\": resourceLock value must be \"leases\"");
        }
        Duration lease = duration(flags.leaderElectLeaseDuration(), isGiven.test("--leader-elect-lease-duration"),
                given, "leaseDuration");
        Duration renew = duration(flags.leaderElectRenewDeadline(), isGiven.test("--leader-elect-renew-deadline"),
                given, "renewDeadline");
        Duration retry = duration(flags.leaderElectRetryPeriod(), isGiven.test("--leader-elect-retry-period"), given,
                "retryPeriod");
        if (elects && (lease.compareTo(renew) <= 0 || renew.toMillis() * 10 <= retry.toMillis() * 12)) {
            throw new InvalidFlagException("--config: leaderElection: leaseDuration must be longer than renewDeadline, "
                    + "and that longer than 1.2 times retryPeriod");
        }
        return new LeaderElection(elects,
                text(flags.leaderElectResourceNamespace(), isGiven.test("--leader-elect-resource-namespace"), given,
                        "resourceNamespace"),
                text(flags.leaderElectResourceName(), isGiven.test("--leader-elect-resource-name"), given,
                        "resourceName"),
                lease, renew, retry);
    }

    private static Duration duration(Duration property, boolean explicit, JsonNode given, String field) {
        return explicit || !given.has(field)
                ? property
                : FlagValues.parseDuration("leaderElection." + field, given.path(field).asString(""));
    }

    private static String text(String property, boolean explicit, JsonNode given, String field) {
        return explicit || !given.has(field) ? property : given.path(field).asString("");
    }
}
