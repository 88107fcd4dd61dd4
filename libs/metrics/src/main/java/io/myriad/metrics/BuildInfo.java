package io.myriad.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * The build information in {@code kubernetes_build_info} and in the API server's {@code /version}.
 *
 * @param version the version of Kubernetes that is served, such as {@code v1.35.12}
 * @param commit the Git commit, or empty if it is unknown
 * @param dirty whether the work tree had uncommitted changes
 * @param date the time of the build
 * @param compiler the Java version
 * @param platform the operating system and architecture, by Go's names
 */
public record BuildInfo(String version, String commit, boolean dirty, String date, String compiler, String platform) {
    /** The latest Kubernetes version that this build serves. */
    public static final String VERSION = "v1.37.2";

    private static final String DIRTY = "-dirty";

    /** Returns Myriad's version, from the manifest of this jar. */
    public static String myriadVersion() {
        return Objects.requireNonNullElse(BuildInfo.class.getPackage().getImplementationVersion(), "unknown");
    }

    /** Returns the build of a service that does not emulate a version of Kubernetes. */
    public static BuildInfo read() {
        return read(VERSION);
    }

    /** Returns the build of this process. {@code ./myriad} passes the commit as a system property; jars contain it. */
    public static BuildInfo read(String version) {
        String commit = Objects.requireNonNullElseGet(System.getProperty("myriad.commit"), BuildInfo::packagedCommit);
        boolean dirty = commit.endsWith(DIRTY);
        return new BuildInfo(version, dirty ? commit.substring(0, commit.length() - DIRTY.length()) : commit, dirty,
                System.getProperty("myriad.built", "1970-01-01T00:00:00Z"), "java " + Runtime.version().feature(),
                platform(System.getProperty("os.name"), System.getProperty("os.arch")));
    }

    private static String packagedCommit() {
        Properties git = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream("/git.properties")) {
            if (in != null) {
                git.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return git.getProperty("git.commit.id", "") + (Boolean.parseBoolean(git.getProperty("git.dirty")) ? DIRTY : "");
    }

    static String platform(String system, String architecture) {
        return (system.startsWith("Mac") ? "darwin" : system.toLowerCase(Locale.ROOT)) + "/"
                + switch (architecture) {
                    case "x86_64" -> "amd64";
                    case "aarch64" -> "arm64";
                    default -> architecture;
                };
    }

    /** Returns upstream's {@code gitTreeState}. */
    public String treeState() {
        return dirty ? "dirty" : "clean";
    }

    /** Registers {@code kubernetes_build_info}. The dots in the meter's name make Micrometer keep the suffix. */
    public void register(MeterRegistry registry) {
        String[] numbers = version.substring(1).split("\\.", -1);
        Gauge.builder("kubernetes_build_info".replace('_', '.'), () -> 1)
                .tags("build_date", date, "compiler", compiler, "git_commit", commit, "git_tree_state", treeState(),
                        "git_version", version, "go_version", "", "major", numbers[0], "minor", numbers[1], "platform",
                        platform)
                .register(registry);
    }
}
