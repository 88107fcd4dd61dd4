package io.myriad.importer.source;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.myriad.api.schema.Resource;
import io.myriad.importer.copy.Coverage;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;

/**
 * What the path of a file says about its objects.
 *
 * @param resource a built-in resource by any of its names, or {@code PLURAL.GROUP} of another one; empty if unknown
 * @param namespace empty if unknown
 */
record PathHint(String resource, String namespace) {
    static final PathHint NONE = new PathHint("", "");
    private static final Pattern FILE = Pattern.compile("(?i)(.*)\\.(json|jsonl|yaml|yml)(\\.gz)?");

    /** Whether a path is that of a YAML or JSON file that is not hidden. */
    static boolean isDocument(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        return !name.startsWith(".") && FILE.matcher(name).matches();
    }

    /** Interprets a path of no known layout: the file or its directory may be named after a resource. */
    static PathHint of(String path) {
        int slash = path.lastIndexOf('/');
        Matcher name = FILE.matcher(path.substring(slash + 1));
        PathHint file = new PathHint(name.matches() ? name.group(1) : "", "");
        PathHint directory = new PathHint(slash < 0 ? "" : path.substring(path.lastIndexOf('/', slash - 1) + 1, slash),
                "");
        if (file.certainty() == directory.certainty()) {
            return file.certainty() > 0 && file.kind().equals(directory.kind()) ? file : NONE;
        }
        return file.certainty() > directory.certainty() ? file : directory;
    }

    private int certainty() {
        if (builtin() == null) {
            return 0;
        }
        return ResourceNames.isPlural(resource) ? 2 : 1;
    }

    @Nullable
    Resource builtin() {
        return ResourceNames.find(resource);
    }

    /** Returns the kind in the form that {@link Coverage#add} takes. */
    String kind() {
        Resource builtin = builtin();
        if (builtin != null) {
            return Key.kindName(builtin.kind());
        }
        return resource.contains(".") ? resource.toLowerCase(Locale.ROOT) : "";
    }

    Gaps.Gap gap(Gaps.Cause cause, String detail) {
        Resource builtin = builtin();
        return new Gaps.Gap(cause, kind(), builtin == null || builtin.namespaced() ? namespace : "", "", detail);
    }
}
