package io.myriad.importer.source;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.myriad.importer.copy.Coverage;

/** Recognizes the layouts among the files of a tree, and classifies each file. */
final class FileRoles {
    /** A directory with a layout, and the relative paths of its files. */
    private record Export(String root, Layout layout, Set<String> paths) {}

    private static final Pattern ARCHIVE = Pattern.compile("(?i).*\\.(tar|tar\\.gz|tgz|zip)");

    private final Map<String, Export> byRoot = new TreeMap<>();

    FileRoles(Set<String> paths, Coverage coverage) {
        for (Layout layout : Layout.values()) {
            paths.forEach(path -> layout.root(path)
                    .ifPresent(
                            root -> byRoot.computeIfAbsent(root, first -> new Export(root, layout, new HashSet<>()))));
        }
        paths.forEach(path -> exportOf(path)
                .ifPresent(export -> export.paths.add(path.substring(export.root.length()))));
        byRoot.values().stream().filter(export -> !export.paths.isEmpty()).forEach(export -> {
            coverage.exported();
            export.layout.limit(export.paths).ifPresent(coverage::limit);
        });
    }

    FileRole of(String path) {
        return exportOf(path).map(export -> export.layout.role(path.substring(export.root.length()), export.paths))
                .orElseGet(() -> withoutLayout(path));
    }

    private static FileRole withoutLayout(String path) {
        if (PathHint.isDocument(path)) {
            return new FileRole.Resources(PathHint.of(path));
        }
        return new FileRole.Other(ARCHIVE.matcher(path).matches()
                ? "archives within the source, which are read only if they are passed themselves"
                : "files that are neither YAML nor JSON");
    }

    /** The outermost one counts: a must-gather may contain an Insights archive. */
    private Optional<Export> exportOf(String path) {
        int end = 0;
        do {
            Export export = byRoot.get(path.substring(0, end));
            if (export != null) {
                return Optional.of(export);
            }
            end = path.indexOf('/', end) + 1;
        } while (end > 0);
        return Optional.empty();
    }
}
