package io.myriad.importer.source;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The directory structure of a tool that exports clusters. Paths are relative to its root. */
enum Layout {
    /** Of troubleshoot.sh. */
    SUPPORT_BUNDLE("cluster-resources/((nodes|namespaces)(-errors)?|pods/[^/]+)\\.json"),
    /** Of the Insights Operator of OpenShift. It precedes must-gather, whose directories it also has. */
    INSIGHTS("insights-operator/gathers\\.json|config/(id|clusteroperator/[^/]+\\.json)"),
    /** Of {@code oc adm must-gather} and {@code oc adm inspect}. */
    MUST_GATHER("cluster-scoped-resources/(core|[^/.]+\\.[^/]+)/[^/]+(/[^/]+)?\\.yaml"
            + "|namespaces/[^/]+/core/pods\\.yaml"),
    /** The archive of a Velero backup, or its directory in the object store. */
    VELERO("velero-backup\\.json|resources/[^/]+/([^/]+-preferredversion/)?(cluster|namespaces/[^/]+)/[^/]+\\.json");

    private static final FileRole OTHER = new FileRole.Other("files of the bundle that have no cluster resources");
    private static final Pattern BUNDLE_ERRORS = Pattern
            .compile("cluster-resources/(?:custom-resources/)?([^/]+)-errors\\.json");
    /** Some releases write the ReplicaSets into a directory that is named like an error file. */
    private static final Pattern BUNDLE_FILE = Pattern.compile("cluster-resources/(?:custom-resources/)?"
            + "(?<resource>[^/]+?)(?<misnamed>-errors\\.json)?(?:/(?<namespace>[^/]+))?\\.(?:json|yaml)");
    private static final Pattern INSIGHTS_FILE = Pattern.compile("(?:config/(?:storage/)?|cluster-scoped-resources/"
            + "[^/]+/)(?<resource>node|pod|pdbs|crd|persistentvolumes|storageclasses|clusterroles"
            + "|(?:mutating|validating)webhookconfigurations)/(?:(?<namespace>[^/]+)/)?[^/]+\\.json");
    private static final Pattern INSIGHTS_POD = Pattern
            .compile("(?:conditional/)?namespaces/([^/]+)/pods/[^/]+/[^/]+\\.json");
    private static final Pattern GATHERED_FILE = Pattern.compile("(?:cluster-scoped-resources|namespaces/"
            + "(?<namespace>[^/]+))/(?<group>[^/]+)/(?<resource>[^/]+)(?:/[^/]+)?\\.yaml");
    private static final Pattern GATHERED_NAMESPACE = Pattern.compile("namespaces/([^/]+)/\\1\\.yaml");
    private static final Pattern VELERO_FILE = Pattern.compile("resources/(?<resource>[^/]+)/(?<version>v\\d[^/]*/)?"
            + "(?<object>(?:cluster|namespaces/(?<namespace>[^/]+))/[^/]+\\.json)");

    @SuppressWarnings("ImmutableEnumChecker") // Patterns are immutable.
    private final Pattern marker;

    Layout(String marker) {
        this.marker = Pattern.compile("(?<![^/])(?:" + marker + ")$");
    }

    /** Returns the root, which is empty or ends with a slash, if a path is typical of this layout. */
    Optional<String> root(String path) {
        Matcher matcher = marker.matcher(path);
        return matcher.find() ? Optional.of(path.substring(0, matcher.start())) : Optional.empty();
    }

    /**
     * Classifies a file.
     *
     * @param all the paths of all files below the root
     */
    FileRole role(String path, Set<String> all) {
        if (path.startsWith("._", path.lastIndexOf('/') + 1)) {
            return OTHER; // the attributes that the tar of macOS adds
        }
        return switch (this) {
            case SUPPORT_BUNDLE -> inSupportBundle(path, all);
            case INSIGHTS -> inInsights(path);
            case MUST_GATHER -> inMustGather(path, all);
            case VELERO -> inBackup(path, all);
        };
    }

    /** Returns what an export with these files is known not to cover. */
    Optional<String> limit(Set<String> all) {
        return switch (this) {
            case SUPPORT_BUNDLE -> namespacesOfBundle(all);
            case INSIGHTS -> Optional.of("An Insights archive has only a sample of the pods and budgets.");
            case MUST_GATHER -> Optional.of("A must-gather has only the namespaces that it was asked to inspect.");
            case VELERO -> Optional.empty();
        };
    }

    private static FileRole inSupportBundle(String path, Set<String> all) {
        Matcher errors = BUNDLE_ERRORS.matcher(path);
        if (errors.matches()) {
            return new FileRole.CollectorErrors(errors.group(1));
        }
        Matcher file = BUNDLE_FILE.matcher(path);
        if (!file.matches()) {
            return OTHER;
        }
        if (path.endsWith(".yaml") && all.contains(path.replaceFirst("yaml$", "json"))) {
            return new FileRole.Repetition();
        }
        PathHint hint = new PathHint(file.group("misnamed") == null ? file.group("resource") : "replicasets",
                namespace(file));
        return hint.kind().isEmpty() ? OTHER : new FileRole.Resources(hint);
    }

    /** The collector records its permissions in each namespace that it was asked for, and omits the forbidden ones. */
    private static Optional<String> namespacesOfBundle(Set<String> all) {
        String permissions = "cluster-resources/auth-cani-list/";
        List<String> asked = all.stream().filter(path -> path.startsWith(permissions))
                .map(path -> path.substring(permissions.length())).toList();
        boolean complete = asked.isEmpty() || (asked.contains("kube-system.json")
                && asked.stream().allMatch(file -> all.contains("cluster-resources/pods/" + file)));
        return complete && !all.contains("cluster-resources/namespaces-errors.json")
                ? Optional.empty()
                : Optional.of("The support bundle covers only some namespaces.");
    }

    private static FileRole inInsights(String path) {
        Matcher file = INSIGHTS_FILE.matcher(path);
        if (file.matches()) {
            return resources(file.group("resource"), namespace(file));
        }
        Matcher pod = INSIGHTS_POD.matcher(path);
        return pod.matches() ? resources("pods", pod.group(1)) : OTHER;
    }

    private static FileRole inMustGather(String path, Set<String> all) {
        Matcher file = GATHERED_FILE.matcher(path);
        if (!file.matches()) {
            return GATHERED_NAMESPACE.matcher(path).matches() ? resources("namespaces", "") : OTHER;
        }
        String group = file.group("group");
        if (group.equals("pods")) {
            return all.contains("namespaces/" + namespace(file) + "/core/pods.yaml")
                    ? new FileRole.Repetition()
                    : resources("pods", namespace(file));
        }
        return resources(file.group("resource") + (group.equals("core") ? "" : "." + group), namespace(file));
    }

    private static FileRole inBackup(String path, Set<String> all) {
        Matcher file = VELERO_FILE.matcher(path);
        if (!file.matches()) {
            if (path.equals("velero-backup.json")) {
                return new FileRole.BackupSpec();
            }
            boolean unpacked = path.endsWith(".tar.gz") && all.contains("metadata/version");
            return path.matches("[^/]+\\.tar\\.gz") && !unpacked ? new FileRole.BackupContents() : OTHER;
        }
        String version = file.group("version");
        boolean repeated = version != null && (!version.endsWith("-preferredversion/")
                || all.contains("resources/" + file.group("resource") + "/" + file.group("object")));
        return repeated ? new FileRole.Repetition() : resources(file.group("resource"), namespace(file));
    }

    private static FileRole resources(String resource, String namespace) {
        return new FileRole.Resources(new PathHint(resource, namespace));
    }

    private static String namespace(Matcher file) {
        return Objects.requireNonNullElse(file.group("namespace"), "");
    }
}
