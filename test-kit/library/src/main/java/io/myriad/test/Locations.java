package io.myriad.test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Resolves the locations of manifests to URLs that the server can read. */
final class Locations {
    private static final String CLASS_PATH = "classpath:";

    private Locations() {}

    static ClassLoader classLoader() {
        return Objects.requireNonNullElse(Thread.currentThread().getContextClassLoader(),
                Locations.class.getClassLoader());
    }

    static List<String> resolve(String... locations) {
        List<String> urls = new ArrayList<>();
        for (String location : locations) {
            urls.addAll(location.startsWith(CLASS_PATH) ? resources(location) : List.of(file(location)));
        }
        return urls;
    }

    private static String file(String location) {
        Path file = Path.of(location.replaceFirst("^file:", "")).toAbsolutePath();
        if (!Files.exists(file)) {
            throw new MyriadException(
                    file + " does not exist; correct the path, or begin it with classpath: for a resource");
        }
        return file.toUri().toString();
    }

    /** A file hides others of its name. Directories are merged, and the first one's objects are applied last. */
    private static List<String> resources(String location) {
        String name = location.substring(CLASS_PATH.length()).replaceFirst("^/", "");
        List<String> urls = classLoader().resources(name).map(url -> url.toString().replace(" ", "%20")).distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (urls.isEmpty()) {
            throw new MyriadException(
                    location + " is not on the class path; correct the name, or generate it before the tests run");
        }
        if (name.matches(".*\\.(ya?ml|json)")) {
            return urls.subList(0, 1);
        }
        Collections.reverse(urls);
        return urls;
    }
}
