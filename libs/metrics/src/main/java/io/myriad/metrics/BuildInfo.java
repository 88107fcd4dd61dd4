package io.myriad.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;

/**
 * What was built, as every component tells it in a metric and the API server in {@code /version}.
 *
 * @param commit the commit, or empty when it is not known
 * @param dirty whether files had been changed since
 * @param date when it was built
 * @param compiler what it runs on
 * @param platform system and processor, by Go's names, which clients know
 */
public record BuildInfo(String commit, boolean dirty, String date, String compiler, String platform) {
    /** The version of Kubernetes that is served, as clients see it. */
    public static final String VERSION = "v1.37.2";
    public static final String MAJOR = "1";
    public static final String MINOR = "37";

    private static final String DIRTY = "-dirty";

    /** Returns Myriad's version, from the manifest of this jar. */
    public static String myriadVersion() {
        return Objects.requireNonNullElse(BuildInfo.class.getPackage().getImplementationVersion(), "unknown");
    }

    /** Returns the build of this process. {@code ./myriad} passes the commit as a system property; jars contain it. */
    public static BuildInfo read() {
        String commit = Objects.requireNonNullElseGet(System.getProperty("myriad.commit"), BuildInfo::packagedCommit);
        boolean dirty = commit.endsWith(DIRTY);
        return new BuildInfo(dirty ? commit.substring(0, commit.length() - DIRTY.length()) : commit, dirty,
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

    /** Upstream's word for {@link #dirty}. */
    public String treeState() {
        return dirty ? "dirty" : "clean";
    }

    /** Adds it in Prometheus' text format, as upstream's components have it. */
    void write(StringBuilder out) {
        out.append(MetricCatalog.header("kubernetes_build_info"));
        out.append("kubernetes_build_info{build_date=\"").append(date)
                .append("\",compiler=\"").append(compiler).append("\",git_commit=\"").append(commit)
                .append("\",git_tree_state=\"").append(treeState()).append("\",git_version=\"").append(VERSION)
                .append("\",go_version=\"\",major=\"").append(MAJOR).append("\",minor=\"").append(MINOR)
                .append("\",platform=\"").append(platform).append("\"} 1\n");
    }
}
