package io.myriad.cli.debug;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.cli.archive.ZipArchive;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.cli.installation.Installation.Source;
import io.myriad.files.FileErrors;
import io.myriad.terminal.Progress;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Collects what is needed to diagnose an installation. It reads no API objects, keys, kubeconfigs, audit logs,
 * environment variables or heap dumps, and masks credentials in what it reads.
 */
public final class DebugArchive {
    private static final String TEXT = "text/plain";
    private static final String JSON = "application/json";
    /** The Actuator's endpoints, by the names of their files. */
    private static final List<String> PAGES = List.of("info.json", "health.json", "prometheus.txt", "threaddump.txt");

    private DebugArchive() {}

    /**
     * Writes the archive. Whatever cannot be read is listed in its {@code errors.txt}, since it is needed most when
     * services are down.
     *
     * @param versions the versions of this command and its platform
     * @return the lines of {@code errors.txt}
     */
    public static List<String> write(Path file, Installation installation, String versions, Progress progress)
            throws IOException, InterruptedException {
        Map<String, Source> sources = new LinkedHashMap<>();
        sources.put("versions.txt", () -> versions.getBytes(UTF_8));
        for (Instance instance : installation.instances()) {
            String directory = "services/" + instance.name() + "/";
            sources.put(directory + "flags.txt", () -> (String.join("\n", instance.flags()) + "\n").getBytes(UTF_8));
            for (String page : Stream.concat(PAGES.stream(), ownPage(instance).stream()).toList()) {
                sources.put(directory + page, () -> installation.actuator(instance,
                        page.substring(0, page.indexOf('.')), page.endsWith(".json") ? JSON : TEXT));
            }
        }
        sources.putAll(installation.diagnostics());
        List<String> errors = new ArrayList<>();
        try (ZipArchive archive = ZipArchive.create(file)) {
            progress.step("Collecting from " + installation.description(), step -> {
                for (Map.Entry<String, Source> source : sources.entrySet()) {
                    step.detail("(" + source.getKey() + ")");
                    try {
                        add(archive, source.getKey(), new String(source.getValue().read(), UTF_8));
                    } catch (IOException e) {
                        errors.add(Redaction.apply(source.getKey() + ": " + FileErrors.describe(e)));
                    }
                }
                if (!errors.isEmpty()) {
                    add(archive, "errors.txt", String.join("\n", errors) + "\n");
                }
                archive.finish();
                return "";
            });
        }
        return errors;
    }

    /** The scheduler's queue is left out, since it names users' pods. */
    private static Optional<String> ownPage(Instance instance) {
        return switch (instance.kind()) {
            case STORE -> Optional.of("raft.json");
            case APISERVER -> Optional.of("watchcaches.json");
            case CONTROLLER -> Optional.of("workqueues.json");
            case HOLLOW_NODES -> Optional.of("nodes.json");
            case SCHEDULER -> Optional.empty();
        };
    }

    private static void add(ZipArchive archive, String name, String text) {
        archive.add(name, Redaction.apply(text).getBytes(UTF_8));
    }
}
