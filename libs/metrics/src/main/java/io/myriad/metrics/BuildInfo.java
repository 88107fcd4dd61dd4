package io.myriad.metrics;

import java.util.Locale;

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

    /** Of this process. The script {@code ./myriad} knows the commit; of other builds nothing is said, as Go's tools do. */
    public static BuildInfo read() {
        String commit = System.getProperty("myriad.commit", "");
        boolean dirty = commit.endsWith(DIRTY);
        return new BuildInfo(dirty ? commit.substring(0, commit.length() - DIRTY.length()) : commit, dirty,
                System.getProperty("myriad.built", "1970-01-01T00:00:00Z"), "java " + Runtime.version().feature(),
                platform(System.getProperty("os.name"), System.getProperty("os.arch")));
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
